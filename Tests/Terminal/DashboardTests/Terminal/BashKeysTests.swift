import TerminalCore
import TestSupport
import Testing

@testable import Dashboard

/// Types the same keys at the real bash and at the terminal, and compares the line and the cursor.
@Suite(.enabled(if: Tool.find("bash") != nil)) struct BashKeysTests {
  private static let setUp = [
    "mkdir -p keys/manifests keys/pki; cd keys",
    "touch manifests/etcd.yaml manifests/kube-apiserver.yaml manifests/kube-scheduler.yaml",
    "touch 'a b.txt' .hidden",
    "echo first 'two words'",
    "echo get pods --namespace=kube-system",
    "echo get nodes last-word",
  ]

  /// A key's name stands in angle brackets.
  private static let typings = [
    "cat man<tab>", "cat man<tab>e<tab>", "cat manifests/k<tab>", "cat manifests/kube-s<tab>x",
    "cat a<tab>", "cat .h<tab>", "cat none<tab>", "cat ../keys/p<tab>", "echo >man<tab>",
    "echo --file=man<tab>", "expo<tab>", "cat p -n<left><left><left><tab>",
    "<up>", "<up><up>", "<up><up><down>", "draft<up><down>", "<ctrl-p><ctrl-p><ctrl-p><ctrl-n>",
    "<ctrl-r>pods<right>", "<ctrl-r>get<ctrl-r><left>", "<ctrl-r>first<ctrl-e> more",
    "<ctrl-r>nodx<backspace><ctrl-e>", "kept<ctrl-r>get<ctrl-g>",
    "ls <alt-.>", "ls <alt-.><alt-.>", "ls <alt-.><alt-.><alt-.>",
    "one two<ctrl-a>x<ctrl-e>y", "one two<home><right><delete><end><backspace>",
    "ab<ctrl-b><ctrl-b><ctrl-f><ctrl-d>", "abc<ctrl-t>", "abc<left><left><ctrl-t>",
    "ls /etc/a-b.c<alt-b><alt-b>", "ls /etc/a-b.c<ctrl-a><alt-f><alt-f>",
    "ls /etc/a-b.c<ctrl-w>", "ls /etc/a-b.c<alt-backspace>", "ls /etc/a<ctrl-a><alt-d>",
    "one two three<alt-b><ctrl-k>", "one two three<alt-b><ctrl-u>",
    "one two three<ctrl-w><ctrl-w><ctrl-a><ctrl-y>", "one two<ctrl-l>",
    "echo a<enter>!! b<enter><up>", "echo x y<enter>echo !$<enter><up>",
    "!touch<enter><up>", "echo '!!' a!=b<enter><up>",
  ]

  private static func keys(of typing: String) -> [Key] {
    typing.matches(of: /<([a-z][a-z.-]+)>|./).flatMap { match in
      match.1.map { [Key(name: String($0))!] } ?? match.0.unicodeScalars.map(Key.char)
    }
  }

  private static func bytes(of key: Key) -> String {
    switch key {
    case .character(_, .alt), .special(_, .alt): "\u{1B}" + key.terminalText
    default: key.terminalText
    }
  }

  /// A bar stands for the cursor.
  private func linesOfBash() async throws -> [String] {
    let folder = try TemporaryFolder()
    let show = #"echo "LINE ${READLINE_LINE:0:READLINE_POINT}|${READLINE_LINE:READLINE_POINT}""#
    let start = [" cd \(folder.url.path)", #" bind -x '"\C-o": \#(show)'"#] + Self.setUp
    let showAndErase = "\u{F}\u{5}\u{15}"
    var lines: [String] = []
    for typing in Self.typings {
      let keys = Self.keys(of: typing).map(Self.bytes).joined()
      let outcome = try await Tool.run(
        try #require(Tool.find("setsid") ?? Tool.find("env")), ["bash", "--norc", "-i"],
        input: start.joined(separator: "\n") + "\n" + keys + showAndErase,
        environment: ["INPUTRC": "/dev/null", "HISTFILE": "", "TERM": "xterm"])
      lines += outcome.output.matches(of: /LINE (.*)/).map { String($0.1) }
    }
    return lines
  }

  @Test(.enabled(if: Repository.playsLongTests), arguments: ["", "ssh worker-1"])
  func theSameKeysGiveTheSameLine(login: String) async throws {
    let expected = try await linesOfBash()
    try #require(expected.count == Self.typings.count)
    let account = try LearnersAccount()
    var start = Desk.atTerminal(in: account)
    for line in [login] + Self.setUp { start.run(line) }
    try #require(start.text.contains(login.isEmpty ? "workstation:~/keys#" : "worker-1:~/keys#"))
    for (typing, line) in zip(Self.typings, expected) {
      var desk = start
      desk.send(Self.keys(of: typing))
      let input = desk.terminal.input
      #expect(input.head + "|" + input.text.dropFirst(input.cursor) == line, "\(typing)")
    }
  }
}
