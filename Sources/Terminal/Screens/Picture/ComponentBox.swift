import Basics
import Engine
import Inspection
import TerminalCore
import Widgets

/// A component's box: its name, its state in words, and the look that means that state.
struct ComponentBox {
  enum Look {
    /// It is on the way of the lit step.
    case carrying
    case working, standingBy, leading, leadingAlone, acting, waiting, unwell, stopped
    /// Its state is for the learner to find out.
    case undisclosed
  }

  private let picture: PictureContext
  private let process: Process
  private let machine: String
  private(set) var look: Look = .working
  /// From the longest form to the shortest.
  private var title: [String]
  /// The second line of a tall box.
  private var detail: [String] = []

  /// Nil if the machine has no such component.
  init?(_ role: Process.Role, on host: Int, _ wiring: Wiring, _ picture: PictureContext) {
    let cluster = picture.context.cluster
    guard let process = cluster.process(role, on: host), !cluster.isAbsent(process) else {
      return nil
    }
    self.picture = picture
    self.process = process
    machine = cluster.hosts[host].name
    // A card of ten columns has no room for "controllers".
    title = role.boxNames + (role == .controllerManager ? ["manager"] : [])
    guard !picture.context.hidesComponentStates else {
      look = .undisclosed
      title = title.map { $0 + " ?" }
      return
    }
    let status = picture.context.facts.status(of: process)
    let glyphs = picture.theme.glyphs
    switch status {
    case .starting where picture.context.isBooting, .stopped where isYetToStart:
      describe(.standingBy, status)
    case .stopped, .exited, .off: describe(.stopped, status, sign: glyphs.error)
    case .paused: describe(.unwell, status, sign: glyphs.paused)
    case .starting, .waiting: describe(.waiting, status, sign: glyphs.pending)
    case .running where role == .etcd: describeMember(wiring)
    case .running: describeRunning()
    }
    if role == .kubeProxy { describeRules() }
    if let path = picture.path { describe(path) }
    if look == .working, picture.selection?.loopRole == role { look = .carrying }
    guard picture.isActing(process) else { return }
    // The leader stays gold.
    if look != .leading { look = .acting }
    if picture.context.hop?.isFailure == true { look = .stopped }
  }

  /// kube-proxy runs in a pod, which its node gets only once it has registered.
  private var isYetToStart: Bool {
    let host = picture.context.cluster.hosts[process.host]
    let mayBeLate = process.role == .kubeProxy || picture.context.isBooting
    return mayBeLate && !process.isHeldDown && process.startedAt <= host.poweredAt
  }

  /// Whether it is worth a place on a card that has none for it otherwise.
  var isNotable: Bool {
    let hasOnlyOldRules = process.role == .kubeProxy && process.isRunning
    let isUnwell = [.unwell, .waiting, .stopped].contains(look) && !hasOnlyOldRules
    // A master's kubelet and proxy act along with those of other nodes, which have boxes.
    let actsAlone = process.role == .cloudControllerManager || picture.context.hop != nil
    return isUnwell || look == .acting && actsAlone || picture.selection == row
  }

  private var isLit: Bool {
    picture.isActing(process) || picture.selection?.loopRole == process.role
  }

  private var row: RowID { RowID(process.role, on: machine) }

  func box(rows: Int) -> Box {
    let isTall = rows >= 3
    let hasDetail = rows - (isTall ? 2 : 0) > 1
    let style = style
    let ink = look == .standingBy ? style : Style.plain
    let isStrong = [.carrying, .leading, .leadingAlone, .acting, .waiting, .stopped].contains(look)
    let note = HopNote(for: process, picture)
    let name = hasDetail ? roomyTitle : note?.after(title) ?? roomyTitle
    var lines = Box.text(name + [""], ink.adding(isStrong ? .bold : []), .center)
    if hasDetail { lines = .column([lines, .text((note?.forms ?? detail) + [""], ink, .center)]) }
    // Half a row at its edge would part a box from its wire. Only the kubelet has none there.
    let isSoft = isTall && process.role == .kubelet
    let surface: Box.Surface = isSoft ? .soft(style) : .filled(style)
    return lines.padded(vertical: isTall ? 1 : 0)
      .on(look == .standingBy ? nil : surface)
      .height(.exactly(rows)).tagged(picture.tag(.item(row)))
  }

  /// A name that has a good short form takes its long one only if that leaves a margin.
  private var roomyTitle: [String] {
    // The grid below the overview's picture has kube-proxy's whole name.
    let hasShortName =
      [.controllerManager, .containerRuntime].contains(process.role)
      || process.role == .kubeProxy && !picture.context.parts.isOverview
    return hasShortName && look != .standingBy
      ? title.prefix(1).map { " \($0) " } + title.dropFirst() : title
  }

  /// The words for the row below a low box: that it stands by.
  var note: Box {
    look == .standingBy ? picture.note(detail + [""], .dim) : .spacer
  }

  /// Its title without the name of etcd, for a box that has the machine's name instead.
  var stateWords: [String] {
    let status = picture.context.facts.status(of: process)
    let isTold = status != .running && look != .undisclosed
    let words = isTold ? [status.word] : title.filter { !$0.contains("etcd") }
    return HopNote(for: process, picture)?.after(words) ?? words
  }

  /// Their fill sets these off from the boxes that they may touch.
  private static let tinted: [Process.Role] = [
    .apiServer, .cloudControllerManager, .containerRuntime,
  ]

  var style: Style {
    let theme = picture.theme
    return switch look {
    case .working: forRoom(theme.resting(isTinted: Self.tinted.contains(process.role)))
    case .carrying: forRoom(theme[.box])
    case .standingBy: theme[.dim]
    case .leading where process.role != .etcd && isLit: theme.lit(theme[.box])
    case .leading: theme[.boxLeader]
    case .leadingAlone: theme[.boxStaleLeader]
    case .acting: theme.lit(theme[.box])
    case .waiting: theme[.boxWaiting]
    case .unwell: theme[.boxUnwell]
    case .stopped: theme[.boxAlarm]
    case .undisclosed: theme[.boxPlain]
    }
  }

  private func forRoom(_ style: Style) -> Style {
    picture.context.rules.isForRoom ? picture.theme.standingOut(style) : style
  }

  // MARK: States

  private mutating func describe(_ look: Look, _ status: ProcessStatus, sign: String? = nil) {
    describe(look, [status.predicate, status.word], sign: sign)
  }

  /// - Parameter states: from the longest form to the shortest.
  private mutating func describe(_ look: Look, _ states: [String], sign: String? = nil) {
    self.look = look
    let marked = sign.map { sign in title.map { "\(sign) \($0)" } } ?? []
    // "controllers" is plural, and the states are not.
    let subjects = process.role == .controllerManager ? [title[0], "manager"] : title.prefix(2)
    title = states.flatMap { state in subjects.map { "\($0) \(state)" } } + marked + title
  }

  private mutating func describe(_ path: LitPath) {
    let glyphs = picture.theme.glyphs
    if let failure = path.failure(at: process.id) {
      look = .stopped
      let marks = [failure].filter(picture.context.isUnderstood).map { "\(glyphs.cross) \($0)" }
      title = (marks + [glyphs.cross]).flatMap { mark in title.prefix(2).map { "\($0) \(mark)" } }
      title.append(glyphs.cross)
      return
    }
    guard [.apiServer, .etcd].contains(process.role) else { return }
    if look == .working, path.passes(process.id) { look = .carrying }
    guard process.role == .etcd, path.isStored(on: process.id, in: picture.context.cluster) else {
      return
    }
    // The blanks keep the name in its place.
    title = title.flatMap { ["  \($0) \(glyphs.check)", "\($0) \(glyphs.check)"] } + title
  }

  private mutating func describeRunning() {
    let observation = picture.context.observation
    guard let control = observation.control.first(where: { $0.process == process.id }) else {
      return
    }
    guard control.isReady else { return describe(.unwell, ["not ready"]) }
    guard process.role != .apiServer, picture.has(.leaders) else { return }
    look = control.isLeader ? .leading : .standingBy
    if control.isLeader {
      markAsLeader()
    } else if process.role == .controllerManager {
      // The blanks take the place of the star, so that all copies have the same name.
      title = title.map { " \($0) " } + title.suffix(1)
    }
    detail = [control.isLeader ? "active" : "standby"]
  }

  /// All leaders have the same gold, and the same sign.
  private mutating func markAsLeader() {
    let sign = Mark.leader.sign(picture.theme.glyphs)
    title = title.map { "\(sign) \($0)" } + title
  }

  private mutating func describeRules() {
    let context = picture.context
    guard !context.snapshot.health.isWell, context.cluster.hasStaleRules(on: process.host) else {
      return
    }
    // A stage's note on the rules says so, and leaves the box to the proxy's own state.
    guard !picture.has(.rules) || process.isRunning else { return }
    if look == .working { look = .unwell }
    title = [title[0] + ": old rules", "proxy: old rules", "old rules"] + title
  }

  private mutating func describeMember(_ wiring: Wiring) {
    let members = picture.context.observation.members
    let showsRoles = picture.has(.raft) || picture.has(.members)
    guard let index = members.firstIndex(where: { $0.process == process.id }) else { return }
    let lacksQuorum = !picture.context.observation.hasQuorum && !picture.context.isBooting
    guard showsRoles else {
      if lacksQuorum { say(.unwell, "cannot store", "stuck") }
      return
    }
    let member = members[index]
    let isAboutToHear = wiring.leader != nil && wiring.linkedMembers.contains(member.name)
    switch member.role {
    case _ where member.isRemoved: say(.unwell, "is removed", "removed")
    case .leader: describeLeader(member, wiring)
    case _ where !member.isReachable: say(.unwell, "is cut off", "cut off")
    case .candidate, .preCandidate:
      say(.waiting, "asks for votes", "candidate")
      detail = [member.role == .candidate ? "for term \(member.term)" : "in a trial round"]
    case .follower where wiring.ballots.contains { $0.from == index && $0.isVote }:
      say(.acting, "votes", "votes")
    case .follower where lacksQuorum && !member.leader.isEmpty:
      let hasWord = picture.context.isUnderstood("quorum")
      say(.unwell, hasWord ? "has no quorum" : "cannot store", hasWord ? "no quorum" : "stuck")
    case .follower where member.leader.isEmpty && isAboutToHear:
      say(.working, "follower", "etcd")
      detail = ["awaits the result"]
    case .follower where member.leader.isEmpty: say(.unwell, "has no leader", "no leader")
    case .follower:
      let cluster = picture.context.cluster
      let hasLearners = picture.context.observation.learners > 0
      let word =
        hasLearners && cluster.etcdView(at: index)?.isLearner == true ? "learner" : "follower"
      title = ["etcd " + word, word, "etcd"]
      detail = ["follows " + member.leader]
    }
  }

  private mutating func describeLeader(_ member: Observation.Member, _ wiring: Wiring) {
    let observation = picture.context.observation
    let isFollowed =
      wiring.leader == member.name && observation.majority.isReached(by: wiring.linkedMembers.count)
    guard isFollowed || observation.voters == 1 else {
      say(.leadingAlone, "thinks it leads", "leads?")
      detail = ["term \(member.term), without a quorum", "term \(member.term)"]
        .filter(picture.context.isUnderstood)
      return
    }
    look = .leading
    title = ["etcd LEADER", "LEADER"]
    detail = ["term \(member.term)"].filter(picture.context.isUnderstood)
    if case .leads? = picture.context.step?.kind, picture.context.step?.host == machine {
      title.insert("etcd NEW LEADER", at: 0)
    }
    markAsLeader()
  }

  private mutating func say(_ look: Look, _ state: String, _ word: String) {
    self.look = look
    title = ["etcd " + state, state, word]
  }
}

extension ScreenContext {
  /// In a puzzle, a broken component would give the answer away, and so would a box that differs.
  fileprivate var hidesComponentStates: Bool {
    rules.isPuzzling && parts.stage != nil && observation.faults.contains { $0.target.role != nil }
  }
}

extension Process.Role {
  /// From the longest form to the shortest.
  var boxNames: [String] { Self.boxNames[self] ?? [] }

  /// The first word of a name is whole, where a cut would leave a fragment.
  private static let boxNames: [Process.Role: [String]] = Dictionary(
    uniqueKeysWithValues: allCases.map { role in
      let firstWord = String(role.shortName.prefix { $0 != " " })
      return (role, [role.longName, role.shortName, firstWord].unique)
    })
}
