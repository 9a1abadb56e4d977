import Branching
import ContainerModel
import Engine
import KubeAPI
import SessionInterface

/// The learner's files that exist only on the workstation. They follow the learner from one cluster
/// to the next, and reach each just before its first command, so that a scene opens undisturbed.
struct HomeFolder: Sendable {
  struct File: Codable, Equatable, Sendable {
    var text: String
    var mode: UInt16
  }

  /// By path.
  private(set) var files: [String: File] = [:]
  /// The user's real files that commands have read or written, as they were then.
  var used: [String: File] = [:]
  /// A workstation that has received the files has this number. Nil if there are none to receive.
  private var stamp: UInt64?
  /// What the scene or the drill has put there.
  private var given: NodeFiles?

  /// Files from before this run of a lesson. Where the lesson has one of that name, it begins afresh.
  private var earlierPaths: Set<String> = []

  mutating func yieldToLesson() { earlierPaths = Set(files.keys) }

  /// Makes these the files that the workstation is to receive.
  mutating func restore(_ files: [String: File]) {
    self.files = files
    stamp = files.isEmpty ? nil : .random(in: 1...(.max))
  }

  /// Nil if the workstation has received the files.
  func delivery(to workstation: NodeFiles) -> FileDelivery? {
    guard let stamp, workstation.home != stamp else { return nil }
    var delivery = FileDelivery()
    for (path, file) in files.sorted(by: { $0.key < $1.key }) {
      // This cluster may remember a real file of that name, from another folder.
      let realFile = workstation.realFiles[path]?.isFile == true ? RealFileStatus(.absent) : nil
      guard realFile != nil || workstation[path] != file.text else { continue }
      delivery.updates.append(
        FileDelivery.Update(path, realFile, .text(file.text), mode: file.mode))
    }
    delivery.home = stamp
    return delivery
  }

  /// Takes the files as the learner has left them.
  mutating func collect(from workstation: NodeFiles) {
    guard stamp == nil || workstation.home == stamp else { return }
    var found: [String: File] = [:]
    for (path, _) in workstation.files(below: "/") {
      guard let text = workstation[path], !workstation.isUnknown(path), path != NodePath.kubeconfig,
        workstation.realFiles[path]?.isFile != true, text != given?[path] || files[path] != nil
      else { continue }
      found[path] = File(text: text, mode: workstation.mode(of: path))
    }
    files = found
  }

  /// Notes the real files whose text the workstation has.
  mutating func collectUsed(from workstation: NodeFiles) {
    for (path, realFile) in workstation.realFiles where path.isWithin(UserMachine.home) {
      if realFile.kind == .absent { used[path] = nil }
      guard realFile.digest != nil, let text = workstation[path], !workstation.isUnknown(path)
      else {
        continue
      }
      used[path] = File(text: text, mode: workstation.mode(of: path))
    }
  }

  /// Each drill has a workstation of its own, apart from the home folder.
  mutating func keepOnlyHome() { restore(files.filter { $0.key.isWithin(UserMachine.home) }) }

  /// Moves on to a cluster that comes with files of its own, if any. Where names collide, the
  /// learner's file keeps its name. Returns the new names of the others.
  ///
  /// - Parameter keepsItsFiles: those files become the learner's too.
  mutating func move(to given: NodeFiles?, keepsItsFiles: Bool = false) -> [String] {
    var (all, renamed) = (files, [String]())
    for (path, own) in files {
      guard let given, let text = given[path], text != own.text, all[path + ".given"]?.text != text
      else { continue }
      guard earlierPaths.remove(path) == nil else {
        all[path + ".kept"] = all.removeValue(forKey: path)
        continue
      }
      all[path + ".given"] = File(text: text, mode: given.mode(of: path))
      renamed.append(path.baseName + ".given")
    }
    restore(all)
    self.given = keepsItsFiles ? nil : given
    return renamed.sorted()
  }
}

extension ClusterSession {
  /// Call it once the session shows a cluster that started as `given`.
  mutating func moveHome(to given: World, keepsItsFiles: Bool = false) {
    let renamed = files.moveHome(to: given, keepsItsFiles: keepsItsFiles)
    guard !renamed.isEmpty else { return }
    say("Your files keep their names; this cluster's own are " + renamed.joined(separator: ", "))
  }

  /// The files that a learner can download, by their paths in the home folder.
  package var homeFileNames: [String] {
    workstationFiles.files(below: UserMachine.home).map(\.path).filter { !$0.contains("/.") }
      .map { String($0.dropFirst(UserMachine.home.count + 1)) }
  }

  package func homeFile(named name: String) -> String? {
    let path = NodeFiles.resolve(UserMachine.home + "/" + name)
    return path.isWithin(UserMachine.home) ? workstationFiles[path] : nil
  }

  /// Adds the teacher's files, and returns their names.
  mutating func receive(_ given: [Course.HomeFile]) -> [String] {
    let isRunningProgram = podShell != nil || jobs.all.contains { !$0.isFinished }
    return files.receive(given, on: &playhead, isRunningProgram: isRunningProgram)
  }

  package mutating func putHomeFile(_ text: String, named name: String) throws(ClassProblem) {
    guard !isBooting else { throw ClassProblem(SessionEvent.bootingNotice) }
    try files.put(text, named: name, on: &playhead)
  }
}
