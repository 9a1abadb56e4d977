import Engine
import SessionInterface
import TerminalCore
import Widgets

/// A menu's keys. It takes every one, as a choice or as text to search for.
extension Menu {
  func keys(in context: LayerContext) -> [LayerKey<Self>] {
    let page = 10
    func letter(_ scalar: Unicode.Scalar) -> [Key] { search == nil ? [.char(scalar)] : [] }
    func moving(_ keys: [Key], _ title: String, _ move: @escaping (inout Menu) -> Void) -> LayerKey<
      Self
    > {
      LayerKey(.reserved(keys), title) { menu, _ in
        move(&menu)
        return menu.preview
      }
    }
    return [
      LayerKey(.reserved([.escape] + letter("q")), "Cancel") { menu, _ in menu.close(in: context) },
      LayerKey(.reserved([.enter]), "Select") { menu, _ in menu.choose(menu.current, in: context) },
      LayerKey(.reserved([.tab]), "Edit its command") { menu, _ in menu.editChoice() },
      moving([.up, .ctrl("p")] + letter("k"), "Up") { $0.move(-1) },
      moving([.down, .ctrl("n")] + letter("j"), "Down") { $0.move(1) },
      moving([.pageUp], "Page up") { $0.select($0.cursor.selected - page) },
      moving([.pageDown], "Page down") { $0.select($0.cursor.selected + page) },
      moving([.home], "To the top") { $0.select(0) },
      moving([.end], "To the end") { $0.select($0.shown.count - 1) },
      LayerKey(.reserved([.ctrl("k")]), "Search actions") { menu, _ in
        menu.close(in: context) + (menu.topic == .palette ? [] : [.apply(.palette)])
      },
      LayerKey(.reserved([.char("H")]), "Heal everything", if: topic == .broken) { _, _ in
        [.closeTopOverlay] + FaultActions(context: context).healAll()
      },
    ] + LayerKey.signals(in: context)
  }

  mutating func handle(_ key: Key, in context: LayerContext) -> [LayerAction]? {
    if let actions = lookUp(key, in: context) { return actions }
    switch key {
    case .mouse(let mouse): return handle(mouse, in: context)
    case .character(let scalar, []) where search == nil:
      return choose(lettered: scalar, in: context)
    default:
      guard var input = search, input.handle(key) == .edited else {
        return [.say(IgnoredInput.notice(for: key), .warn)]
      }
      search(input)
      return preview
    }
  }

  func close(in context: LayerContext) -> [LayerAction] {
    [.closeTopOverlay] + (before.isEmpty ? [] : [.setTheme(before)])
  }

  /// The menu of themes shows the highlighted one at once.
  private var preview: [LayerAction] {
    guard topic == .themes, case .theme(let name) = current?.act else { return [] }
    return [.setTheme(name)]
  }

  private mutating func handle(_ mouse: MouseEvent, in context: LayerContext) -> [LayerAction] {
    let geometry = context.geometry
    switch mouse.action {
    case .wheelUp: move(-1)
    case .wheelDown: move(1)
    case .press where mouse.button == .left:
      guard geometry.menuFrame.contains(mouse.position) else { return close(in: context) }
      let index = geometry.menuOffset + mouse.position.y - geometry.menu.y
      guard geometry.menu.contains(mouse.position), shown.indices.contains(index) else { return [] }
      return choose(shown[index], in: context)
    default: return []
    }
    return preview
  }

  /// Puts the highlighted item's command on the command line.
  private func editChoice() -> [LayerAction] {
    guard let line = current?.line else { return [.say("press Enter to select it")] }
    return [.closeMenus, .prompt(.command, line)]
  }

  private func choose(lettered letter: Unicode.Scalar, in context: LayerContext) -> [LayerAction] {
    let meant = (shown + folded).filter { $0.key == letter }
    if let item = meant.first(where: { $0.act != nil }) { return choose(item, in: context) }
    guard let item = meant.first else {
      return [.say("press a listed key, Enter to select or Esc to cancel", .warn)]
    }
    return [.say(item.warning.isEmpty ? "\(item.title) is not available now" : item.warning, .warn)]
  }

  private func choose(_ item: MenuItem?, in context: LayerContext) -> [LayerAction] {
    guard let item else { return [] }
    switch item.act {
    case nil: return [.say(item.warning.isEmpty ? "not available now" : item.warning, .warn)]
    case .menu(let topic): return [.openMenu(topic)]
    case .intent(let intent): return [.closeMenus, .apply(intent)]
    case .fault(let fault):
      return [.closeMenus, FaultActions(context: context).injectOrConfirm(fault)]
    case .input(let input, let said):
      let actions: [LayerAction] = [.closeMenus, .send(.apply(input, notice: said))]
      // Reopen the menu if other faults remain, so that the user can heal them too.
      guard topic == .broken, case .heal(let healed) = input,
        context.observation.faults.contains(where: { $0.target != healed })
      else { return actions }
      return actions + [.openMenu(.broken)]
    case .kubectl(let line): return [.closeMenus, .apply(.submit(line))]
    case .prompt(let line): return [.closeMenus, .prompt(.command, line)]
    case .theme(let name): return [.closeMenus, .setTheme(name), .say("theme \(name)")]
    }
  }
}
