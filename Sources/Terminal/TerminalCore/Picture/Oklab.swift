/// A colour in Björn Ottosson's Oklab space, where equal distances look about equally different.
struct Oklab {
  private let lightness: Double
  private let greenToRed: Double
  private let blueToYellow: Double

  init(_ color: Color) {
    let red = Double(Color.linear[color.channels.red]) / 1_000_000
    let green = Double(Color.linear[color.channels.green]) / 1_000_000
    let blue = Double(Color.linear[color.channels.blue]) / 1_000_000
    let long = Self.cubeRoot(0.4122215 * red + 0.5363325 * green + 0.0514460 * blue)
    let medium = Self.cubeRoot(0.2119035 * red + 0.6806995 * green + 0.1073970 * blue)
    let short = Self.cubeRoot(0.0883025 * red + 0.2817188 * green + 0.6299787 * blue)
    lightness = 0.2104543 * long + 0.7936178 * medium - 0.0040720 * short
    greenToRed = 1.9779985 * long - 2.4285922 * medium + 0.4505937 * short
    blueToYellow = 0.0259040 * long + 0.7827718 * medium - 0.8086758 * short
  }

  func difference(from other: Oklab) -> Int {
    let x = lightness - other.lightness
    let y = greenToRed - other.greenToRed
    let z = blueToYellow - other.blueToYellow
    return Int(1000 * (x * x + y * y + z * z).squareRoot())
  }

  /// Newton's method, starting from the fourth root.
  private static func cubeRoot(_ x: Double) -> Double {
    guard x > 0 else { return 0 }
    var root = x.squareRoot().squareRoot()
    for _ in 0..<5 { root = (2 * root + x / (root * root)) / 3 }
    return root
  }
}

extension Color {
  /// How different two colours look: about 20 is just noticeable, and black from white is 1000.
  public func difference(from other: Color) -> Int { Oklab(self).difference(from: Oklab(other)) }
}
