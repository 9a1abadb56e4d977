import Engine
import Inspection
import Screens
import SessionInterface
import TerminalCore
import Widgets

/// The command palette (Ctrl-K): a searchable list of all actions.
struct Palette: ContextReader {
  let context: LayerContext

  private var faults: FaultMenu { FaultMenu(context: context) }

  var items: [MenuItem] {
    var items: [MenuItem] = []
    let glyphs = Glyphs.ascii
    for entry in context.keys.entries where entry.contexts.contains(.main) && entry.isAction {
      let label = entry.keys.first.map { $0.label(glyphs) } ?? ""
      var item = MenuItem(
        nil, entry.title,
        label.isEmpty ? entry.group.rawValue : "\(entry.group.rawValue), key \(label)",
        .intent(entry.intent))
      item.synonyms = ActionSynonyms.of(entry.id)
      items.append(item)
    }
    if let subject = faults.subject, !status.opening.isBooting {
      items += faultsByName(of: subject)
      if case .host = subject {
        for item in faults.items(subject) {
          if case .menu(.faults(let part))? = item.act { items += faultsByName(of: part) }
        }
      }
      if case .host(let name) = subject {
        // Limit the links in a large cluster, because each link adds six faults.
        items += faults.linkItems(from: name).prefix(20).flatMap { item -> [MenuItem] in
          guard case .menu(.faults(let link))? = item.act else { return [] }
          return faultsByName(of: link)
        }
      }
    }
    items += CommandWord.all.map {
      var item = MenuItem(
        nil, ":\($0.name)", $0.summary, .prompt($0.name + ($0.needsMore ? " " : "")))
      if $0.name == "export" { item.synonyms = ActionSynonyms.of($0.name) }
      return item
    }
    items += CommandVocabulary.kubectlVerbs.map {
      MenuItem(nil, "kubectl \($0)", "on the command line", .prompt($0 + " "))
    }
    items += NodeMenu(context: context).items.map { MenuItem(nil, $0.title, $0.detail, $0.act) }
    items += etcdItems + (status.opening.isBooting ? [] : experiments)
    items += timeline.world.registry.storedKinds.filter {
      !CommandVocabulary.kubectlVerbs.contains($0.plural)
    }.map {
      MenuItem(nil, "List \($0.plural)", "live list", .intent(.submit($0.plural)))
    }
    items += context.themeNames.map { MenuItem(nil, "Theme: \($0)", "", .theme($0)) }
    return items
  }

  /// The faults that a course asks for, in its words.
  private var experiments: [MenuItem] {
    var items = [MenuItem(nil, "Show the etcd leader and its followers", "", .intent(.view(.etcd)))]
    func partition(_ name: String, _ title: String) -> MenuItem {
      MenuItem(nil, "Partition the network: split off " + title, .fault(Fault(.host(name), .cut)))
    }
    if let leader = timeline.world.leaders(of: "etcd").first {
      items += [
        MenuItem(
          nil, "Cut the power of the etcd leader, " + leader,
          .fault(Fault(.host(leader), .powerOff))),
        partition(leader, "the etcd leader, " + leader),
      ]
    }
    let worker = observation.nodes.first { $0.isWorker && $0.isPowered }?.name
    return items + (worker.map { [partition($0, $0)] } ?? [])
  }

  /// etcd's maintenance tasks. They go on the command line, to be read and edited before they run.
  private var etcdItems: [MenuItem] {
    let tasks: [(title: String, line: String)] = [
      ("Save a snapshot (backup)", "etcdctl snapshot save backup.db"),
      (
        "Restore from a snapshot",
        "etcdutl snapshot restore backup.db --bump-revision 1000000000 --mark-compacted"
      ),
      ("Restart the components after a restore", "restart all"),
      ("Compact the history (compaction)", "etcdctl compaction \(observation.revision)"),
      ("Defragment the database", "etcdctl defrag --cluster"),
      ("List etcd's keys", "etcdctl get /registry --prefix --keys-only"),
      ("Show the members", "etcdctl member list -w table"),
      ("Show endpoint status", "etcdctl endpoint status --cluster -w table"),
      ("Disarm alarms", "etcdctl alarm disarm"),
    ]
    return tasks.map { MenuItem(nil, $0.title, "etcd", .prompt($0.line)) }
  }

  /// The subject's fault menu items, with titles that include the subject's name.
  private func faultsByName(of subject: FaultSubject) -> [MenuItem] {
    let title = subject.title(in: context)
    var heading = ""
    var items: [MenuItem] = []
    for var item in faults.items(subject) {
      switch item.act {
      case nil: heading = item.title
      case .menu: continue
      default:
        let isOfIt = heading.isEmpty || title.hasSuffix(heading) || heading == "Power"
        item.title = "\(title): \(isOfIt ? "" : heading.lowercased() + ": ")\(item.title)"
        item.key = nil
        items.append(item)
      }
    }
    return items
  }

}

extension KeyMapEntry {
  /// Whether the palette lists this entry. Navigation keys are left out.
  fileprivate var isAction: Bool {
    switch intent {
    case .move, .scroll, .confirm, .back, .palette: false
    default: true
    }
  }
}
