import Basics
import Engine
import Etcd
import FileAccess
import KubeAPI
import MVCC
import Platform

/// Saves a session as it goes, from the user's first change on, so that `--resume` can continue it.
public struct RunSaver {
  /// Further files of the run, by name. They are written with the next index.
  public var attachments: [String: String] = [:] {
    didSet { if attachments != oldValue { hasNewAttachments = true } }
  }
  private var hasNewAttachments: Bool = false
  private let state: PrivateFolder
  private var run: SavedRun?
  private var recorders: [BranchID: SessionRecorder] = [:]
  private var saved: RunIndex?
  /// How many inputs are known to be the setup's or to change nothing.
  private var unchanged: Int?
  private var hasFailed: Bool = false

  /// Real seconds between two writes of the index while only time passes.
  private static let interval: Double = 5

  /// - Parameter run: the run that the session continues, if any.
  public init(in state: PrivateFolder, continuing run: SavedRun? = nil) {
    self.state = state
    self.run = run
  }

  var isSaved: Bool { saved != nil && !hasFailed }

  /// Returns a problem only the first time. Later calls try again.
  mutating func update(_ session: ClusterSession) -> String? {
    let hadFailed = hasFailed
    do throws(FileProblem) { try save(session, isFinal: false) } catch {
      return hadFailed ? nil : "this run is not being saved: " + error.reasonFirst
    }
    return nil
  }

  mutating func save(_ session: ClusterSession, isFinal: Bool) throws(FileProblem) {
    guard run != nil || hasChanged(session) else { return }
    hasFailed = true
    let run = if let run { run } else { try SavedRun(in: state) }
    self.run = run
    var index = RunIndex(session)
    // The index goes last, because it must name only files that exist.
    for (log, branch) in zip(session.timeline.branchLogs, index.branches) {
      if recorders[log.id] == nil {
        recorders[log.id] = SessionRecorder(try run.folder.open(branch.file))
      }
      try recorders[log.id]?.flush(log)
    }
    if hasNewAttachments {
      for (name, text) in attachments { try run.folder.write(text, as: name) }
      hasNewAttachments = false
    }
    index.savedAt = Date().timeIntervalSince1970
    let isDue = saved.map {
      index.differs(from: $0)
        || index.branches != $0.branches && abs(index.savedAt - $0.savedAt) >= Self.interval
    }
    if isFinal || isDue ?? true {
      try run.folder.write(index.text, as: RunIndex.file)
      if saved == nil { SavedRun.prune(in: state) }
      saved = index
    }
    hasFailed = false
  }

  private mutating func hasChanged(_ session: ClusterSession) -> Bool {
    if session.isLessonCluster { return false }
    if session.hasBranches || !session.bookmarks.isEmpty { return true }
    let inputs = session.timeline.inputs
    let start = min(unchanged ?? session.givenInputs, inputs.count)
    let isChanged = inputs[start...].contains { recorded in
      (recorded.command == nil || recorded.command !== session.setupCommand)
        && recorded.input.isChange
    }
    if !isChanged { unchanged = inputs.count }
    return isChanged
  }
}

extension Input {
  /// False for an input that only looks at the cluster.
  var isChange: Bool {
    switch self {
    case .request(let request):
      request.isMutating && !request.options.dryRun || request.isConnection
    case .etcdRequest(_, let request): request.isChange
    case .etcdOpen, .etcdClose: false
    default: true
    }
  }
}

extension EtcdRequest {
  fileprivate var isChange: Bool {
    switch self {
    case .txn(let txn): !txn.isReadOnly
    case .range, .leaseTimeToLive, .leases, .watchCreate, .watchCancel, .watchProgress, .status,
      .memberList, .hashKV, .alarmList, .snapshot:
      false
    default: true
    }
  }
}
