/// What a line that the user typed has done, besides printing.
public enum LineEffect: Sendable, Equatable {
  case changedFiles
  /// It sent a signal, or started or stopped a server.
  case changedProcesses
  /// It waits or runs on, so that it may still act later.
  case keptRunning
  /// A tool changed a service, the machine or the cluster.
  case changedCluster
  /// A tool opened another shell, whose own lines have their effects.
  case connected
  /// It read the text of this file on the workstation.
  case read(path: String)
  /// It wrote or removed this path on the workstation.
  case wrote(path: String)
}

extension Shell {
  /// What the turn that has just ended did, if it belongs to the user's command.
  ///
  /// - Parameter version: the container's, before the turn.
  func effect(since version: Int) -> LineEffect? {
    guard isUserCommand else { return nil }
    if let effect { return effect }
    if container.version != version, !process.isOnNode { return .changedProcesses }
    switch (process.frames.dropLast().last, process.frames.last) {
    case (.response?, _): return nil
    case (_, .sleep?), (_, .serve?): return .keptRunning
    default: return process.isBackground ? .keptRunning : nil
    }
  }
}
