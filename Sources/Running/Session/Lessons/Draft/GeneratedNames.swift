import Engine
import Inspection
import KubeAPI

/// What a text names that the session has generated, each with what the lesson has in its place.
struct GeneratedNames {
  typealias Change = (old: String, new: String)

  let text: String
  let session: World
  let lesson: World

  /// A missing pod's place is taken by one of the same owner, on the same node if there is one.
  var pods: [Change] {
    let named = session.objects(.pod).compactMap(\.pod)
      .filter { !$0.metadata.generateName.isEmpty && text.contains($0.key.name) }
    var taken = named.map(\.key)
    return named.filter { lesson.object(.pod, $0.key) == nil }.compactMap { pod in
      let like = lesson.objects(.pod, in: pod.key.namespace).compactMap(\.pod).filter {
        $0.metadata.generateName == pod.metadata.generateName && !taken.contains($0.key)
      }
      guard
        let realFile = like.first(where: { $0.spec.nodeName == pod.spec.nodeName }) ?? like.first
      else { return nil }
      taken.append(realFile.key)
      return (pod.key.name, realFile.key.name)
    }
  }

  /// They stand in a Job's selector, in an owner reference, and in the name of a claim's volume.
  var uids: [Change] {
    session.kindsInUse.flatMap(session.objects).compactMap { object in
      let old = object.metadata.uid.text
      guard !old.isEmpty, text.contains(old),
        let new = lesson.object(object.kind, object.key)?.metadata.uid.text, new != old
      else { return nil }
      return (old, new)
    }
  }
}
