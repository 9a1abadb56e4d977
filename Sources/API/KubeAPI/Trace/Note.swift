import Basics

/// A trace record: what a component decided or noticed, and about which object.
///
/// It holds a reason code and values; the files in `Text` render it on demand. Everything but the
/// revision is boxed, so that repeated heartbeats share their storage.
public struct Note: Sendable {
  public enum Kind: UInt8, Sendable {
    /// A decision with its inputs: "it wants 3 and counts 2".
    case decision
    /// Something the component noticed: a condition, a missed heartbeat.
    case observation
    /// A change of leader, role or membership.
    case leadership
    /// A container, sandbox or process started, stopped or failed.
    case lifecycle
    /// A failure, a refusal, a retry.
    case failure
    /// A write that an API server carried out.
    case write
    /// A fault or another input from outside the world.
    case input
  }

  @usableFromInline struct Content: Sendable {
    @usableFromInline var kind: Kind
    @usableFromInline var subresource: APIRequest.Subresource?
    @usableFromInline var isHeartbeat = false
    @usableFromInline var subject: ObjectReference?
    @usableFromInline var basis: Basis?
    @usableFromInline var circumstances: Shared<Circumstances>?
    @usableFromInline var reason: Reason
  }

  /// For a write, the revision that it created. It links later watch events to this write.
  public var revision: Int64 = 0
  @Shared @usableFromInline var content: Content

  private init(
    _ kind: Kind, _ subject: ObjectReference?, _ reason: Reason,
    subresource: APIRequest.Subresource?, basis: Basis? = nil
  ) {
    _content = Shared(
      wrappedValue: Content(
        kind: kind, subresource: subresource, subject: subject, basis: basis, reason: reason))
  }

  public init(_ kind: Kind, _ subject: ObjectReference?, _ reason: Reason, basis: Basis? = nil) {
    self.init(kind, subject, reason, subresource: nil, basis: basis)
  }

  /// A write that an API server carried out for `user`.
  public init(
    wrote subject: ObjectReference, change: Write, revision: Int64,
    subresource: APIRequest.Subresource?, user: String
  ) {
    self.init(.write, subject, .write(change, user: user), subresource: subresource)
    self.revision = revision
  }

  @inlinable public var kind: Kind { content.kind }
  @inlinable public var reason: Reason { content.reason }
  /// For a write, the part of the object that it was about.
  @inlinable public var subresource: APIRequest.Subresource? { content.subresource }
  @inlinable public var subject: ObjectReference? { content.subject }
  /// Whether the write is only a node heartbeat, with no other change.
  @inlinable public var isHeartbeat: Bool {
    get { content.isHeartbeat }
    set { if newValue != content.isHeartbeat { content.isHeartbeat = newValue } }
  }
  /// The explanation of a decision, if the component gave one.
  @inlinable public var basis: Basis? {
    get { content.basis }
    set { content.basis = newValue }
  }

  public var circumstances: Circumstances? {
    get { content.circumstances?.wrappedValue }
    set { content.circumstances = newValue.map(Shared.init) }
  }

  /// Whether both share storage, which proves that they differ at most in revision.
  public func isIdentical(to other: Note) -> Bool { $content.isIdentical(to: other.$content) }

  /// Reuses the storage of `other` if the notes differ at most in revision.
  public mutating func share(with other: Note) {
    let (mine, theirs) = (content, other.content)
    guard mine.kind == theirs.kind, mine.reason == theirs.reason, mine.subject == theirs.subject,
      mine.subresource == theirs.subresource, mine.isHeartbeat == theirs.isHeartbeat,
      mine.basis == nil, theirs.basis == nil, mine.circumstances == nil, theirs.circumstances == nil
    else { return }
    $content = other.$content
  }
}
