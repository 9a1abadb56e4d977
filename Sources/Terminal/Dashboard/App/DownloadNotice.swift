import Screens
import SessionInterface

extension DownloadProgress {
  /// The URL comes last, because a narrow screen cuts the line.
  package var text: String {
    "downloading, \(bytesText(Int64(byteCount)))B in \(seconds)s; Ctrl-C stops: \(url)"
  }
}

extension AppState {
  /// Shows how far a download has got, and clears that line when it ends. Called once a frame.
  mutating func showDownload() {
    let shown = downloadNotice
    downloadNotice = status.commands.download?.text
    guard downloadNotice != shown else { return }
    if let downloadNotice {
      say(downloadNotice)
    } else if let shown, notice?.text == keys.naming(shown) {
      notice = nil
    }
    refreshOverlays(isForced: true)
  }
}
