import KubeAPI
import Manifests

/// `kubectl edit TYPE NAME`: opens the object as YAML in the user's editor and sends the changes as
/// a patch. If the server finds them invalid, the editor reopens (cmd/util/editor/editoptions.go).
struct EditVerb: KubectlVerb {
  private var query: ObjectQuery
  private let showsPatch: Bool
  private var object: APIObject?
  /// The last edit that was rejected.
  private var refused: Content?
  /// The last edited text, and its file.
  private var saved = (text: "", file: "")

  init(_ arguments: KubectlArguments) throws(KubectlProblem) {
    guard arguments.isInteractive else {
      throw KubectlProblem(
        message: "error: kubectl edit works on the dashboard's command line only; `kubectl patch` "
          + "may do instead")
    }
    showsPatch = arguments.isSet("output-patch")
    query = try ObjectQuery(
      arguments.words, arguments, nothing: KubectlProblem.missingResource.message, takesAll: true)
  }

  mutating func begin(_ io: inout KubectlIO) { query.begin(&io) }

  mutating func receive(_ request: KubectlRequest, _ response: APIResponse, _ io: inout KubectlIO) {
    if request.request.verb == .patch { return patched(response, &io) }
    guard let objects = query.receive(request, response, &io), !query.hasFailed else { return }
    guard let object = objects.first else {
      return io.fail("error: edit cancelled, no objects found")
    }
    guard objects.count == 1 else {
      return io.fail(
        "error: kubectl edit takes one object at a time in this simulation, and there are "
          + "\(objects.count); name one")
    }
    self.object = object
    io.edit(Self.header([]) + object.json().yaml)
  }

  // MARK: The text

  /// Why the editor was reopened.
  private struct Reason {
    var head: String
    var details: [String] = []
  }

  private static func header(_ reasons: [Reason]) -> String {
    let lines = reasons.flatMap { reason in
      [reason.head + (reason.details.isEmpty ? "" : ":")] + reason.details.map { "* " + $0 } + [""]
    }
    return """
      # Please edit the object below. Lines beginning with a '#' will be ignored,
      # and an empty file will abort the edit. If an error occurs while saving this file will be
      # reopened with the relevant failures.
      #

      """
        + lines.map { line in
          "#" + (line.isEmpty ? "" : " " + line.replacing("\n", with: "\n# ")) + "\n"
        }.joined()
  }

  /// The content of an edited text, ignoring comments.
  private enum Content: Equatable {
    case document(JSONValue)
    /// Invalid YAML, and its error.
    case text(String, problem: String)

    init(_ text: String) {
      let bare = Self.withoutComments(text)
      do throws(ManifestProblem) {
        let trees = try YAMLTree.documents(bare, file: "edited-file", repeatedKeys: .lastWins)
        self = .document(trees.first?.json ?? .null)
      } catch {
        self = .text(bare, problem: "yaml: " + ManifestStream.goYAMLMessage(error))
      }
    }

    /// A line that is indented with spaces may belong to a block scalar, so it is left to the parser.
    static func withoutComments(_ text: String) -> String {
      text.split(separator: "\n", omittingEmptySubsequences: false).filter { line in
        !line.drop { $0 == "\t" }.hasPrefix("#")
      }.joined(separator: "\n")
    }
  }

  /// Reopens the editor with the error above the same text.
  private mutating func reopen(_ reason: Reason, _ io: inout KubectlIO) {
    refused = Content(saved.text)
    io.edit(Self.header([reason]) + Content.withoutComments(saved.text))
  }

  // MARK: What became of it

  mutating func edited(_ text: String, in file: String, _ io: inout KubectlIO) {
    guard let object else { return }
    saved = (text, file)
    let content = Content(text)
    if content == refused { return giveUp("Edit cancelled, no valid changes were saved.", &io) }
    let document: JSONValue
    switch content {
    case .text(_, let problem): return invalid([Self.unread(problem)], &io)
    case .document(let json):
      if let flaw = ManifestStream.flaw(of: json) { return invalid([Self.unread(flaw)], &io) }
      document = json
    }
    let original = object.json()
    if document == original { return io.warn("Edit cancelled, no changes made.") }
    if let mistake = APIObject.metadataError(in: document) {
      return reopen(
        Reason(
          head: "The edited file had a syntax error: unable to decode \"edited-file\": " + mistake),
        &io)
    }
    let isSame = { (path: [String]) in
      path.reduce(document as JSONValue?) { $0?[$1] } == path.reduce(original) { $0?[$1] }
    }
    guard isSame(["apiVersion"]), isSame(["kind"]), isSame(["metadata", "name"]) else {
      return giveUp("At least one of apiVersion, kind and name was changed", &io)
    }
    do throws(PatchProblem) {
      let patch = try ClientSideApply.patch(
        original: original, modified: document, current: original, kind: object.kind)
      if showsPatch { io.print("Patch: " + patch.text()) }
      var request = APIRequest(
        .patch, object.kind, namespace: object.metadata.namespace, name: object.metadata.name)
      request.body = .patch(Patch(object.kind.mergeFormat, patch))
      request.options.fieldManager = "kubectl-edit"
      request.options.fieldValidation = .strict
      io.send(request, tag: ObjectQuery.firstFreeTag)
    } catch {
      giveUp(error.message, &io)
    }
  }

  private static func unread(_ why: String) -> String {
    "<nil>: Invalid value: \"The edited file failed validation\": " + why
  }

  /// Fails, and tells the user which file holds their changes.
  private func giveUp(_ why: String, _ io: inout KubectlIO) {
    io.warn("A copy of your changes has been stored to \"\(saved.file)\"")
    io.fail("error: " + why)
  }

  private var name: String {
    object.map { "\($0.kind.groupResource) \"\($0.metadata.name)\"" } ?? ""
  }

  private mutating func invalid(_ details: [String], _ io: inout KubectlIO) {
    io.warn("error: \(name) is invalid")
    reopen(Reason(head: "\(name) was not valid", details: details), &io)
  }

  private mutating func patched(_ response: APIResponse, _ io: inout KubectlIO) {
    switch response {
    case .object(let object): io.print(object.printedName + " edited")
    case .status(let status) where status.reason == .invalid:
      invalid(status.causes.map { "\($0.field): \($0.message)" }, &io)
    case .status(let status) where status.isNotFound:
      io.fail("error: \(name) could not be found on the server")
      io.warn("The edits you made on deleted resources have been saved to \"\(saved.file)\"")
    case .status(let status):
      io.fail("error: \(name) could not be patched: \(status.message)")
      io.warn("You can run `kubectl replace -f \(saved.file)` to try this update again.")
    default: break
    }
  }
}
