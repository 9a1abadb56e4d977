import Basics
import Engine
import Inspection
import TerminalCore
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Screens
@testable import Session

/// What the boxes say, and how they are selected.
struct DiagramTests {
  private static var resting: Desk { Desk(picture: (120, 36)) }

  private func ground(_ role: Role, _ desk: Desk) -> Color { desk.loop.theme[role].background }

  @Test func eachLookHasOneMeaning() {
    let desk = Self.resting
    let resting = desk.loop.theme.resting(isTinted: false).background
    #expect(desk.style(of: "etcd LEADER")?.background == ground(.boxLeader, desk))
    #expect(desk.style(of: "etcd follower")?.background == resting)
    #expect(resting != ground(.box, desk) && resting != ground(.card, desk))
    #expect(desk.style(of: "standby")?.background == ground(.card, desk))
    #expect(
      (1...5).allSatisfy { desk.card(of: "worker-\($0)").contains("kubelet") }, "\(desk.text)")
  }

  @Test func aThemeWithItsOwnBoxKeepsItAtRest() {
    var definition = ThemeDefinition.terminalColors
    definition.roles[.box] = RoleDefinition(ansiBackground: .slot(5))
    let own = Theme(definition, depth: .ansi16)
    #expect(own.resting(isTinted: false) == own[.box])
    definition.resting = .grey
    let quiet = Theme(definition, depth: .ansi16)
    #expect(quiet.resting(isTinted: false) == quiet[.boxPlain])
    #expect(quiet[.box] != quiet[.boxPlain])
  }

  @Test func aDeadMasterSaysWhatItWasAndTheOthersVote() {
    var desk = Self.resting
    desk.press("up right f")
    #expect(desk.card(of: "master-2").contains("was the etcd leader"), "\(desk.text)")
    #expect(desk.style(of: "was the etcd leader")?.background == ground(.cardOff, desk))
    desk.step(until: "asks who would vote")
    let raft = desk.lines.first { $0.contains(" Raft ") } ?? ""
    #expect(raft.contains("would you vote?") && !raft.contains("✗"), "\(desk.text)")
    #expect(
      desk.style(of: "etcd asks for votes")?.background
        == desk.loop.theme.lit(desk.loop.theme[.box]).background)
    desk.step(until: "leads term")
    #expect(desk.style(of: "etcd NEW LEADER")?.background == ground(.boxLeader, desk))
    #expect(!desk.text.contains("etcd has no leader"), "\(desk.text)")
    desk.press("left f y")
    #expect(desk.card(of: "master-1").contains("ran the scheduler"), "\(desk.text)")
  }

  @Test func aLeaderThatIsCutOffOnlyThinksItLeads() {
    var desk = Self.resting
    desk.inject("node/master-2 cut")
    desk.pass(.milliseconds(300))
    #expect(desk.card(of: "master-2").contains("CUT OFF"), "\(desk.text)")
    #expect(desk.style(of: "thinks it leads")?.background == ground(.boxStaleLeader, desk))
    #expect(!desk.text.contains("etcd LEADER"), "\(desk.text)")
  }

  @Test(.enabled(if: Repository.playsLongTests), arguments: [(80, 24), (120, 36), (200, 60)])
  func zonesAreNamed(width: Int, height: Int) {
    let desk = Desk(picture: (width, height)) { $0.spec = ClusterSpec(workers: 9, zones: 3) }
    #expect(
      (1...3).allSatisfy { desk.card(of: "master-\($0)").contains("zone-\($0)") }, "\(desk.text)")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func everyMachineOfAZoneThatIsCutOffSaysSo() {
    var desk = Desk(picture: (120, 36)) { $0.spec = ClusterSpec(workers: 3, zones: 3) }
    desk.inject("zone/zone-1 cut")
    desk.pass(.milliseconds(300))
    for machine in ["master-1", "worker-1"] {
      #expect(desk.card(of: machine).contains("CUT OFF"), "\(desk.text)")
    }
    #expect(!desk.card(of: "worker-2").contains("CUT") && desk.text.contains("2 of 6 are cut off"))
    #expect(desk.present.contains("master-1 and worker-1 are cut off."), "\(desk.text)")
  }

  @Test func aPodHasItsVolumeBesideIt() {
    var desk = Self.resting
    desk.apply(
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: db}
      spec:
        containers: [{name: db, image: "redis:7"}]
        volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      """)
    desk.pass(.seconds(30))
    #expect(desk.text.contains(/db +vol/), "\(desk.text)")
  }

  @Test func aComponentWithoutAPlaceAppearsWhenItFails() {
    var desk = Self.resting
    (desk.width, desk.height) = (80, 24)
    desk.frame()
    #expect(!desk.card(of: "worker-3").contains("proxy"))
    desk.inject("process/worker-3/kube-proxy")
    desk.pass(.seconds(1))
    #expect(desk.card(of: "worker-3").contains(/✖.*proxy/), "\(desk.text)")
  }

  @Test func theArrowsLeadIntoACardAndBackAndFBreaksWhatIsThere() throws {
    var desk = Self.resting
    desk.press("up")
    #expect(desk.state.selectedRow == .node("master-1"))
    desk.press("down")
    #expect(desk.state.selectedRow == .node("worker-1"))
    desk.press("up right down down")
    #expect(desk.state.selectedRow == .control(.apiServer, host: "master-2"))
    desk.press("f")
    #expect(desk.card(of: "master-2").contains("API server is stopped"), "\(desk.text)")

    desk = Self.resting
    desk.press("down")
    #expect(desk.state.selectedRow == .control(.kubelet, host: "worker-1"))
    desk.press("down")
    let pod = try #require(desk.state.observation.pods.userPods.first { $0.node == "worker-1" })
    #expect(
      desk.state.selectedRow == .pod(pod.uid) && desk.text.contains("f Crash it"), "\(desk.text)")
    desk.press("f")
    desk.pass(.seconds(5))
    #expect(desk.state.observation.pods[pod.uid]?.summary.restarts == 1)
  }

  @Test func aSelectionChangesNoColour() {
    var desk = Self.resting
    let before = desk.last.buffer.cells.map(\.background)
    desk.press("up right down")
    #expect(desk.state.selectedRow == .member("master-2"))
    let picture = desk.last.geometry.panes[.nodes] ?? .zero
    let cells = picture.y * desk.width..<picture.bottom * desk.width
    #expect(desk.last.buffer.cells[cells].map(\.background) == Array(before[cells]))
    #expect(desk.card(of: "master-2").contains(/▌ +★ etcd LEADER/), "\(desk.text)")
  }

  @Test(.looksAhead, arguments: [(80, 24), (200, 60)])
  func everyViewHasTheThreeLinesInOnePlaceAndEscLeadsBack(width: Int, height: Int) {
    var desk = Self.resting
    (desk.width, desk.height) = (width, height)
    desk.frame()
    func labels() -> [Int?] {
      [" LAST ", " NOW ", " NEXT "].map { label in desk.lines.firstIndex { $0.hasPrefix(label) } }
    }
    let places = labels()
    #expect(!places.contains(nil))
    for view in ScreenID.allCases {
      desk.press(view.key)
      #expect(desk.state.screen == view && labels() == places, "\(desk.text)")
      // A table of objects names as many of its keys as fit.
      let isTable = [.nodes, .pods].contains(view)
      #expect(isTable || desk.last.geometry.hints.count <= 13, "\(desk.text)")
      desk.press("esc")
      #expect(desk.state.screen == .overview)
    }
  }

  @Test func moreListsTheOtherViews() {
    var desk = Self.resting
    desk.frame(keys: [.mouse(MouseEvent(.press, at: desk.last.geometry.moreViews.middle))])
    #expect(desk.text.contains("Beliefs"), "\(desk.text)")
    desk.press("7")
    #expect(desk.state.screen == .network && desk.lines[0].contains("7 Network"), "\(desk.text)")
  }

  @Test func aPhoneGetsEveryMachineWithItsName() {
    var desk = Self.resting
    (desk.width, desk.height) = (44, 40)
    desk.frame()
    let words = [
      "master-3", "★ LEADER", "API server", "★ manager", "worker-5", "Controller actions",
    ]
    #expect(words.allSatisfy(desk.text.contains), "\(desk.text)")
  }

  @Test(arguments: [ColorDepth.ansi16, .mono])
  func withFewColoursCardsHaveFrames(depth: ColorDepth) {
    var desk = Self.resting
    desk.loop = DashboardLoop(desk.loop.app, depth: depth, isAscii: false)
    desk.frame()
    let card = desk.card(of: "worker-2")
    #expect(card.hasPrefix("╭worker-2") && card.hasSuffix("╯"), "\(desk.text)")
  }
}
