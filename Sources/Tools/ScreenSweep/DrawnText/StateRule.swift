/// Two places that name one component must give it the same state.
enum StateRule {
  enum State: CaseIterable {
    case stopped, paused, exited, waiting, starting, off, running

    /// Nil if the text names none. A role in Raft is one only for a member that runs.
    init?(in text: String) {
      let words = Set(text.lowercased().split { !$0.isLetter })
      guard let state = Self.allCases.first(where: { !words.isDisjoint(with: $0.words) }) else {
        return nil
      }
      self = words.contains("cut") ? .running : state
    }

    private var words: [Substring] {
      switch self {
      case .stopped: ["stopped"]
      case .paused: ["paused"]
      case .exited: ["exited"]
      case .waiting: ["waiting"]
      case .starting: ["starting"]
      case .off: ["off"]
      case .running: ["leader", "follower", "candidate", "vote", "votes", "active", "standby"]
      }
    }
  }

  /// What a sentence calls the processes that it does not call by their names.
  private static let nouns: [String: String] = [
    "kube-apiserver": "API server", "kube-scheduler": "scheduler",
    "kube-controller-manager": "controller manager", "containerd": "runtime",
  ]
  private static let predicates: [String] = [
    "is stopped", "is paused", "has exited", "is waiting to restart", "is starting",
  ]

  static func breaches(in screen: DrawnScreen) -> [String] {
    screen.boxes.compactMap { disagreement(about: $0, in: screen) } + quorum(in: screen)
  }

  /// The ways in which a sentence says this of a component, such as "etcd on master-1 will exit".
  static func phrases(_ predicate: String, of box: DrawnScreen.Box) -> [String] {
    [box.component, nouns[box.component]].compactMap(\.self).flatMap { noun in
      ["\(noun) on \(box.machine) \(predicate)", "\(noun) \(predicate) on \(box.machine)"]
    }
  }

  static func noun(for box: DrawnScreen.Box) -> String { nouns[box.component] ?? box.component }

  private static func disagreement(about box: DrawnScreen.Box, in screen: DrawnScreen) -> String? {
    let inPane = box.component == "etcd" ? screen.words(ofMember: box.machine) : nil
    let inNow = predicates.first { phrases($0, of: box).contains(where: screen.now.contains) }
    let places = [("the card", box.text), ("the etcd pane", inPane), ("NOW", inNow)]
    let said = places.compactMap { place, text in
      text.flatMap(State.init(in:)).map { (place: place, state: $0) }
    }
    guard Set(said.map(\.state)).count > 1 else { return nil }
    return "\(box.component) on \(box.machine) is "
      + said.map { "\($0.state) in \($0.place)" }.joined(separator: ", and ")
  }

  private static func quorum(in screen: DrawnScreen) -> [String] {
    guard screen.saysNoQuorum,
      let count = screen.etcdRows.first?.firstMatch(of: /(\d+)(?:\/| of )(\d+)/),
      let healthy = Int(count.1), let voters = Int(count.2), healthy * 2 > voters
    else { return [] }
    return ["the header has no quorum, and the etcd pane \(healthy) of \(voters) members"]
  }
}
