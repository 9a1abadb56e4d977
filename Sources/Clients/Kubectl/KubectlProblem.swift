/// What is wrong with the arguments, in kubectl's words.
struct KubectlProblem: Error {
  let message: String
  var exitCode: Int32 = 1

  /// A wrong use of a command, with where to read of it (`cmdutil.UsageErrorf`).
  static func usage(_ command: String, _ message: String) -> KubectlProblem {
    KubectlProblem(
      message: "error: \(message)\nSee 'kubectl \(command) -h' for help and examples")
  }

  /// A word that is none of a command's (`cmdutil.RequireNoArguments`).
  static func unknown(_ words: some Sequence<String>, below command: String) -> KubectlProblem {
    usage(command, "unknown command \"\(words.joined(separator: " "))\"")
  }

  /// Words that a command takes none of, as a file without its `-f`.
  static func unexpected(_ words: [String], _ command: String) -> KubectlProblem {
    usage(command, "Unexpected args: [\(words.joined(separator: " "))]")
  }

  /// Of a command that names no object at all (`resource.missingResourceError`).
  static let missingResource = KubectlProblem(
    message: """
      error: You must provide one or more resources by argument or filename.
      Example resource specifications include:
         '-f rsrc.yaml'
         '--filename=rsrc.json'
         '<resource> <name>'
         '<resource>'
      """)
}

extension [String] {
  /// Several errors as Kubernetes prints them in one line (`errors.Aggregate`).
  var aggregate: String { count == 1 ? self[0] : "[" + joined(separator: ", ") + "]" }
}
