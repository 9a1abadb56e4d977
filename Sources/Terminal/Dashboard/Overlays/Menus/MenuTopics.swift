import SessionInterface

/// What each menu lists.
extension Menu {
  static func open(_ topic: Topic, in context: LayerContext) -> [LayerAction] {
    guard !context.status.opening.isBooting || topic == .palette || topic == .themes else {
      return [.sayBooting]
    }
    var menu = make(topic, in: context)
    guard menu.items.contains(where: { $0.act != nil }) else {
      return switch topic {
      case .broken: [.say(FaultActions(context: context).nothingBroken)]
      case .marks: [.say("no bookmarks yet; press m to add one")]
      default: [.say("no actions are available for this item", .warn)]
      }
    }
    if topic == .themes {
      menu.before = context.themeName
      menu.select(menu.shown.firstIndex { $0.title == context.themeName } ?? 0)
    }
    return [.open(menu)]
  }

  private static func make(_ topic: Topic, in context: LayerContext) -> Menu {
    let faults = FaultMenu(context: context)
    return switch topic {
    case .faults(.host(let name)):
      Menu(
        topic, title: "Faults for " + name, items: faults.firstItems(ofHost: name),
        folded: faults.moreItems(ofHost: name))
    case .moreFaults(let name):
      Menu(topic, title: "More faults for " + name, items: faults.moreItems(ofHost: name))
    case .faults(.object(let object)):
      Menu(
        topic, title: "Actions for \(object.kind.singular) \(object.key.name)",
        items: faults.items(.object(object)))
    case .faults(let subject):
      Menu(topic, title: "Faults for \(subject.title(in: context))", items: faults.items(subject))
    case .linkTo(let host):
      Menu(
        topic, title: "The link from \(host) to", items: faults.linkItems(from: host),
        isSearched: true)
    case .palette:
      Menu(
        topic, title: "What do you want to do?", items: Palette(context: context).items,
        isSearched: true)
    case .broken:
      Menu(topic, title: "Active faults", items: ActiveFaultsMenu(context: context).items)
    case .branches: Menu(topic, title: "Branches", items: BranchMenu(context: context).items)
    case .nodes:
      Menu(topic, title: "Add or remove a node", items: NodeMenu(context: context).items)
    case .roles: Menu(topic, title: "Take a component's place", items: RoleMode.menuItems)
    case .restart: Menu(topic, title: "Restart what?", items: FaultActions.restartItems)
    case .views: Menu(topic, title: "Views", items: MenuItem.views)
    case .lessons:
      Menu(topic, title: "Lessons", items: LessonMode.menuItems(in: context), isSearched: true)
    case .marks: Menu(topic, title: "Bookmarks", items: BookmarkMenu(context: context).items)
    case .themes:
      Menu(
        topic, title: "Themes", items: context.themeNames.map { MenuItem(nil, $0, .theme($0)) },
        isSearched: true)
    }
  }

  /// Keeps the list of active faults up to date while time passes.
  mutating func refresh(in context: LayerContext) {
    if topic == .broken { update(ActiveFaultsMenu(context: context).items) }
  }
}
