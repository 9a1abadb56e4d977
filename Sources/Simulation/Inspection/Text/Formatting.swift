import Basics

/// Virtual time since power-on as `0:01:23.4`.
package func clockText(_ tick: Tick) -> String { tick.clock }

/// The same to the millisecond, for records.
package func preciseClockText(_ tick: Tick) -> String {
  let milliseconds = tick.microseconds / 1000
  let rest = String(1000 + milliseconds % 1000).dropFirst()
  let seconds = milliseconds / 1000
  let minutes = twoDigits(seconds / 60 % 60)
  return "\(seconds / 3600):\(minutes):\(twoDigits(seconds % 60)).\(rest)"
}

private func twoDigits(_ value: UInt64) -> String { value < 10 ? "0\(value)" : String(value) }

/// A lease ID as etcdctl prints it.
package func leaseText(_ id: Int64) -> String {
  let digits: String = String(UInt64(bitPattern: id), radix: 16)
  return String(repeating: "0", count: 16 - digits.count) + digits
}
