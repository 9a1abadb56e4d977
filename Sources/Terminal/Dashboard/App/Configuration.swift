import KubeAPI
import Manifests
import Screens
import SessionInterface
import TerminalCore

/// The contents of `config.yaml`: options that are also flags, and the user's key bindings.
///
/// ```yaml
/// theme: nord
/// color: 256          # 24bit, 256, 16, 8 or none
/// ascii: false
/// speed: 10
/// paused: true
/// mouse: true
/// big: false
/// motion: true
/// fps: 30             # 4 suits a slow link
/// keys:
///   fault-menu: [F, f2]
///   palette: ctrl-p
/// ```
public struct Configuration: Sendable {
  public var theme: String?
  public var color: ColorDepth?
  public var ascii: Bool?
  public var speed: Speed?
  public var paused: Bool?
  public var mouse: Bool?
  public var big: Bool?
  public var motion: Bool?
  /// The maximum number of frames per second.
  public var fps: Int?
  package var overview: OverviewLayout?
  public var keys = KeyTable()

  public init() {}

  /// Parses a colour depth as written in a flag or in the file. Returns nil for an unknown name.
  public static func depth(_ name: String) -> ColorDepth? {
    switch name {
    case "24bit": .trueColor
    case "256": .indexed256
    case "16": .ansi16
    case "8": .ansi8
    case "none": .mono
    default: nil
    }
  }

  /// Parses the file. Errors include the file name, line and column.
  ///
  /// - Parameter themes: the names of the available themes.
  public static func read(
    _ bytes: [UInt8], file: String, themes: [String]
  ) throws(ManifestProblem) -> Configuration {
    guard let tree = try YAMLTree.documents(bytes, file: file).first else { return Configuration() }
    return try ConfigurationParser(file: file, themes: themes).configuration(tree)
  }
}

/// Parses one configuration file.
private struct ConfigurationParser {
  let file: String
  let themes: [String]

  private static let options = [
    "theme", "color", "ascii", "speed", "paused", "mouse", "big", "motion", "fps", "overview",
    "keys",
  ].joined(separator: ", ")

  func configuration(_ tree: YAMLTree) throws(ManifestProblem) -> Configuration {
    guard case .object = tree.json else {
      throw problem(tree.place, "expected options: \(Self.options)")
    }
    var result = Configuration()
    for option in tree.fields { try read(option, into: &result) }
    return result
  }

  private func read(
    _ option: YAMLTree.Field, into result: inout Configuration
  ) throws(ManifestProblem) {
    let tree = option.tree
    switch option.key {
    case "apiVersion":
      guard try text(tree) == "orrery/v1" else { throw problem(tree.place, "expected orrery/v1") }
    case "theme": result.theme = try theme(tree)
    case "color":
      guard let depth = Configuration.depth(try text(tree)) else {
        throw problem(tree.place, "expected 24bit, 256, 16, 8 or none")
      }
      result.color = depth
    case "speed":
      guard let speed = Speed(try text(tree)) else {
        throw problem(tree.place, "expected a speed: 1/1000 to 1000, or max")
      }
      result.speed = speed
    case "ascii": result.ascii = try flag(tree)
    case "paused": result.paused = try flag(tree)
    case "mouse": result.mouse = try flag(tree)
    case "big": result.big = try flag(tree)
    case "motion": result.motion = try flag(tree)
    case "fps":
      guard case .integer(let number) = tree.json, (1...60).contains(number) else {
        throw problem(tree.place, "expected a number from 1 to 60")
      }
      result.fps = Int(number)
    case "overview":
      guard let layout = OverviewLayout(rawValue: try text(tree)) else {
        throw problem(tree.place, "expected picture, application or tables")
      }
      result.overview = layout
    case "keys": try bind(tree, in: &result.keys)
    default:
      throw problem(
        option.place, "unknown option \"\(option.key)\"; expected \(Self.options)")
    }
  }

  private func theme(_ tree: YAMLTree) throws(ManifestProblem) -> String {
    let name = try text(tree)
    guard themes.contains(name) else {
      throw problem(
        tree.place, "no theme \"\(name)\"; there are \(themes.joined(separator: ", "))")
    }
    return name
  }

  /// Binds each action under `keys` to its key or list of keys.
  private func bind(_ tree: YAMLTree, in table: inout KeyTable) throws(ManifestProblem) {
    guard case .object = tree.json else {
      throw problem(tree.place, "expected actions with their keys, as palette: ctrl-p")
    }
    for action in tree.fields {
      let names = action.tree.items.isEmpty ? [action.tree] : action.tree.items
      var keys: [Key] = []
      for name in names { keys.append(try key(name)) }
      if let wrong = table.bind(action.key, to: keys) { throw problem(action.place, wrong) }
    }
  }

  private func key(_ tree: YAMLTree) throws(ManifestProblem) -> Key {
    let name = try text(tree)
    guard let key = Key(name: name) else {
      throw problem(
        tree.place, "no key \"\(name)\"; keys are named a, ctrl-k, alt-x, f5, space, enter")
    }
    return key
  }

  // MARK: Values

  private func problem(_ place: YAMLTree.Place, _ message: String) -> ManifestProblem {
    ManifestProblem(SourceLocation(file: file, place), message)
  }

  private func flag(_ tree: YAMLTree) throws(ManifestProblem) -> Bool {
    guard case .bool(let value) = tree.json else {
      throw problem(tree.place, "expected true or false")
    }
    return value
  }

  private func text(_ tree: YAMLTree) throws(ManifestProblem) -> String {
    switch tree.json {
    case .string(let text): return text
    // YAML reads the keys n and y as booleans.
    case .integer, .number, .bool: return tree.spelling ?? tree.json.text()
    default: throw problem(tree.place, "expected a word")
    }
  }
}
