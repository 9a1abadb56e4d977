import Branching
import ContainerModel

/// How far a download has got.
package struct DownloadProgress: Sendable, Equatable {
  package let url: String
  package let byteCount: Int
  /// In real time.
  package let seconds: Int
}

// Virtual time stands still during a download, so that a slow network runs into no virtual timeout.
extension ClusterSession {
  package var isDownloading: Bool { user?.downloader.transfers.running != nil }

  package var download: DownloadProgress? {
    guard let running = user?.downloader.transfers.running else { return nil }
    return DownloadProgress(
      url: running.url, byteCount: running.byteCount, seconds: Int(downloadTime / 1_000_000))
  }

  /// Called at the start of a frame. Hands a finished download to its command.
  ///
  /// - Parameter elapsed: the real microseconds since the last frame.
  mutating func followDownloads(after elapsed: UInt64) {
    guard user?.downloader.transfers.isEmpty == false else { return downloadTime = 0 }
    updateTransfers()
    downloadTime = isDownloading ? downloadTime + elapsed : 0
    if !isDownloading { pump() }
  }

  /// Call it after Ctrl-C has reached its command. A background job's download fails too, since it
  /// holds up the clock.
  mutating func interruptDownloads() {
    guard isDownloading else { return }
    user?.downloader.transfers.cancel()
    updateTransfers()
  }

  private func updateTransfers() {
    let wanted = timeline.isInPast ? [] : timeline.workstationFiles.requests
    user?.downloader.transfers.update(wanted: wanted)
  }
}
