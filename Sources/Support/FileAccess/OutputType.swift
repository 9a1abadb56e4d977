import Platform

/// A type of file that Orrery writes, and how to recognise an earlier one.
public struct OutputType: Sendable {
  /// With its article: `a recording`.
  let name: String
  let secrecy: Secrecy
  /// The usual extensions of its files. If there are none, any name will do.
  var extensions: [String] = []
  /// How many bytes of an existing file it needs to see.
  var readLength: Int = OutputType.headLength
  /// Takes those bytes, and the file's size.
  let matches: @Sendable ([UInt8], Int) -> Bool

  static let headLength: Int = 1 << 20
}

extension OutputType {
  /// A text format, recognised by the start of the file.
  public init(
    _ name: String, _ secrecy: Secrecy, extensions: [String] = [],
    matches: @escaping @Sendable (String) -> Bool
  ) {
    self.init(name: name, secrecy: secrecy, extensions: extensions) { head, _ in
      matches(String(decoding: head, as: UTF8.self))
    }
  }

  /// Text that has no signature, so it replaces only an empty file.
  public static func text(_ secrecy: Secrecy) -> OutputType {
    OutputType("empty", secrecy) { _ in false }
  }

  /// A recording is also a scenario. One with steps or comments added is the user's own work.
  public static let recording: OutputType = OutputType(
    name: "a recording without steps or comments of your own", secrecy: .mayHoldSecrets,
    extensions: ["yaml"], readLength: InputFile.inputLogLimit
  ) { bytes, size in
    size == bytes.count && RecordingShape.isUntouched(String(decoding: bytes, as: UTF8.self))
  }

  /// A recording of `orrery run`, which can be made again. One of the dashboard cannot.
  public static let headlessRecording: OutputType = sealed(
    "an unchanged recording of `orrery run`", .mayHoldSecrets, isImport: false)

  /// The first lines of a file that `orrery import` wrote.
  public static let importMark: String =
    "apiVersion: orrery/v1\nkind: Scenario\n# Written by orrery import.\n"

  /// An import that was edited is the user's own work.
  public static let imported: OutputType = sealed("an unchanged import", .none, isImport: true)

  private static func sealed(_ name: String, _ secrecy: Secrecy, isImport: Bool) -> OutputType {
    OutputType(
      name: name, secrecy: secrecy, extensions: ["yaml"], readLength: InputFile.inputLogLimit
    ) { bytes, _ in
      bytes.starts(with: importMark.utf8) == isImport && Seal.isUnbroken(in: bytes)
    }
  }

  /// Whether a file starts like a recording, an answers file or an import, which may be large.
  public static func holdsInputs(_ bytes: [UInt8]) -> Bool {
    let start = String(decoding: bytes.prefix(256), as: UTF8.self)
    return start.contains("apiVersion: orrery/v1\nkind: Answers\n") || start.contains(importMark)
      || start.contains("apiVersion: orrery/v1\nkind: Scenario\n")
        && bytes.prefix(headLength).firstRange(of: "\nstart: power-on\n".utf8) != nil
  }

  public static let cast: OutputType = OutputType(
    "an Orrery asciicast", .untilCovered, extensions: ["cast", "svg"]
  ) {
    firstLine(of: $0, begins: "{\"version\": 2,", has: "\"title\": \"orrery\"")
  }

  public static let trace: OutputType = OutputType(
    "a trace", .mayHoldSecrets, extensions: ["jsonl"]
  ) {
    firstLine(of: $0, begins: "{\"cause\":", has: "\"who\":")
  }

  /// The operations that `orrery fuzz --history` writes.
  public static let history: OutputType = OutputType(
    "an operation history", .none, extensions: ["jsonl"]
  ) {
    firstLine(of: $0, begins: "{\"client\":", has: "\"seed\":")
  }

  /// A still or animated picture, of this release or an earlier one.
  public static let svg: OutputType = OutputType("an Orrery screenshot", .none) { head in
    ["", "shape-rendering=\"crispEdges\" "].contains { rendering in
      firstLine(
        of: head, begins: "<svg ",
        has: "font-family=\"monospace\" font-size=\"15\" \(rendering)xml:space=\"preserve\">")
    }
  }

  /// A bbolt database followed by its SHA-256. A live database has no checksum, and does not match.
  public static let snapshot: OutputType = OutputType(
    name: "an etcd snapshot", secrecy: .credentials
  ) {
    head, size in
    head.dropFirst(16).starts(with: [0xED, 0xDA, 0x0C, 0xED]) && size % 512 == 32
  }

  /// The extension on each cluster that Orrery writes. A comment would not survive `kubectl config`.
  public static let kubeconfigMark: String = "name: orrery/generated"

  /// A kubeconfig that Orrery wrote, unless another cluster was merged into it.
  public static let kubeconfig: OutputType = OutputType(
    name: "a kubeconfig written by Orrery", secrecy: .credentials
  ) { head, size in
    let lines: [Substring] = String(decoding: head, as: UTF8.self).split(separator: "\n")
    let marks: Int = lines.count { $0.hasSuffix(kubeconfigMark) }
    return size == head.count && marks > 0 && marks == lines.count { $0.contains("server:") }
  }

  private static func firstLine(of head: String, begins start: String, has part: String) -> Bool {
    head.hasPrefix(start) && head.prefix { $0 != "\n" }.contains(part)
  }
}
