import Basics

/// What the real program makes of a value that the engine cannot take as it stands.
package enum RealFlagValue: Sendable, Equatable {
  case refused
  /// It stands for the default, as a zero often does.
  case usual
  /// It is another spelling of this one.
  case same(as: String)
  /// The program starts, and the engine goes on with the default.
  case unsimulated

  /// The flags whose zero means their default.
  private static let unsetByZero: Set<String> = [
    "corrupt-check-time", "experimental-corrupt-check-time", "quota-backend-bytes",
    "snapshot-catchup-entries", "snapshot-count",
  ]

  /// The same for the fields of the kubelet's configuration file, by their flags.
  private static let unsetByZeroInFile: Set<String> = [
    "event-burst", "kube-api-burst", "max-pods", "node-lease-duration-seconds",
    "node-status-report-frequency", "node-status-update-frequency",
  ]

  /// The flags that are refused if they are negative, or not above zero.
  private static let neverNegative: Set<String> = [
    "event-burst", "event-qps", "max-pods", "request-timeout",
  ]
  private static let alwaysPositive: Set<String> = [
    "election-timeout", "heartbeat-interval", "max-container-restart-period",
    "node-lease-duration-seconds",
  ]

  /// - Parameters:
  ///   - isInFile: whether the value comes from the kubelet's configuration file.
  ///   - isElecting: whether the program holds an election, and so checks its timing.
  package init(_ flag: ClusterSpec.ComponentFlag, isInFile: Bool = false, isElecting: Bool = true) {
    assert(flag.problem != nil, "the engine takes a valid value as it is")
    let type = flag.type
    if type == .truth {
      self = Self.truth(flag.value).map { .same(as: String($0)) } ?? .refused
      return
    }
    guard let number = type.number(in: flag.value) else {
      self = isInFile && flag.value == "null" ? .usual : .refused
      return
    }
    let name = flag.name
    let isOfKubelet = flag.component == "kubelet"
    let isUnset =
      Self.unsetByZero.contains(name) || isInFile && Self.unsetByZeroInFile.contains(name)
    let mustBePositive =
      Self.alwaysPositive.contains(name) || isElecting && name.hasPrefix("leader-elect-")
    let mayBeNegative =
      !Self.neverNegative.contains(name) && !(name.hasPrefix("kube-api-") && isOfKubelet)
    if number == 0, isUnset {
      self = .usual
    } else if number <= 0 && mustBePositive || number < 0 && !mayBeNegative {
      self = .refused
    } else if type == .fraction, (1...Self.fastestRate).contains(number) {
      self = .same(as: String(Int(number.rounded())))
    } else {
      self = .unsimulated
    }
  }

  private static let fastestRate: Double = 1_000_000

  /// As Go's `strconv.ParseBool` reads it.
  package static func truth(_ text: String) -> Bool? {
    if ["1", "t", "T", "true", "TRUE", "True"].contains(text) { return true }
    return ["0", "f", "F", "false", "FALSE", "False"].contains(text) ? false : nil
  }
}

extension ClusterSpec.ComponentFlag {
  /// The type that the real program gives a flag.
  enum RealType {
    case duration, int32, int64, uint64, fraction, truth, text

    /// Nil if the program cannot parse the text as a number of this type.
    fileprivate func number(in text: String) -> Double? {
      switch self {
      case .duration: text == "0" ? 0 : Span(goDuration: text).map { Double($0.microseconds) }
      case .int32: Int32(text).map { Double($0) }
      case .int64: Int64(text).map { Double($0) }
      case .uint64: UInt64(text).map { Double($0) }
      case .fraction: Double(text).flatMap { $0.isFinite ? $0 : nil }
      case .truth, .text: nil
      }
    }
  }
}
