import Basics
import KubeAPI
import Testing
import WorldSupport

@testable import Engine

/// An etcd member paused (SIGSTOP) during an fsync sees the completion when it resumes, after all
/// earlier events, regardless of when it resumes.
struct PausedDiskTests {
  /// When the member resumes, relative to the completion of the pending fsync.
  enum Moment: CaseIterable {
    /// In the same microsecond as the completion, just before or just after it is delivered.
    case before, after
    /// A second later.
    case later
  }

  @Test(arguments: Moment.allCases)
  func goesOn(_ moment: Moment) throws {
    var world = try World.booted()
    let host = try #require(world.host(named: "master-2"))
    let member = try #require(world.process(.etcd, on: host.id))
    try world.create(yaml: World.web(replicas: 3))
    for _ in 0..<20 {
      // Pause the member during a write, and use a copy of the world to find when the write
      // completes.
      while world.etcd.disks[member.index].pendingWrites == 0, world.step() {}
      var copy = world
      while copy.etcd.disks[member.index].pendingWrites > 0, copy.step() {}
      let done = copy.now
      let target = Fault.Target.process(host: "master-2", name: "etcd")
      try world.apply(.fail(Fault(target, .pause)))
      while let next = world.nextTick, next < done { world.step() }
      switch moment {
      case .before: world.now = done
      case .after: world.advance(to: done)
      case .later: world.advance(to: done + .seconds(1))
      }
      let held = world.processes[member.id].backlog.count
      let events = world.events
      try world.apply(.heal(target))
      // The backlog is handled before anything else that is due at this instant.
      #expect(world.processes[member.id].backlog.isEmpty)
      #expect(world.events == events + UInt64(held))
      world.advance(to: world.now + .milliseconds(50))
      #expect(world.processes[member.id].isRunning)
    }
    #expect(world.monitor.violations == [])
    let isConverged = world.converge(deadline: world.now + .minutes(5))
    #expect(isConverged)
  }
}
