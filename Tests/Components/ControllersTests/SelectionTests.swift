import KubeAPI
import Testing

@testable import Controllers

struct SelectionTests {
  private func controllerCount(_ selection: ControllerSelection) -> Int {
    var config = ControllerManager.Config(identity: "test", seed: 1)
    config.selection = selection
    return ControllerManager.controllers(config).count
  }

  /// The first of them starts whatever the list says.
  @Test(arguments: Array(ControllerSelection.all.started.dropFirst()))
  func switchingAControllerOffActsOrSaysThatItDoesNot(name: String) throws {
    let selection = try #require(ControllerSelection("-\(name),*,bootstrapsigner,tokencleaner"))
    let stopped = controllerCount(.all) - controllerCount(selection)
    #expect(stopped + selection.unsimulated.count == 1)
  }
}
