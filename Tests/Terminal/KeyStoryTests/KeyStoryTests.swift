import Engine
import Foundation
import TestSupport
import Testing

/// `STORY` is a regular expression for the stories to play.
func isChosen(_ name: String) -> Bool {
  let pattern = ProcessInfo.processInfo.environment["STORY"].flatMap { try? Regex($0) }
  return pattern.map(name.contains) ?? true
}

private let scriptedSeed: UInt64 = 1
private let otherSeeds: [UInt64] = [2, 3]

private func tryEndings(of played: Performance, named name: String) {
  for (ending, timeline) in played.endings {
    #expect(ChartTrial(ending, on: timeline).falsehoods == [], "\(name): \(ending.lines)")
  }
}

@discardableResult
private func playMain(_ name: String, seed: UInt64) throws -> Performance {
  let played = try Performance(
    #require(MainStories.story(name, seed: seed)), seed: seed, looksFar: true, triesPicture: true)
  #expect(played.flaws == [], "seed \(seed)\n\(played.script)")
  #expect(!played.endings.isEmpty, "seed \(seed)\n\(played.script)")
  tryEndings(of: played, named: "\(name), seed \(seed)")
  return played
}

private func playMenus(seed: UInt64, takingEvery step: Int, where isMeant: (String) -> Bool) throws
{
  let meant = MenuStories(seed: seed).all.filter {
    isMeant($0.file) && isChosen("\($0.file) \($0.story.title) seed \(seed)")
  }
  for (file, story) in Repository.sweep(meant, takingEvery: step) {
    let played = try Performance(story, seed: seed, takesOffer: true)
    #expect(played.flaws == [], "seed \(seed)\n\(played.script)")
    tryEndings(of: played, named: "\(story.title), seed \(seed)")
    if seed == scriptedSeed {
      try ScriptFile(name: file).expect(played.script, titled: story.title)
    }
  }
}

struct MainStoryTests {
  @Test(.enabled(if: Repository.playsLongTests), arguments: MainStories.names.filter(isChosen))
  func aStoryKeepsToItsScript(name: String) throws {
    let played = try playMain(name, seed: scriptedSeed)
    let mostSteps = 15
    let pressForCost = 1
    #expect(played.pressesBeforeRepair <= mostSteps + pressForCost)
    let frames = played.frames.map { "\n" + $0.withoutGeneratedNames + "\n" }.joined()
    try ScriptFile(name: "Main/" + name).expect(played.script + frames, titled: name)
  }

  @Test(.enabled(if: Repository.playsLongTests), arguments: MainStories.names.filter(isChosen))
  func theGuidedPaceKeepsToItsScript(name: String) throws {
    let story = try #require(MainStories.story(name, seed: scriptedSeed))
    let watched = try GuidedPerformance(story, seed: scriptedSeed)
    for captions in watched.captionsOfMoves {
      #expect(Set(captions).count == captions.count, "a caption comes twice:\n\(watched.script)")
    }
    // The first caption is the user's own step.
    let afterFault = watched.captionsOfMoves[0].count - 1
    if name.contains(/master|etcd-leader-power/) { #expect(afterFault <= 6, "\(watched.script)") }
    if name == "rollout" { #expect(afterFault >= 8, "\(watched.script)") }
    if name == "scale" { #expect(watched.captionsOfMoves[1].count >= 5, "\(watched.script)") }
    try ScriptFile(name: "Main/guided").expect(watched.script, titled: name)
  }

  @Test(.enabled(if: Repository.playsLongTests))
  func aChangeOfThePictureWithoutAStepIsFound() throws {
    let story = KeyStory(title: "scale", moves: [.keys(")")], repair: [])
    let flaws = try Performance(story, seed: scriptedSeed, bug: .writeFallsThrough).flaws
    #expect(flaws.contains { "\($0)".contains("existence") }, "\(flaws)")
  }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: [nil, PlantedBug.wayIgnoresLeader, .usersTrustStatus])
  func aFalseWayOrUsersBarIsFound(bug: PlantedBug?) throws {
    let story = KeyStory(title: "a worker", moves: [.line("fail node/worker-2")], repair: [])
    let played = try Performance(story, seed: scriptedSeed, bug: bug, triesPicture: true)
    let isFound = played.flaws.contains { if case .falsePicture = $0 { true } else { false } }
    #expect(played.comparedWrites > 0)
    #expect(isFound == (bug != nil), "\(played.flaws)")
  }

  @Test(.enabled(if: Repository.playsLongTests))
  func aStoryWithoutAStepOrAReasonIsFound() throws {
    let story = KeyStory(title: "idle", moves: [.line("create configmap idle")], repair: [])
    #expect(try Performance(story, seed: scriptedSeed).flaws == [.unexplained])
  }

  @Test func theScriptsAreThoseOfTheMenusEntries() throws {
    let files = try FileManager.default.contentsOfDirectory(atPath: ScriptFile.folder)
    let scripted = files.filter { $0.hasSuffix(".txt") }.flatMap {
      ScriptFile(name: String($0.dropLast(".txt".count))).scripts.keys
    }
    let entries = MenuStories(seed: scriptedSeed).all.map(\.story.title)
    #expect(Set(entries).symmetricDifference(scripted).sorted() == [])
  }
}

@Suite(.enabled(if: Repository.playsLongTests))
struct MenuStoryTests {
  @Test func ofProcesses() throws {
    try playMenus(seed: scriptedSeed, takingEvery: 4) { $0.hasPrefix("process") }
  }

  @Test func ofLinks() throws {
    try playMenus(seed: scriptedSeed, takingEvery: 4) { $0.hasPrefix("link") }
  }

  @Test func ofMachinesAndPods() throws {
    try playMenus(seed: scriptedSeed, takingEvery: 4) { !$0.starts(with: /process|link/) }
  }
}

/// Other seeds have other leaders and other timing. They keep the rules, and have no scripts.
@Suite(.enabled(if: Repository.playsLongTests))
struct OtherSeedTests {
  @Test(arguments: otherSeeds) func mainStories(seed: UInt64) throws {
    for name in Repository.sweep(MainStories.names.filter(isChosen), takingEvery: 5) {
      try playMain(name, seed: seed)
    }
  }

  @Test(arguments: otherSeeds) func menuStories(seed: UInt64) throws {
    try playMenus(seed: seed, takingEvery: 20) { _ in true }
  }
}
