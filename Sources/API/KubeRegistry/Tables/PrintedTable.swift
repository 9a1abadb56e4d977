import Basics
import KubeAPI

/// The table that an API server returns to kubectl. Its columns and text follow
/// `pkg/printers/internalversion`.
public struct PrintedTable: Sendable {
  public struct Column: Sendable, Equatable {
    public let name: String
    /// Shown with `-o wide` only.
    public let isWide: Bool

    init(name: String, isWide: Bool = false) {
      self.name = name
      self.isWide = isWide
    }
  }

  public let kind: ResourceKind
  public let columns: [Column]
  public private(set) var rows: [[String]] = []

  /// The table of `objects`, all of one kind, as seen at `now`.
  public init(_ kind: ResourceKind, _ objects: [APIObject], now: Timestamp) {
    self.kind = kind
    columns = Self.columns(of: kind)
    if let stored: ResourceKind = kind.storedVersion {
      rows = stored.strategy.rows(objects.map { $0.inVersion(stored) }, of: stored, now: now)
    } else {
      rows = kind.strategy.rows(objects, of: kind, now: now)
    }
  }

  public static func columns(of kind: ResourceKind) -> [Column] {
    ColumnTemplate.entries(of: kind.storedVersion ?? kind).map { entry in
      let isWide: Bool = entry[0].hasSuffix("*")
      return Column(name: String(entry[0].dropLast(isWide ? 1 : 0)), isWide: isWide)
    }
  }
}
