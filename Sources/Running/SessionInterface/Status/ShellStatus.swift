/// The terminal that the user has open in a pod or on a machine. It is a part of `SessionStatus`.
///
/// It is there from the event `shellOpened` until the command `closeShell`, or a logout.
package struct ShellStatus: Sendable, Equatable {
  package enum Place: Sendable, Equatable {
    case pod(String, container: String)
    case node(String)
    case workstation
  }

  package struct Ending: Sendable, Equatable {
    package let text: String
    package let isFailure: Bool

    package init(text: String, isFailure: Bool) {
      self.text = text
      self.isFailure = isFailure
    }
  }

  package let place: Place
  package let scrollback: Scrollback
  private let output: LastOutput
  package var isConnecting: Bool = false
  /// Whether the scrollback may lack the echo of a key.
  package var isEchoing: Bool = false
  package var ending: Ending?

  package init(_ place: Place, scrollback: Scrollback, output: LastOutput) {
    self.place = place
    self.scrollback = scrollback
    self.output = output
  }

  /// Whether it is on a node or the workstation.
  package var isOnMachine: Bool { if case .pod = place { false } else { true } }

  /// The unwrapped lines of the last command that printed anything.
  package var lastOutput: [String] { output.lines(in: scrollback) }

  /// What has been typed before the cursor at a machine's prompt; nil anywhere else.
  package var typedLine: String? {
    guard isOnMachine, ending == nil else { return nil }
    return scrollback.head.wholeMatch(of: /root@\S+# (.*)/).map { String($0.1) }
  }
}
