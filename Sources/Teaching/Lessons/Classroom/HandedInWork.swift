import Basics
import Branching
import ContainerModel
import Engine
import KubeAPI
import Scenarios

/// Someone's inputs as others get them, in an answers file or with a cluster that a teacher hands out:
/// without the files that have played no part.
///
/// A file's text stays if a command that changed the cluster or another file has read it, or if the
/// scene's checks name it. Of any other file, at most a name stays that the learner has typed. Each
/// input keeps its place, so that counts of inputs still hold.
struct HandedInWork {
  /// What was typed for the workstation's shell, and what it did there.
  private struct Line {
    let action: UserAction
    let text: String
    var read: Set<String> = []
    var written: Set<String> = []

    init?(_ action: UserAction) {
      guard let text = action.shellLine, action.host == NodeLogin.workstation else { return nil }
      self.action = action
      self.text = text
      for effect in action.effects {
        if case .read(let path) = effect { read.insert(path) }
        if case .wrote(let path) = effect { written.insert(path) }
      }
    }

    /// Whether it was a login of its own, and has only shown files.
    var hasOnlyLooked: Bool {
      guard case .ssh = action.main, !action.hasChangedSomething, written.isEmpty else {
        return false
      }
      return ReadingLine.matchesWithoutCluster(text)
    }

    /// Whether a later line may depend on what it has left in the shell.
    func prepares(_ later: Line) -> Bool {
      let programs = ShellLine(text).calls.compactMap { $0.words.first ?? nil }
      let variables = text.matches(of: /(\w+)=|\bread +(?:-r +)?(\w+)/).compactMap { $0.1 ?? $0.2 }
      return programs.contains("source") || programs.contains(".")
        || variables.contains { later.text.contains("$" + $0) || later.text.contains("${" + $0) }
    }
  }

  private(set) var inputs: [Timeline.Recorded]
  /// The files whose text stays.
  private var used: Set<String> = [NodePath.kubeconfig]
  private let checks: String
  /// The lines that stay.
  private var typed: String = ""

  private static let home: String = LoginSettings.initial.directory

  init(_ work: Timeline, in scene: Scene?) {
    inputs = Array(work.inputs[..<work.seen])
    let ofSteps = (scene?.taskSteps ?? []).flatMap { [$0.checkpoint, $0.measures] }
    checks = ((scene?.steps ?? []) + ofSteps.compactMap(\.self)).map { $0.tree.json.text() }
      .joined()
    let lines =
      inputs.contains(where: \.input.isShellLine) ? work.allActions.compactMap(Line.init) : []
    findUsedFiles(in: lines)
    typed = lines.filter { !$0.hasOnlyLooked }.map(\.text).joined(separator: "\n")
    let delivered = Set(inputs.flatMap(\.input.deliveredPaths))
    for line in lines {
      let isOfOwnFile = line.written.contains { delivered.contains($0) && !isUsed($0) }
      for index in line.action.inputs {
        switch inputs[index].input {
        case .ssh(var login) where line.hasOnlyLooked:
          login.command = "true"
          replaceInput(index, by: .ssh(login))
          inputs[index].action = nil
          inputs[index].command = nil
        case .terminal(let id, .edited) where isOfOwnFile:
          replaceInput(index, by: .terminal(id, .edited(nil)))
        default: break
        }
      }
    }
    for index in inputs.indices { replaceInput(index, by: handedIn(inputs[index].input)) }
  }

  private mutating func findUsedFiles(in lines: [Line]) {
    var counting: [Line] = []
    for line in lines.reversed() {
      let countsWhole = line.action.hasChangedSomething || counting.contains(where: line.prepares)
      used.formUnion(line.read.filter { countsWhole || !line.written.isSubset(of: [$0]) })
      if countsWhole || !line.written.isEmpty { counting.append(line) }
    }
  }

  private mutating func replaceInput(_ index: Int, by input: Input) {
    let old = inputs[index]
    inputs[index] = Timeline.Recorded(
      at: old.at, events: old.events, input: input, command: old.command)
    inputs[index].action = old.action
  }

  private func handedIn(_ input: Input) -> Input {
    switch input {
    case .files(var delivery):
      delivery.updates = delivery.updates.compactMap(handedIn)
      delivery.searches.removeAll { !isUsed($0.path) }
      return .files(delivery)
    case .ssh(var login):
      login.sharedPaths.removeAll { !isNeeded($0) }
      return .ssh(login)
    case .request(let request) where request.options.dryRun:
      // It carries a whole manifest, and changes nothing.
      var look = APIRequest(.list, request.kind, namespace: request.namespace)
      look.options.command = request.options.command
      return .request(look)
    default: return input
    }
  }

  private func handedIn(_ update: FileDelivery.Update) -> FileDelivery.Update? {
    guard !isUsed(update.path) else { return update }
    guard isNeeded(update.path) else { return nil }
    guard case .text = update.contents else { return update }
    var withheld = update
    withheld.contents = update.realFile == nil ? .text("") : .realFile
    return withheld
  }

  private func isUsed(_ path: String) -> Bool {
    used.contains(path) || Self.isNamed(path, in: checks)
  }

  /// Whether a replay may have to know that it is there.
  private func isNeeded(_ path: String) -> Bool {
    path == Self.home || used.contains { $0.isWithin(path) } || Self.isNamed(path, in: typed)
  }

  private static func isNamed(_ path: String, in text: String) -> Bool {
    let names = path.trimmingPrefix(home + "/").split(separator: "/")
    guard path != home, names.allSatisfy(text.contains) else { return false }
    let words = Set(text.split { !$0.isLetter && !$0.isNumber && !"._-".contains($0) })
    // A name with other characters is too rare to be in the text by chance.
    return names.allSatisfy { name in
      words.contains(name) || !name.allSatisfy { $0.isLetter || $0.isNumber || "._-".contains($0) }
    }
  }
}

extension Input {
  fileprivate var deliveredPaths: [String] {
    guard case .files(let delivery) = self else { return [] }
    return delivery.updates.filter { $0.realFile?.kind != .absent }.map(\.path)
  }
}

extension FileDelivery {
  /// Tells the commands of a replay that what they wait for is not there. Nil if none waits.
  init?(denying requests: [FileRequest]) {
    guard !requests.isEmpty else { return nil }
    self.init()
    for request in requests {
      switch request.need {
      case .status: updates.append(Update(request.path, RealFileStatus(.absent), .unchanged))
      case .names: updates.append(Update(request.path, RealFileStatus(.listed), .unchanged))
      case .contents, .digest, .search:
        updates.append(Update(request.path, RealFileStatus(.absent), .realFile))
      case .download: downloads.append(Download(request.path, .declined))
      }
    }
  }
}

extension Timeline {
  /// Its inputs so far without the private files, and the number of deliveries at their end.
  package var inputsForOthers: (inputs: [Recorded], events: UInt64) {
    let own = Array(inputs[..<seen])
    let hasFiles = own.contains { !$0.input.deliveredPaths.isEmpty }
    guard hasFiles else { return (own, world.events) }
    var replay = AttemptReplay(from: branchLog.keyframes[0].world)
    replay.play(HandedInWork(self, in: nil).inputs, until: now, events: world.events)
    return (replay.inputs, replay.world.events)
  }
}
