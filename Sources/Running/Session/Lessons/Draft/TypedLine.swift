import Basics
import Branching
import ContainerModel
import KubeAPI
import Kubectl
import Lessons

/// What the timeline does not keep of a command that has run without a shell.
struct TypedLine: Sendable {
  /// The files that kubectl has read, as they were then.
  struct Reading: Sendable {
    /// Before its first request.
    @Shared var invocation: KubectlInvocation
    private(set) var files: [GivenFile] = []

    private static let mostBytes: Int = 256 << 10

    /// Nil if it names no file, or more than a lesson should carry.
    init?(_ invocation: KubectlInvocation, from source: WorkstationFiles) {
      _invocation = Shared(wrappedValue: invocation)
      let named = KubectlInvocation.inputPaths(of: invocation.arguments, in: source)
      guard !named.isEmpty, !named.contains("-") else { return nil }
      let names = named.flatMap { name in
        source.names(inFolder: name)?.map { name + "/" + $0 } ?? [name]
      }
      var room = Self.mostBytes
      for name in names.unique {
        guard let bytes = try? source.bytes(at: name) else { continue }
        room -= bytes.count
        guard room >= 0 else { return nil }
        let path = UserMachine.path(of: name, in: source.directory)
        files.append(GivenFile(path: path, text: String(lossless: bytes)))
      }
    }
  }

  let command: RecordedCommand
  let text: String
  /// etcdctl's here-document.
  var input: String?
  var reading: Reading?

  /// These arguments with the user's own quotes; nil if others were typed.
  func spelling(of arguments: [String]) -> String? {
    let rest = String(text.drop { !$0.isWhitespace }.drop(while: \.isWhitespace))
    return ShellWords.split(rest) == arguments ? rest : nil
  }
}
