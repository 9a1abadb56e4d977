import Basics
import Branching
import Engine
import Lessons

/// Remembers what has told the run of a Secret, so that no undo, jump or lesson uncovers its value.
struct KnownSecrets: Sendable {
  /// What the timeline and the commands may no longer have.
  var sources: SecretSources = SecretSources()
  /// The files of a resumed run. They are read only once a picture is to be covered.
  var unread: BranchStore?
  var madeUp: MadeUpSecrets = MadeUpSecrets()

  mutating func readSavedRun() {
    guard let store = unread.take() else { return }
    for stored in [store.latest] + store.earlierInputs().values {
      sources.add(inputs: stored.everyInput)
    }
  }
}

extension ClusterSession {
  /// All that the run has known, on any branch and in any of its clusters.
  var secretSources: SecretSources {
    var sources = knownSecrets.sources
    sources.add(timeline)
    sources.add(commands: wordsOfLocalCommands, files: filesOfCommands)
    return sources
  }

  /// What a picture of the screen must not show.
  package mutating func secrets() -> ScreenSecrets {
    knownSecrets.readSavedRun()
    return ScreenSecrets(secretSources, shownIn: timeline.world, except: knownSecrets.madeUp)
  }
}
