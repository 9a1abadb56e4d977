import Basics
import Engine
import KubeAPI
import Lessons
import Manifests
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Session

/// What the user did has its effect in the lesson that `:lesson save` writes.
struct SavedLessonTests {
  private func desk(taking key: String) -> Desk {
    var desk = Desk(picture: (80, 24))
    desk.press("O \(key)")
    // An uneven wait is rounded in the lesson, whose objects then get other UIDs.
    desk.pass(.milliseconds(3_300))
    return desk
  }

  private func end(of text: String) throws -> World {
    let lesson = try LessonReader.read(bytes: Array(text.utf8), file: "demo.yaml")
    var loader = SceneLoader(lesson)
    return try loader.playModel(lesson.scenes.count - 1).world
  }

  private func end(of desk: Desk) throws -> World {
    let draft = LessonDraft(desk.session, name: "demo")
    #expect(draft.omissions == [], "\(draft.text)")
    return try end(of: draft.text)
  }

  private func node(of pod: String, in world: World) -> String? {
    world.object(.pod, ObjectKey(namespace: "default", name: pod))?.pod?.spec.nodeName
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aBinding() throws {
    var desk = desk(taking: "s")
    desk.command("run solo --image=nginx")
    desk.pass(.seconds(3))
    desk.press("right enter")
    desk.pass(.seconds(5))
    #expect(node(of: "solo", in: desk.state.timeline.world) == "worker-1")
    #expect(try node(of: "solo", in: end(of: desk)) == "worker-1")
  }

  @Test func aBindingThatAnEarlierReleaseSaved() throws {
    let file = try ManifestReader.bytes(path: Repository.path("Tests/Stored/836e1efd/demo.yaml"))
    let lesson = try LessonReader.read(bytes: file, file: "demo.yaml")
    var loader = SceneLoader(lesson)
    let world = try loader.playModel(1).world
    #expect(node(of: "solo", in: world) == "worker-2" && world.user.unreadRefusals.isEmpty)
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aPodThatWasCreatedForAReplicaSet() throws {
    var desk = desk(taking: "r")
    desk.command("create deployment shop --image=nginx")
    desk.pass(.seconds(3))
    desk.press("enter")
    desk.pass(.seconds(10))
    let pods = try end(of: desk).userObjects(.pod).filter { $0.key.name.hasPrefix("shop-") }
    #expect(pods.map(\.pod?.status.phase) == [.running])
  }

  @Test(.enabled(if: Repository.playsLongTests)) func textsKeepTheirCharacters() throws {
    let text = "Ada\u{92}s \u{2028} $(name) $$(name) \u{FFFE}"
    var desk = Desk(picture: (80, 24))
    desk.loop.edit { $0.state.send(.mark(text)) }
    // The first is saved as a manifest, and the second as a request.
    for key in ["created", "patched"] {
      desk.apply(
        "{apiVersion: v1, kind: ConfigMap, metadata: {name: texts}, "
          + "data: {created: \(text.quotedYAML), \(key)2: \(text.quotedYAML)}}")
      desk.pass(.seconds(1))
    }
    let key = ObjectKey(namespace: "default", name: "texts")
    let data = try end(of: desk).object(.configMap, key)?.json()["data"]
    #expect(data?.string("created") == text && data?.string("patched2") == text)
  }

  @Test func aRefusedRequestIsReported() {
    var desk = Desk(picture: (80, 24))
    var request = APIRequest(.create, .pod, namespace: "default", name: "absent")
    request.subresource = .binding
    request.body = .binding(node: "worker-1", uid: .none)
    request.dialsAnew = true
    desk.loop.edit { $0.state.give(.request(request), said: "") }
    desk.pass(.seconds(1))
    let omissions = LessonDraft(desk.session, name: "demo").omissions
    #expect(omissions == [#"a request is refused when it is repeated (pods "absent" not found)"#])
  }
}
