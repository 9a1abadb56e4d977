import Engine
import Inspection
import SessionInterface

/// Adding and removing nodes, from the menu, the palette and the command line.
struct NodeMenu: ContextReader {
  let context: LayerContext

  var items: [MenuItem] {
    var items: [MenuItem] = [
      MenuItem("w", "Add a worker node", "kubeadm join", .kubectl("node add worker")),
      MenuItem(
        "m", "Add a master node", "kubeadm join --control-plane", .kubectl("node add master")),
    ]
    if case .host(let name)? = FaultMenu(context: context).subject,
      observation.nodes.place(of: name) != nil
    {
      items.append(
        MenuItem(
          "r", "Remove node \(name)", "deletes it, without a drain",
          .kubectl("node remove \(name)")))
    }
    return items + [MenuItem("n", "Remove a node by name", .prompt("node remove "))]
  }

  /// Nil if the words are another command.
  func run(_ words: [String]) -> [LayerAction]? {
    do throws(NodeCommand.Problem) {
      guard let command = try NodeCommand.parse(words) else { return nil }
      return [
        status.opening.isBooting ? .sayBooting : .send(command.sessionCommand(in: timeline.world))
      ]
    } catch {
      return [.say(error.message, .error)]
    }
  }

  func candidates(after words: [String]) -> [String] {
    switch words.dropFirst().first {
    case nil: words[0] == "node" ? ["add", "remove"] : ["join", "reset"]
    case "add": words.count == 2 ? ["worker", "master"] : NodeCommand.flags
    case "join": ["--control-plane", "--node-name"]
    default: observation.nodes.map(\.name)
    }
  }
}
