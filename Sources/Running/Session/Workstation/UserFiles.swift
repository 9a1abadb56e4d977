import Basics
import Branching
import ContainerModel
import Engine
import KubeAPI
import SessionInterface

/// The user's real files and the workstation's home folder, which follow them from cluster to cluster.
struct UserFiles: Sendable {
  /// Nil in a class, where a learner reaches nothing outside the simulation.
  private(set) var user: UserMachine?
  private(set) var home: HomeFolder = HomeFolder()
  /// When the user's writes were last saved, in real time, and what was said then. Nil until their
  /// first command, so that opening a recording writes nothing.
  private var lastSave: (at: UInt64, notes: [FileNote])?
  /// The real microseconds that the running download has taken.
  private var downloadTime: UInt64 = 0

  /// The real microseconds between two saves of what watches and background jobs write.
  private static let backgroundSaveInterval: UInt64 = 5_000_000

  init(on user: UserMachine?) { self.user = user }

  mutating func use(_ user: UserMachine?) { self.user = user }

  /// The full path of the real folder that the home folder stands for.
  var startingFolder: String? { user?.fullFolder }

  /// Whether a command has run on this cluster's workstation.
  var isInUse: Bool { lastSave != nil }

  /// The workstation's files, with the home folder that it is still to receive.
  func workstationFiles(on timeline: Timeline) -> NodeFiles {
    var files = timeline.workstationFiles
    if let delivery = home.delivery(to: files) { files.receive(delivery, at: timeline.wallClock) }
    return files
  }

  // MARK: Before and after a command

  /// Lets the next command reach the real files that its line names.
  mutating func admit(_ names: [String], on timeline: Timeline, allowsDownloads: Bool) {
    user = user?.naming(names, in: timeline.loginSettings.directory)
    user?.downloader.isOn = allowsDownloads
  }

  mutating func note(typed line: String) { user?.downloader.note(typed: line) }

  /// The home folder, and the user's changes to their own files, as far as the workstation lacks them.
  mutating func refresh(for timeline: Timeline, at realNow: UInt64) -> (FileDelivery, [FileNote]) {
    var delivery = home.delivery(to: timeline.workstationFiles) ?? FileDelivery()
    guard let user else { return (delivery, []) }
    var exchange = FileExchange(user, workstationFiles(on: timeline))
    if !isInUse, !exchange.files.writes.isEmpty { exchange.leaveUnsaved() }
    exchange.refresh()
    delivery.updates += exchange.delivery.updates
    delivery.settlesWrites = exchange.delivery.settlesWrites
    delivery.forgetsSearches = exchange.delivery.forgetsSearches
    lastSave = (realNow, [])
    return (delivery, exchange.notes)
  }

  func isSaveDue(at realNow: UInt64) -> Bool {
    guard let lastSave else { return false }
    return lastSave.notes.isEmpty || realNow >= lastSave.at + Self.backgroundSaveInterval
  }

  /// Saves what the user's commands have written, and returns what has not been said yet.
  mutating func takeWrites(
    from access: inout some CommandAccess, hasFailed: Bool, at realNow: UInt64
  )
    -> [FileNote]
  {
    guard let told = lastSave?.notes, let user else { return [] }
    let notes = user.save(from: &access, hasFailed: hasFailed)
    guard !notes.isEmpty else { return [] }
    lastSave = (realNow, notes)
    // A background job may write on and on.
    return notes.filter { !told.contains($0) }
  }

  // MARK: Downloads
  // Virtual time stands still during one, so that a slow network runs into no virtual timeout.

  var isDownloading: Bool { user?.downloader.transfers.running != nil }

  var download: DownloadProgress? {
    guard let running = user?.downloader.transfers.running else { return nil }
    return DownloadProgress(
      url: running.url, byteCount: running.byteCount, seconds: Int(downloadTime / 1_000_000))
  }

  /// Called at the start of a frame. Returns whether a finished download waits for its command.
  ///
  /// - Parameter elapsed: the real microseconds since the last frame.
  mutating func followDownloads(of timeline: Timeline, after elapsed: UInt64) -> Bool {
    let hasTransfers = user?.downloader.transfers.isEmpty == false
    if hasTransfers { updateTransfers(for: timeline) }
    downloadTime = isDownloading ? downloadTime + elapsed : 0
    return hasTransfers && !isDownloading
  }

  /// Call it after Ctrl-C has reached its command. A background job's download fails too, since it
  /// holds up the clock.
  mutating func interruptDownloads(of timeline: Timeline) {
    guard isDownloading else { return }
    user?.downloader.transfers.cancel()
    updateTransfers(for: timeline)
  }

  func stopDownloads() { user?.downloader.transfers.update(wanted: []) }

  private func updateTransfers(for timeline: Timeline) {
    let wanted = timeline.isInPast ? [] : timeline.workstationFiles.requests
    user?.downloader.transfers.update(wanted: wanted)
  }

  // MARK: From one cluster to the next

  mutating func collect(from timeline: Timeline) {
    let world = timeline.latestWorld
    home.collect(from: world[filesOf: world.workstation])
    // Before the user's first command in it, a cluster's copies may be out of date.
    if isInUse { home.collectUsed(from: world[filesOf: world.workstation]) }
  }

  /// Takes over from the cluster that is being left, whose files have been collected.
  mutating func succeed(_ earlier: UserFiles) {
    user = earlier.user
    home = earlier.home
    _ = home.move(to: nil)
  }

  /// Returns the new names of those of the cluster's files that collide with the learner's.
  mutating func moveHome(to given: World, keepsItsFiles: Bool) -> [String] {
    home.move(to: given[filesOf: given.workstation], keepsItsFiles: keepsItsFiles)
  }

  mutating func keepOnlyHome() { home.keepOnlyHome() }

  mutating func yieldToLesson() { home.yieldToLesson() }

  /// The files that a scene brings stand for no real ones. Nil outside a lesson.
  mutating func setApart(filesOf scene: World?) {
    let given = scene.map { $0[filesOf: $0.workstation].files(below: UserMachine.home) }
    user?.apart = Set(given?.map(\.path) ?? [])
  }

  // MARK: A class's files

  /// Adds the teacher's files, and returns their names. The learner's own files keep theirs.
  mutating func receive(
    _ given: [Course.HomeFile], on access: inout some CommandAccess, isRunningProgram: Bool
  ) -> [String] {
    collect(from: access.timeline)
    let (own, prefix) = (workstationFiles(on: access.timeline), UserMachine.home + "/")
    let updates = given.map { file in
      let isBlocked = file.name.indices.contains {
        file.name[$0] == "/" && own[prefix + file.name[..<$0]] != nil
      }
      var path = prefix + (isBlocked ? file.name.replacing("/", with: "-") : file.name)
      while own.exists(path), !(file.earlier + [file.text]).contains(where: { $0 == own[path] }) {
        path += ".given"
      }
      return (path: path, text: file.text)
    }
    // A program that is running may yet write a file, which a later delivery would undo.
    if !access.timeline.isInPast, isRunningProgram {
      var delivery = home.delivery(to: access.timeline.workstationFiles) ?? FileDelivery()
      delivery.updates += updates.map { FileDelivery.Update($0.path, nil, .text($0.text)) }
      _ = try? access.apply(.files(delivery))
    } else {
      let files = updates.map { ($0.path, HomeFolder.File(text: $0.text, mode: 0o644)) }
      home.restore(home.files.merging(files) { $1 })
    }
    return updates.map { String($0.path.dropFirst(prefix.count)) }
  }

  func put(_ text: String, named name: String, on access: inout some CommandAccess)
    throws(ClassProblem)
  {
    let path = UserMachine.home + "/" + name
    if let problem = workstationFiles(on: access.timeline).isDirectory(path)
      ? "Is a directory" : workstationFiles(on: access.timeline).spaceProblem(path)
    {
      throw ClassProblem("the workstation did not accept \(name): \(problem)")
    }
    var delivery = home.delivery(to: access.timeline.workstationFiles) ?? FileDelivery()
    delivery.updates.append(FileDelivery.Update(path, nil, .text(text)))
    _ = try? access.apply(.files(delivery))
  }

  mutating func restore(_ files: [String: HomeFolder.File]) { home.restore(files) }

  // MARK: Saved work

  mutating func savedHome(on timeline: Timeline) -> SavedHome {
    collect(from: timeline)
    return SavedHome(folder: startingFolder, files: home.files, used: home.used)
  }

  func lessonHome(on timeline: Timeline) -> SavedHome {
    var copy = self
    return copy.savedHome(on: timeline)
  }

  /// Gives the workstation the files of saved work. It writes nothing in the starting folder.
  /// Returns what to tell the user.
  mutating func resume(_ saved: SavedHome) -> String? {
    let brought = user?.filesToBring(from: saved) ?? [:]
    home.restore(saved.files.merging(brought) { own, _ in own })
    home.used = saved.used.filter { brought[$0.key] == nil }
    let origin = "this work was saved in \(saved.folder ?? "another folder")"
    guard brought.isEmpty else {
      return origin + "; the workstation has a copy of \(counted(brought.count, "file")) from there"
    }
    guard let earlier = saved.folder, let folder = startingFolder, earlier != folder else {
      return nil
    }
    return origin + "; the home folder is now \(folder)"
  }

  /// The same for a saved run, whose world holds its files.
  mutating func resume(runIn folder: String?, on access: inout some CommandAccess) -> String? {
    home.collectUsed(from: access.timeline.workstationFiles)
    let notice = resume(SavedHome(folder: folder, used: home.used))
    resumeWrittenFiles(of: access.timeline)
    // From now on the run is saved with this folder, even if no command follows.
    if !access.timeline.isInPast, let delivery = home.delivery(to: access.timeline.workstationFiles)
    {
      _ = try? access.apply(.files(delivery))
    }
    return notice
  }

  /// Lets saved work go on writing the files that it has written. A recording gets no such trust,
  /// since it may be someone else's.
  func resumeWrittenFiles(of timeline: Timeline) {
    guard let user else { return }
    for (path, realFile) in timeline.workstationFiles.realFiles where realFile.owner != .user {
      guard let real = user.naming([path], in: UserMachine.home).realPath(of: path),
        let digest = realFile.digest, user.written.current(at: real) == nil
      else { continue }
      user.written.note(real, as: realFile.owner == .orrery ? .replaced : .changed, digest: digest)
    }
  }
}
