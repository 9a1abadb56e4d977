import Basics
import Testing

struct UserTextTests {
  @Test(arguments: [
    ("1.5s", 1_500_000), (".5m", 30_000_000), ("1.s", 1_000_000), ("+1h0.5m", 3_630_000_000),
    ("2000ns", 2), ("1ns", 1), ("3\u{3BC}s", 3), ("-0", 0), ("-2ms", -2000),
    ("0.250000000s", 250_000), ("172800000000us", 172_800_000_000),
  ])
  func goDurationsAreRead(text: String, microseconds: Int) {
    #expect(Span(goDuration: text) == .microseconds(microseconds))
  }

  @Test(arguments: ["", "-", "5", "s", ".s", "1d", "1 s", "1e3s", "1s2", "2562048h"])
  func otherTextIsNot(text: String) { #expect(Span(goDuration: text) == nil) }

  @Test(arguments: ["8760h1us", "100000h", "99999999999999999999999999999999999999999h"])
  func aRefusalNamesTheLimit(text: String) {
    let problem = #expect(throws: DurationProblem.self) { try Span(input: text) }
    #expect(problem?.message.contains("8760h") == true)
  }

  @Test func controlCharactersBecomeVisible() {
    #expect("\u{1B}[1m\r\n\t\u{7}\u{7F}\u{9B}é".escapingControls == "^[[1m\\r\n\t^G^?\\u009bé")
  }
}
