import Engine

/// What a component's process is doing. Every screen prints this, and in these words.
package enum ProcessStatus: Sendable, CaseIterable {
  case running, starting
  /// It has ended, and whoever would restart it does not run.
  case exited
  /// It has ended, and is restarted after a back-off.
  case waiting
  case stopped, paused
  /// Its machine is off.
  case off

  package init(of process: Process, in world: World) {
    guard world.hosts[process.host].isPowered else {
      self = .off
      return
    }
    self =
      switch process.state {
      case .running: .running
      case .paused: .paused
      case .stopped: .stopped
      case .starting: Self(ofStarting: process, in: world)
      }
  }

  /// The engine keeps a start pending even while nobody can carry it out.
  private init(ofStarting process: Process, in world: World) {
    let hasEnded = process.endedAt ?? .zero > world.hosts[process.host].poweredAt
    let starters = [Process.Role.kubelet, .containerRuntime].compactMap {
      process.container == nil ? nil : world.process($0, on: process.host)
    }
    let lacksStarter = starters.contains { $0.state == .stopped || $0.state == .paused }
    self =
      if process.exists {
        .starting
      } else if lacksStarter {
        hasEnded ? .exited : .stopped
      } else {
        hasEnded && process.backoff > .zero ? .waiting : .starting
      }
  }

  package var word: String {
    switch self {
    case .running: "running"
    case .starting: "starting"
    case .exited: "exited"
    case .waiting: "waiting"
    case .stopped: "stopped"
    case .paused: "paused"
    case .off: "off"
    }
  }

  /// What follows the component's name in a sentence.
  package var predicate: String {
    switch self {
    case .exited: "has exited"
    case .waiting: "is waiting to restart"
    case .running, .starting, .stopped, .paused, .off: "is " + word
    }
  }
}

extension ClusterFacts {
  package func status(of process: Process) -> ProcessStatus {
    ProcessStatus(of: process, in: world)
  }
}
