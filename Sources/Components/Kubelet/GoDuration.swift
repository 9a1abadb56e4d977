import Basics

/// Go's `time.Duration` as text.
package enum GoDuration {
  /// `1.5s`, `850ms`, `3m0s`.
  package static func text(_ span: Span) -> String {
    var micros = span.microseconds
    if micros == 0 { return "0s" }
    let sign = micros < 0 ? "-" : ""
    micros = abs(micros)
    if micros < 1000 { return sign + "\(micros)µs" }
    if micros < 1_000_000 { return sign + decimal(micros, 1000) + "ms" }
    let hours = micros / 3_600_000_000
    let minutes = micros / 60_000_000 % 60
    let seconds = decimal(micros % 60_000_000, 1_000_000) + "s"
    if hours > 0 { return sign + "\(hours)h\(minutes)m\(seconds)" }
    return sign + (minutes > 0 ? "\(minutes)m" : "") + seconds
  }

  private static func decimal(_ value: Int64, _ unit: Int64) -> String {
    var digits = String(value % unit + unit).dropFirst()
    while digits.last == "0" { digits.removeLast() }
    return String(value / unit) + (digits.isEmpty ? "" : "." + digits)
  }
}
