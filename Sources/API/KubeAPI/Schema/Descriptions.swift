import Basics
import CKubeData

// What `kubectl explain` says. `CKubeData/README.md` has the format of the data.
extension Schema {
  /// Keyed by `Type` and by `Type.field`.
  package static let descriptions: LookupTable<String, String> = {
    var table = LookupTable<String, String>()
    var types: [Substring] = []
    for line in String(cString: kube_data_descriptions()).split(separator: "\n") {
      if line.first == " " {
        let parts = line.dropFirst(2).split(separator: " ", maxSplits: 1)
        for type in types { table["\(type).\(parts[0])"] = String(parts[1]) }
      } else {
        let parts = line.split(separator: ":", maxSplits: 1)
        types = parts[0].split(separator: " ")
        for type in types where parts.count > 1 {
          table[String(type)] = String(parts[1].dropFirst())
        }
      }
    }
    return table
  }()

  /// The description of a field of a built-in struct, if there is one.
  package static func description(of field: String, in type: String) -> String? {
    if let own = descriptions["\(type).\(field)"] { return own }
    if type == "EphemeralContainer" { return descriptions["Container.\(field)"] }
    return named(type).field("metadata") == nil ? nil : descriptions["*.\(field)"]
  }
}
