import Basics
import Branching
import ContainerModel
import Engine
import Inspection
import KubeAPI

/// All that can have told a run the value of a Secret. It only grows, and is searched only when a
/// picture is to be covered.
package struct SecretSources: Sendable {
  private(set) var inputs: [Timeline.Recorded] = []
  /// The words of the commands that have sent no request.
  private(set) var commands: [[String]] = []
  private(set) var files: [GivenFile] = []
  /// Every state in which a Secret was stored.
  private(set) var stored: [APIObject] = []
  /// What was last seen of each Secret, and of each file in the home folder.
  private var lastStates: [ObjectReference: APIObject] = [:]
  private var lastTexts: [String: String] = [:]

  package init() {}

  /// Adds the inputs of every branch, and what the cluster holds now.
  package mutating func add(_ timeline: Timeline) {
    let awake = Set(timeline.branchLogs.map(\.id))
    for log in timeline.branchLogs {
      let hasParent = log.parent.map(awake.contains) == true
      inputs += log.inputs.dropFirst(hasParent ? log.sharedInputs ?? 0 : 0)
    }
    add(timeline.world)
  }

  /// Adds the Secrets and the files of the home folder that are new or have changed.
  package mutating func add(_ world: World) {
    for secret in world.objects(.secret) where lastStates[secret.reference] !== secret {
      lastStates[secret.reference] = secret
      stored += [secret] + world.revisions(of: secret.reference).compactMap(\.object)
    }
    let home = world[filesOf: world.workstation]
    for path in home.files(below: GivenFile.home).map(\.path) {
      let text = home[path] ?? ""
      guard lastTexts.updateValue(text, forKey: path) != text else { continue }
      files.append(GivenFile(path: path, text: text))
    }
  }

  /// - Parameter files: those that kubectl has read without the workstation.
  package mutating func add(commands: [[String]], files: [GivenFile]) {
    self.commands += commands
    self.files += files
  }

  package mutating func add(inputs: [Timeline.Recorded]) { self.inputs += inputs }
}
