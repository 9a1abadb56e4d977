import Basics
import TestSupport
import Testing

@testable import PersistentCollections

/// Replicas that share storage keep their contents, and store equal parts only once.
@Suite struct SharingTests {
  /// A class, so that tests can distinguish identity from equality.
  private final class Box: Sendable {
    let number: Int
    init(_ number: Int) { self.number = number }
  }

  @Test(.enabled(if: Repository.playsLongTests), arguments: 0..<8 as Range<UInt64>)
  func mapsHoldWhatTheyHeld(seed: UInt64) {
    var random = PRNG(seed: seed)
    var maps = [PersistentMap<Int, Box>(), PersistentMap<Int, Box>()]
    var models = [[Int: Int](), [Int: Int]()]
    for step in 0..<4000 {
      let key = random.index(below: 600)
      let value = Box(step)
      // Most writes reach both replicas. Some reach only one, and some give a replica its own equal
      // object.
      let reach = random.below(20)
      for replica in 0..<2 where reach != UInt64(replica) {
        if step % 5 == 0 {
          maps[replica][key] = nil
          models[replica][key] = nil
        } else {
          maps[replica][key] = reach == 2 && replica == 1 ? Box(step) : value
          models[replica][key] = step
        }
      }
      guard step % 100 == 0 else { continue }
      let kept = maps
      maps[1].share(with: maps[0]) { $0 === $1 }
      for replica in 0..<2 {
        let expected = models[replica].sorted { $0.key < $1.key }.map { [$0.key, $0.value] }
        #expect(maps[replica].map { [$0.key, $0.value.number] } == expected)
        #expect(maps[replica].count == expected.count)
        #expect(kept[replica].map { [$0.key, $0.value.number] } == expected)
      }
    }
  }

  @Test func equalMapsBecomeOne() {
    let boxes = (0..<3000).map { Box($0) }
    var maps = [PersistentMap<Int, Box>(), PersistentMap<Int, Box>()]
    for replica in 0..<2 { for box in boxes { maps[replica][box.number] = box } }
    #expect(maps[0].root !== maps[1].root)
    maps[1].share(with: maps[0]) { $0 === $1 }
    #expect(maps[0].root === maps[1].root)
    // A write unshares only the path to the changed key.
    let new = Box(-1)
    for replica in 0..<2 { maps[replica][1500] = new }
    #expect(maps[0].root !== maps[1].root)
    maps[1].share(with: maps[0]) { $0 === $1 }
    #expect(maps[0].root === maps[1].root)
  }

  @Test(.enabled(if: Repository.playsLongTests), arguments: 0..<8 as Range<UInt64>)
  func logsHoldWhatTheyHeld(seed: UInt64) {
    var random = PRNG(seed: seed)
    var logs = [PersistentLog<Box>(), PersistentLog<Box>()]
    var models: [[Int]] = [[], []]
    for step in 0..<6000 {
      let box = Box(step)
      for replica in 0..<2 {
        logs[replica].append(box)
        models[replica].append(step)
      }
      switch random.below(200) {
      case 0:
        let replica = random.index(below: 2)
        let drop = random.index(below: logs[replica].count)
        logs[replica].dropPrefix(before: logs[replica].startIndex + drop)
        models[replica].removeFirst(drop)
      case 1:
        // One replica drops its tail and appends the same values as new objects.
        let cut = min(40, logs[1].count)
        let end = logs[1].endIndex
        logs[1].dropSuffix(from: end - cut)
        for number in models[1].suffix(cut) { logs[1].append(Box(number)) }
      case 2...8:
        logs[1].share(with: logs[0]) { $0 === $1 }
        for replica in 0..<2 { #expect(logs[replica].map(\.number) == models[replica]) }
      default: break
      }
    }
  }

  @Test func equalLogsShareTheirPages() {
    var logs = [PersistentLog<Box>(), PersistentLog<Box>()]
    for number in 0..<5000 {
      let box = Box(number)
      for replica in 0..<2 { logs[replica].append(box) }
      if number % 700 == 0 { logs[1].share(with: logs[0]) { $0 === $1 } }
    }
    logs[1].share(with: logs[0]) { $0 === $1 }
    #expect(logs[0].pages.count == 5)
    for page in 0..<5 { #expect(logs[0].pages[page].hasStorage(of: logs[1].pages[page])) }
  }

  /// A client's map and a server's map hold the same objects under different keys. The client lags
  /// a little and sometimes misses an update.
  @Test(.enabled(if: Repository.playsLongTests), arguments: 0..<8 as Range<UInt64>)
  func valuesAreSharedBetweenMapsOfOtherKeys(seed: UInt64) {
    var random = PRNG(seed: seed)
    var server = PersistentMap<Int, Box>()
    var client = PersistentMap<String, Box>()
    var model: [String: Int] = [:]
    func name(_ key: Int) -> String { String(key + 100_000) }
    for step in 0..<6000 {
      let key = random.index(below: step < 3000 ? 1500 : 900)
      let isRemoval = random.below(step < 3000 ? 12 : 4) == 0
      let box = Box(step)
      server[key] = isRemoval ? nil : box
      if random.below(400) != 0 {
        client[name(key)] = isRemoval ? nil : box
        model[name(key)] = isRemoval ? nil : step
      }
      guard step % 150 == 0 else { continue }
      let kept = client
      client.shareValues(with: server) { $0 === $1 }
      let expected = model.sorted { $0.key < $1.key }
      for map in [client, kept] {
        #expect(map.map(\.key) == expected.map(\.key))
        #expect(map.map(\.value.number) == expected.map(\.value))
        #expect(map.count == expected.count)
      }
      for (key, number) in expected { #expect(client[key]?.number == number) }
    }
  }

  @Test func equalValuesLieInOnePlace() throws {
    let boxes = (0..<3000).map { Box($0) }
    var server = PersistentMap<Int, Box>()
    var client = PersistentMap<String, Box>()
    for box in boxes { server[box.number] = box }
    for box in boxes.reversed() { client[String(box.number + 10_000)] = box }
    func shared() -> Int {
      var leaves: [ContiguousArray<Box>] = []
      server.root?.forEachLeaf { leaves.append($0.values) }
      var count = 0
      client.root?.forEachLeaf { leaf in
        if leaves.contains(where: { leaf.values.hasStorage(of: $0) }) { count += leaf.values.count }
      }
      return count
    }
    #expect(shared() == 0)
    client.shareValues(with: server) { $0 === $1 }
    #expect(shared() == 3000)
    let new = Box(-1)
    server[1500] = new
    client["11500"] = new
    #expect(shared() < 3000)
    client.shareValues(with: server) { $0 === $1 }
    #expect(shared() == 3000)
  }
}
