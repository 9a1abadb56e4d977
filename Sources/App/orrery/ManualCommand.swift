import ArgumentParser
import Lessons
import ManualFiles

/// `orrery manual [TOPIC]`: the pages of `Sources/Manual`.
struct ManualCommand: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "manual", abstract: "Show a page of the manual, or list the topics.")

  private static let topics: [String] =
    (0..<orrery_page_count()).map { String(cString: orrery_page_topic($0)) } + ["glossary"]

  /// Each group, by the topic that it starts with.
  private static let groups: [String: String] = [
    "install": "Start", "lessons": "Teach", "drills": "Practise", "import": "Rehearse",
    "model": "Reference",
  ]

  /// Former topics, and the pages that now cover them.
  private static let aliases: KeyValuePairs<String, String> = [
    "history": "views", "resources": "model", "scaling": "workloads",
  ]

  @Argument(help: "A topic, or a word of its title.", completion: .list(topics)) var topic: String?

  func run() {
    let written = (0..<orrery_page_count()).map { String(cString: orrery_page_text($0)) }
    let pages = (written + [Glossary.page]).map(ManualPage.init)
    guard let word: String = topic?.lowercased() else {
      // Scripts read the topic from the first column.
      let rows = zip(Self.topics, pages).map { [$0, Self.groups[$0] ?? "", $1.title] }
      return print(ManualPage.table(rows))
    }
    let alias = Self.aliases.first { $0.key.hasPrefix(word) }?.value
    guard
      let index: Int = Self.topics.firstIndex(where: { $0.hasPrefix(word) })
        ?? alias.flatMap(Self.topics.firstIndex)
        ?? pages.firstIndex(where: { $0.title.lowercased().contains(word) })
    else {
      Failure.badInput(
        "no topic \"\(word)\"; expected one of " + Self.topics.joined(separator: ", "))
    }
    print(pages[index].text)
  }
}
