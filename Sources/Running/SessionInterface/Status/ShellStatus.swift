/// The shell that the user has open in a pod or on a machine. It is a part of `SessionStatus`.
///
/// It is there from the event `shellOpened` until the command `closeShell`.
package struct ShellStatus: Sendable, Equatable {
  package enum Place: Sendable, Equatable {
    case pod(String)
    case node(String)
    case workstation
  }

  package enum Phase: Sendable, Equatable {
    case connecting
    /// A machine's shell waits for its next line.
    case atPrompt
    /// A program waits for input. So does a pod's shell at its prompt.
    case reading
    case busy
    case ended(Ending)
  }

  package enum Ending: Sendable, Equatable {
    /// The user has left a shell, so that nothing remains to be read.
    case logout(code: Int32)
    case exit(code: Int32)
    /// It did not end by itself.
    case dropped(reason: String)
  }

  package let place: Place
  package let phase: Phase
  package let scrollback: Scrollback

  package init(_ place: Place, _ phase: Phase, scrollback: Scrollback) {
    self.place = place
    self.phase = phase
    self.scrollback = scrollback
  }

  /// Whether it is on a node or the workstation.
  package var isOnMachine: Bool { if case .pod = place { false } else { true } }

  package var ending: Ending? { if case .ended(let ending) = phase { ending } else { nil } }
}

extension ShellStatus.Ending {
  /// What `ssh` exits with.
  package var exitCode: Int32 {
    switch self {
    case .logout(let code), .exit(let code): code
    case .dropped: 255
    }
  }
}
