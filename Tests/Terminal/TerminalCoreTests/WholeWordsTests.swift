import TerminalCore
import Testing
import Widgets

struct WholeWordsTests {
  @Test(arguments: [
    ("creates a pod: wants 6", 22, "creates a pod: wants 6"),
    ("creates a pod: wants 6", 19, "creates a pod …"),
    ("marks worker-2 NotReady", 14, "marks …"),
    ("deletes web-d7b8cd548-rrk6s now", 25, "deletes web-d7b8cd548-…"),
    ("unschedulable", 5, "unsc…"),
    ("two words", 1, "t"),
    ("two words", 0, ""),
  ])
  func textLosesItsLastWords(text: String, columns: Int, expected: String) {
    let words = WholeWords(columns: columns, ellipsis: "…")
    #expect(words.text(text) == expected)
    let halves = [Span(String(text.prefix(4))), Span(String(text.dropFirst(4)))]
    #expect(words.spans(halves).map(\.text).joined() == expected)
  }

  @Test(arguments: [
    ("web-d7b8cd548-rrk6s", 16, "web-…rrk6s"),
    ("kube-controller-manager-master-1", 26, "kube-controller-…master-1"),
    ("web-d7b8cd548", 10, "web-…cd548"),
    ("worker-1", 8, "worker-1"),
  ])
  func aNameLosesItsMiddle(name: String, columns: Int, expected: String) {
    #expect(WholeWords(columns: columns, ellipsis: "…").name(name) == expected)
  }
}
