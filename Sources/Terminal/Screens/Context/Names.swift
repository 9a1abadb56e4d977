import Branching
import Engine
import TerminalCore

/// A piece of styled text; virtual time is `TimeSpan` here.
package typealias Span = TerminalCore.Span

// The engine's value types that screens name. Screens do not import `Engine`, so they cannot name a
// world or a timeline.
package typealias BranchID = Branching.BranchID
package typealias ClusterSpec = Engine.ClusterSpec
package typealias ConnectionFailure = Engine.ConnectionFailure
package typealias Fault = Engine.Fault
package typealias Host = Engine.Host
package typealias Input = Engine.Input
package typealias Load = Engine.Load
package typealias Process = Engine.Process
package typealias ProcessID = Engine.ProcessID
package typealias Trace = Engine.Trace
