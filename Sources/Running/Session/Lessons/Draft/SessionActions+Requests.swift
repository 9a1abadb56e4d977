import Basics
import Branching
import Engine
import Inspection
import KubeAPI
import Kubectl
import Manifests
import Scenarios

// What has no command, or one whose files are not known, is repeated as manifests and requests.
extension SessionActions {
  private static let lastApplied: String = "kubectl.kubernetes.io/last-applied-configuration"
  /// A `request` step does not wait for its own answer.
  private static let waitForAnswer: String = "wait: 100ms"

  func action(
    inPlaceOf command: RecordedCommand, inputs group: [Int], lacking omission: DraftAction.Omission
  ) -> DraftAction {
    var action =
      group.contains { write(at: $0) != nil }
      ? self.action(sending: group)
      : unansweredApply(command, inputs: group) ?? leftOut(omission, group[0])
    action.name = DraftAction.name(ofCommand: command.words)
    action.describeByName()
    return action
  }

  func action(sending group: [Int]) -> DraftAction {
    let writes = group.filter { write(at: $0) != nil }
    guard let first = writes.first, let last = writes.last else {
      return leftOut(.terminal, group[0])
    }
    var action = DraftAction(.change, startingAt: first, in: timeline)
    action.duration = inputs[last].at - action.at
    action.steps = writes.flatMap { index in
      (refusedStep(at: index) ?? applyStep(at: index)).map { [$0] } ?? requestSteps(of: [index])
    }
    action.requests = requestSteps(of: writes)
    action.describe(by: steps(of: writes))
    if writes.allSatisfy(isRefused) { action.role = .attempt }
    return action
  }

  func requestSteps(of group: [Int]) -> [String] {
    var recording = Recording(timeline.initialSpec)
    return group.compactMap(write).flatMap { request -> [String] in
      var own = request.unconditional
      own.options.command = 0
      own.options.origin = nil
      own.dialsAnew = true
      return [recording.action(.request(own)).replacing("$(", with: "$$("), Self.waitForAnswer]
    }
  }

  private func write(at index: Int) -> APIRequest? {
    guard case .request(let request) = inputs[index].input else { return nil }
    return inputs[index].input.isChange && !request.isConnection ? request : nil
  }

  private func isRefused(_ index: Int) -> Bool {
    parts(ofRequest: index).contains(where: \.isTrouble)
  }

  /// For a refused request of a command that differs from `apply`, which might succeed in its place.
  private func refusedStep(at index: Int) -> String? {
    guard isRefused(index), let request = write(at: index)?.unconditional,
      let verb = inputs[index].command?.verb
    else { return nil }
    var line = "kubectl " + verb + (request.namespace.isEmpty ? "" : " -n " + request.namespace)
    switch (verb, request.body) {
    case ("create", .object(let object)?), ("replace", .object(let object)?):
      line += " -f - <<'EOF'\n\(object.json().yaml)EOF"
    case ("delete", _): line += " " + ShellWords.line([request.kind.singular, request.name])
    default: return nil
    }
    return "{ssh: workstation, run: \(line.lessonText), exitCode: 1, show: true}"
  }

  /// Nil unless applying a manifest has the request's effect.
  private func applyStep(at index: Int) -> String? {
    guard let request = write(at: index), request.subresource == nil, request.kind != .binding,
      !request.kind.isCustom
    else { return nil }
    switch request.body {
    case .object(let object)? where request.verb == .create:
      let hasName = !object.metadata.name.isEmpty
      let hasOwners = !object.metadata.ownerReferences.isEmpty
      let landsInItsNamespace = [object.metadata.namespace, "default"].contains(request.namespace)
      guard hasName, !hasOwners, landsInItsNamespace else { return nil }
      let json = object.json()
      return Self.applyStep(Self.writtenManifest(in: json) ?? json, fails: isRefused(index))
    case .patch(let patch)? where isRefused(index):
      return Self.writtenManifest(in: patch.document).map { Self.applyStep($0, fails: true) }
    default: return nil
    }
  }

  /// The manifest as the user wrote it, if kubectl has kept that.
  private static func writtenManifest(in json: JSONValue) -> JSONValue? {
    guard let text = json["metadata"]?["annotations"]?[lastApplied]?.stringValue,
      var manifest = (try? JSONParser.parse(text))?.objectValue
    else { return nil }
    // kubectl adds `annotations: {}`.
    if var metadata = manifest["metadata"]?.objectValue,
      metadata["annotations"]?.objectValue?.fields.isEmpty == true
    {
      metadata["annotations"] = nil
      manifest["metadata"] = .object(metadata)
    }
    return .object(manifest)
  }

  private static func applyStep(_ manifest: JSONValue, fails: Bool) -> String {
    let lines = manifest.yaml.split(separator: "\n", omittingEmptySubsequences: false)
    let body = lines.dropLast(lines.last == "" ? 1 : 0).map { "\n      " + $0 }.joined()
    return "apply:" + body + (fails ? "\n    exitCode: 1\n    show: true" : "")
  }

  /// `apply` reads an object before it sends the manifest. If that has failed, only the file has it.
  private func unansweredApply(_ command: RecordedCommand, inputs group: [Int]) -> DraftAction? {
    guard command.verb == "apply", let files = source.files else { return nil }
    let documents = KubectlInvocation.inputPaths(of: command.words, in: files).flatMap { path in
      (try? ManifestReader.read(bytes: files.bytes(at: path), file: path)) ?? []
    }
    guard !documents.isEmpty,
      let outcome = CommandOutcome(
        of: .apply(documents, exitCode: nil), inputs: group, before: nil, in: timeline),
      outcome.hasFailed
    else { return nil }
    var action = DraftAction(.attempt, startingAt: group[0], in: timeline)
    action.duration = outcome.duration
    action.steps = [Self.applyStep(.array(documents.map(\.json)), fails: true)]
    return action
  }
}
