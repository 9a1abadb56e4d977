/// The requested size of one part of a split area, in cells.
public enum Extent: Hashable, Sendable {
  /// A fixed number of cells, if that many remain.
  case fixed(Int)
  /// A minimum number of cells, plus a share (weight 1) of the remaining space.
  case min(Int)
  /// A weighted share of the remaining space.
  case ratio(Int)

  var floor: Int {
    switch self {
    case .fixed(let n), .min(let n): max(n, 0)
    case .ratio: 0
    }
  }

  var weight: Int {
    switch self {
    case .fixed: 0
    case .min: 1
    case .ratio(let w): max(w, 0)
    }
  }
}

/// Divides `total` cells among `extents`. The sum never exceeds `total`.
///
/// Minimum sizes are allocated first, in order, so the first parts survive in a tiny area.
public func shares(of total: Int, among extents: [Extent], spacing: Int = 0) -> [Int] {
  var left = max(total - spacing * max(extents.count - 1, 0), 0)
  var sizes = extents.map { extent in
    let size = Swift.min(extent.floor, left)
    left -= size
    return size
  }
  var weights = extents.reduce(0) { $0 + $1.weight }
  guard weights > 0 else { return sizes }
  for (index, extent) in extents.enumerated() where extent.weight > 0 {
    let share = left * extent.weight / weights
    sizes[index] += share
    left -= share
    weights -= extent.weight
  }
  return sizes
}

extension Rect {
  /// Splits the rectangle from top to bottom, into one part per extent.
  public func rows(_ extents: [Extent], spacing: Int = 0) -> [Rect] {
    var top = y
    return shares(of: height, among: extents, spacing: spacing).map { size in
      let part = Rect(x: x, y: top, width: width, height: Swift.min(size, bottom - top))
      top = Swift.min(top + size + spacing, bottom)
      return part
    }
  }
}
