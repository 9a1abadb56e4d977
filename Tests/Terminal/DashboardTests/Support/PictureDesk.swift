import Basics
import Engine
import Foundation
import Inspection
import StoryPlayback
import TerminalCore
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Session
@testable import Story

extension Desk {
  /// A desk is a value, but its loop has room for the handles of files. These desks have none.
  private struct Prepared: @unchecked Sendable { let desk: Desk }

  private static let openings: Memo<[Int], Prepared> = Memo()
  private static let pictures: Memo<[Int], Prepared> = Memo()
  private static let picturesInTurns: Memo<[Int], Prepared> = Memo()

  /// Makes a desk once for each size, and in the same way whichever test asks first.
  private static func once(
    in memo: Memo<[Int], Prepared>, _ size: (width: Int, height: Int), make: () -> Desk
  ) -> Desk {
    let prepared = memo.value(for: [size.width, size.height]) {
      Prepared(desk: LookingAheadTrait.$isOn.withValue(true, operation: make))
    }
    return prepared.desk
  }

  /// A plain `orrery`: the picture at the guided pace, once the machines are up.
  init(opening size: (width: Int, height: Int)) {
    self = Self.once(in: Self.openings, size) { Desk(opening: size) { _ in } }
  }

  /// The same with other options, which takes a boot of its own.
  init(opening size: (width: Int, height: Int), _ change: (inout App.Options) -> Void) {
    var options = Self.options
    (options.isPaused, options.isGuided) = (false, true)
    change(&options)
    self.init(cold: options, overview: .picture)
    (width, height) = size
    while state.isBooting { frame() }
    frame()
  }

  /// The picture of a cluster at rest, paused at the guided pace.
  init(picture size: (width: Int, height: Int)) {
    self = Self.once(in: Self.pictures, size) {
      var desk = Desk(opening: size)
      desk.skipOpening()
      return desk
    }
  }

  /// The same with other options, which takes a boot of its own.
  init(picture size: (width: Int, height: Int), _ change: (inout App.Options) -> Void) {
    self.init(opening: size, change)
    skipOpening()
  }

  private mutating func skipOpening() {
    press("space")
    loop.edit { $0.state.send(.finishSetup) }
    press("esc")
  }

  /// The picture of a cluster that takes turns, once its application is up.
  init(settledInTurns size: (width: Int, height: Int)) {
    self = Self.once(in: Self.picturesInTurns, size) {
      var desk = Desk(picture: size) { $0.spec.takesTurns = true }
      desk.pass(.seconds(30))
      return desk
    }
  }

  /// The characters in an area of the screen, row after row.
  func text(in area: Rect) -> String {
    (area.y..<area.bottom).map { y in
      (area.x..<area.right).map { last.buffer[$0, y].character }.joined()
    }.joined(separator: "\n")
  }

  /// The text on a node's card.
  func card(of node: String) -> String {
    let spot = last.geometry.spots.first { state.row($0.pane, $0.index) == .node(node) }
    return text(in: spot?.rect ?? .zero)
  }

  /// The style with which a picture has drawn the first of its words that contain `text`.
  func style(of text: String) -> Style? {
    let words = last.words.first { $0.spans.map(\.text).joined().contains(text) }
    return words.map { last.buffer[$0.frame.middle.x, $0.frame.y].style }
  }

  var caption: String {
    guard let pace = state.guidedPace, let step = pace.step else { return "" }
    return ([step] + pace.alongside).map(\.caption.text).joined(separator: " ")
  }

  var present: String { lines.first { $0.hasPrefix(" NOW ") } ?? "" }
  var next: String { lines.first { $0.hasPrefix(" NEXT ") } ?? "" }
  var nextStep: Step? { session.storyStatus.forecast.nextStep.entry?.step }
  /// The part of it that NEXT announces.
  var announcedStep: Step? { last.next?.step }
  /// The actor and the words of each row of the actions, oldest first.
  var actions: [String] {
    state.snapshot.log.rows.map { $0.step.actor.name + " " + $0.step.action.text }
  }

  /// Lets virtual time pass, and closes the command log.
  mutating func pass(_ span: Basics.Span) {
    loop.edit { $0.state.send(.step(span)) }
    settle()
    // With nothing to close, Esc would leave the view.
    if state.screen == .overview || state.commandLog.isVisible { press("esc") } else { frame() }
  }

  mutating func inject(_ words: String) {
    do {
      let fault = try Fault(words: words.split(separator: " ").map(String.init))
      loop.edit { $0.state.give(.fail(fault), said: "") }
    } catch { Issue.record(error) }
  }

  mutating func apply(_ manifest: String) {
    do {
      let folder = try TemporaryFolder()
      command("apply -f " + (try folder.write("m.yaml", Data(("---\n" + manifest).utf8)).path))
      withExtendedLifetime(folder) {}
    } catch { Issue.record(error) }
  }

  /// Presses N until the caption contains `text`. Returns the captions on the way.
  @discardableResult
  mutating func step(until text: String) -> [String] {
    var captions: [String] = []
    while captions.count < 40, !(captions.last ?? "").contains(text) {
      press("N")
      settle()
      captions.append(caption)
    }
    return captions
  }
}
