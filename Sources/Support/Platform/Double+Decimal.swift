extension Double {
  /// The number with `places` digits after the point, and no exponent.
  public func decimal(places: Int) -> String {
    // The largest Double has 309 digits before the point.
    var buffer: [CChar] = [CChar](repeating: 0, count: 320 + places)
    let count: Int32 = withVaList([Int32(places), self]) {
      vsnprintf(&buffer, buffer.count, "%.*f", $0)
    }
    // The dashboard sets the user's locale, whose separator may be a comma.
    return String(
      decoding: buffer.prefix(Int(count)).map { UInt8(truncatingIfNeeded: $0) }, as: UTF8.self
    )
    .replacing(",", with: ".")
  }
}
