import Dashboard

/// Makes a sentence of a notice, for plain text. On the screen, a notice has no capital or full stop.
enum PlainSentence {
  /// Programs, and the words with which their errors begin.
  private static let fixedWords: Set<Substring> = [
    "etcd", "etcdctl", "etcdutl", "kubeadm", "kubectl", "kubelet", "ssh", "error", "expected",
  ]
  private static let endings: String = ".?)"

  static func of(_ notice: String) -> String {
    guard let first = notice.first, let last = notice.last else { return notice }
    let head = opensWithName(notice) ? String(first) : first.uppercased()
    return head + notice.dropFirst() + (endings.contains(last) ? "" : ".")
  }

  /// Such as `kubectl`, `worker-2` or a path.
  private static func opensWithName(_ notice: String) -> Bool {
    let opening = notice.prefix { $0 != " " }
    let isCompound = opening.dropLast().contains(where: "-/.".contains)
    return isCompound || fixedWords.contains(opening.prefix(while: \.isLetter))
  }
}
