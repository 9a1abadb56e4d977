import Basics
import KubeAPI

/// Pads `text` with trailing spaces to a width.
package func padded(_ text: String, _ columns: Int) -> String {
  text + String(repeating: " ", count: max(columns - text.count, 0))
}

/// Formats millicores as cores, such as `1.2` for 1250.
package func coresText(_ milli: Int64) -> String {
  milli % 1000 == 0 ? String(milli / 1000) : "\(milli / 1000).\(milli % 1000 / 100)"
}

/// Bytes as `512Mi`, `1.5Gi`.
package func bytesText(_ bytes: Int64) -> String {
  let units = ["", "Ki", "Mi", "Gi", "Ti"]
  var unit = 0
  var tenths = max(bytes, 0) * 10
  while tenths >= 10240, unit + 1 < units.count {
    tenths /= 1024
    unit += 1
  }
  return tenths % 10 == 0 || tenths >= 1000
    ? "\(tenths / 10)\(units[unit])" : "\(tenths / 10).\(tenths % 10)\(units[unit])"
}
