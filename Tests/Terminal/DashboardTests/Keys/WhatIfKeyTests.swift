import Foundation
import KubeAPI
import Testing

@testable import Application
@testable import Dashboard

struct WhatIfKeyTests {
  private func desk() -> Desk {
    var options = Desk.options
    options.spec = .init(masters: 1, workers: 2)
    options.manifests = []
    var desk = Desk(cold: options, overview: .picture)
    while desk.state.isBooting { desk.frame() }
    desk.press("W")
    desk.loop.perform(on: IdleTerminal(from: 0, seconds: 0)) { 0 }
    return desk
  }

  @Test func theOnlyMasterIsMarkedUntilTheClusterIsChanged() {
    var desk = desk()
    let before = desk.microseconds
    #expect(desk.text.contains("Esc stops it"))
    while desk.state.isWhatIfRunning {
      usleep(10_000)
      desk.loop.pollWhatIf()
    }
    desk.frame()
    #expect(desk.text.contains("If node master-1 loses power"))
    #expect(desk.microseconds == before)
    desk.press("esc")
    #expect(desk.lines.filter { $0.contains("RISK") }.map { $0.contains("master-1") } == [true])
    desk.press("f")
    #expect(!desk.text.contains("RISK"))
  }

  @Test func anImportSuggestsTheKey() {
    var map = ConfigMap()
    (map.metadata.namespace, map.metadata.name) = ("default", "settings")
    var options = Desk.options
    options.spec = .init(masters: 1, workers: 2)
    options.spec.preload.objects = [APIObject(map.body)]
    options.manifests = []
    var desk = Desk(cold: options, overview: .picture)
    while desk.state.isBooting || desk.session.setup != nil { desk.frame() }
    #expect(desk.state.suggestion?.hasPrefix("press W") == true)
    desk.press("W")
    #expect(desk.state.suggestion?.contains("press f") == true)
  }

  @Test func escapeStopsIt() {
    var desk = desk()
    #expect(desk.loop.analysis != nil)
    desk.press("esc")
    desk.loop.pollWhatIf()
    #expect(desk.loop.analysis == nil && desk.state.whatIf == nil)
  }
}
