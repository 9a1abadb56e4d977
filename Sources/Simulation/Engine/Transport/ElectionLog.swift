import Basics
import KubeAPI
import SimulationKernel

// The lines on leader election in a component's log. People search for them, so they have the words
// of client-go at its default verbosity.
extension World {
  func logLines(of entry: Trace.Entry, by process: Process) -> [String] {
    let electing: [Process.Role] = [.scheduler, .controllerManager, .cloudControllerManager]
    guard electing.contains(process.role) else { return [logLine(of: entry)] }
    func line(_ message: String, _ rest: String = "") -> String {
      let time = (spec.startTime + (entry.at - Tick.zero)).formatted("%m%d %T.%f") ?? ""
      return "I\(time) \"\(message)\" lock=\"kube-system/\(process.role.name)\"" + rest
    }
    switch entry.record.note.reason {
    case .process(_, _, .started) where holdsElection(process.role, on: process.host):
      return [logLine(of: entry), line("Attempting to acquire leader lease...")]
    case .leaderElected: return [line("Successfully acquired lease")]
    // A standby says nothing while it waits.
    case .leaderObserved: return []
    case .leadershipLost(_, "leaderelection lost"):
      return [
        line("Failed to renew lease", " err=\"context deadline exceeded\""), logLine(of: entry),
      ]
    default: return [logLine(of: entry)]
    }
  }
}
