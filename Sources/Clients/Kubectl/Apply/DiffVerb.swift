import Basics
import KubeAPI
import Manifests

/// `kubectl diff -f`: compares each live object with the result of a server-side dry run.
///
/// It exits with 1 if there are differences, and with 2 on errors.
struct DiffVerb: KubectlVerb {
  static var isReading: Bool { true }

  private let objects: [RawManifestObject]
  private let problems: FileProblems
  private let namespace: String
  private let showsSecrets: Bool
  private var next = 0
  /// The live version of the current object; nil if it does not exist yet.
  private var live: APIObject?
  /// The live and merged text of each object, and the file name shown in the diff.
  private var files: [(name: String, live: String, merged: String)] = []
  private var folders = (live: "", merged: "")

  init(_ arguments: KubectlArguments) throws(KubectlProblem) {
    do throws(KubectlProblem) {
      let files = try ManifestFiles(arguments)
      objects = files.objects
      problems = files.problems
    } catch {
      throw KubectlProblem(message: error.message, exitCode: 2)
    }
    namespace = arguments.namespace
    showsSecrets = arguments.isSet("show-secrets")
  }

  mutating func begin(_ io: inout KubectlIO) {
    var subject = Digest()
    subject.combine("kubectl diff")
    var draws = Draws(io.seed, subject.value)
    folders.live = "/tmp/LIVE-\(draws.below(1 << 32))"
    folders.merged = "/tmp/MERGED-\(draws.below(1 << 32))"
    guard problems.isEmpty else {
      io.failureCode = 2
      return problems.say(&io)
    }
    askNext(&io)
  }

  private func askNext(_ io: inout KubectlIO) {
    guard next < objects.count else { return }
    let key = objects[next].key(in: namespace)
    io.send(APIRequest(.get, objects[next].kind, namespace: key.namespace, name: key.name))
  }

  mutating func receive(_ request: KubectlRequest, _ response: APIResponse, _ io: inout KubectlIO) {
    switch (request.request.verb, response) {
    case (.get, .object(let object)):
      live = object
      merge(object, &io)
    case (.get, .status(let status)) where status.isNotFound:
      live = nil
      create(&io)
    case (_, .object(let object)): compare(object, &io)
    case (_, .status(let status)): fail(status, &io)
    default: break
    }
  }

  /// The first error ends the command.
  private func fail(_ status: APIStatus, _ io: inout KubectlIO) {
    io.failureCode = 2
    io.fail(status)
  }

  private func ask(_ verb: APIRequest.Verb, _ body: APIRequest.Body, _ io: inout KubectlIO) {
    let key = objects[next].key(in: namespace)
    var request = APIRequest(verb, objects[next].kind, namespace: key.namespace, name: key.name)
    request.body = body
    request.options.fieldManager = "kubectl-client-side-apply"
    request.options.dryRun = true
    io.send(request)
  }

  private func create(_ io: inout KubectlIO) {
    do throws(DecodingProblem) {
      ask(
        .create,
        .object(try APIObject(json: objects[next].json(in: namespace), as: objects[next].kind)), &io
      )
    } catch { fail(error.status, &io) }
  }

  private mutating func merge(_ current: APIObject, _ io: inout KubectlIO) {
    do throws(PatchProblem) {
      let patch = try ClientSideApply.patch(
        original: ClientSideApply.lastApplied(current),
        modified: ClientSideApply.withoutLastApplied(objects[next].json(in: namespace)),
        current: current.json(), kind: current.kind)
      if patch.objectValue?.isEmpty == true { return compare(current, &io) }
      ask(.patch, .patch(Patch(current.kind.mergeFormat, patch)), &io)
    } catch {
      io.failureCode = 2
      io.fail("error: " + error.message)
    }
  }

  private mutating func compare(_ merged: APIObject, _ io: inout KubectlIO) {
    var (old, new) = (live?.json().objectValue, merged.json().objectValue)
    if merged.kind == .secret, !showsSecrets {
      let (before, after) = (old?["data"]?.objectValue, new?["data"]?.objectValue)
      old?["data"] = Self.masked(before, after, "before")
      new?["data"] = Self.masked(after, before, "after")
    }
    let kind = merged.kind
    let name = [kind.group, kind.version, kind.kind].filter { !$0.isEmpty }.joined(separator: ".")
    files.append(
      (
        "\(name).\(merged.metadata.namespace).\(merged.metadata.name)",
        old.map { JSONValue.object($0).yaml } ?? "", new.map { JSONValue.object($0).yaml } ?? ""
      ))
    next += 1
    if next == objects.count { print(&io) } else { askNext(&io) }
  }

  /// Masks a Secret's values, so that the diff shows only whether they changed (`Masker`).
  private static func masked(
    _ data: JSONObject?, _ other: JSONObject?, _ word: String
  ) -> JSONValue? {
    guard var data else { return nil }
    for at in data.fields.indices {
      let counterpart = other?[data.fields[at].key] ?? data.fields[at].value
      let isSame = counterpart == data.fields[at].value
      data.fields[at].value = .string(isSame ? "***" : "*** (\(word))")
    }
    return .object(data)
  }

  private func print(_ io: inout KubectlIO) {
    let time = String(io.now.rfc3339Micro.dropLast()).replacing("T", with: " ") + "000 +0000"
    for file in files.sorted(by: { $0.name < $1.name }) {
      let diff = UnifiedDiff(file.live, file.merged)
      guard !diff.isEmpty else { continue }
      let (old, new) = (folders.live + "/" + file.name, folders.merged + "/" + file.name)
      io.print("diff -u -N \(old) \(new)\n--- \(old)\t\(time)\n+++ \(new)\t\(time)")
      io.write(diff.hunks)
      io.hasFailed = true
    }
  }
}
