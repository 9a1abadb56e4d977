import Inspection

extension ControlPlaneStatus: RowSource {
  package func count(_ pane: Pane) -> Int? {
    switch pane {
    case .controllers: rows.count
    case .queue: queue.count
    case .verdicts: verdicts.count
    default: nil
    }
  }

  package func row(_ pane: Pane, _ index: Int) -> RowID? {
    switch pane {
    case .controllers where rows.indices.contains(index):
      .controller(
        process: managers[rows[index].manager].role.name, name: rows[index].controller.name)
    case .queue where queue.indices.contains(index): queue[index].id
    case .verdicts where verdicts.indices.contains(index): .node(verdicts[index].name)
    default: nil
    }
  }

  package func index(of id: RowID, in pane: Pane) -> Int? {
    switch (pane, id) {
    case (.controllers, .controller(let process, let name)):
      rows.firstIndex {
        $0.controller.name == name && managers[$0.manager].role.name == process
      }
    case (.queue, _): queue.firstIndex { $0.id == id }
    case (.verdicts, .node(let name)): verdicts.firstIndex { $0.name == name }
    default: nil
    }
  }
}

extension ControlPlaneStatus.Queued {
  var id: RowID { uid.map { .pod($0) } ?? .object(.pod, waiting.pod) }
}
