import Branching
import ContainerModel

/// How far a download has got.
package struct DownloadProgress: Sendable, Equatable {
  package let url: String
  package let byteCount: Int
  /// In real time.
  package let seconds: Int
}
