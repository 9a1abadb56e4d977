import Basics
import Branching
import Engine
import Lessons

// Situations in which the user changes a healthy cluster, and the scenes of the lessons.
extension Situation {
  /// Manifests are in braces, and a number lets that many seconds pass.
  private static let stories: [[String]] = [
    ["drain worker-2 --ignore-daemonsets --force"],
    [
      "create pdb all --selector=app=web --min-available=3", "5",
      "drain worker-1 --ignore-daemonsets",
    ],
    ["taint node worker-2 repair=yes:NoExecute", "20", "taint node worker-2 repair-"],
    ["create quota team --hard=pods=4", "5", "scale deployment web --replicas=6"],
    ["delete deployment web --wait=false"],
    [
      "create namespace shop", "2", "run a -n shop --image=nginx", "10",
      "delete namespace shop --wait=false",
    ],
    ["cordon worker-1", "cordon worker-2", "cordon worker-3", "scale deployment web --replicas=4"],
    [
      pod(
        "live",
        "image: busybox, args: [sh, -c, 'touch /tmp/ok; sleep 20; rm /tmp/ok; sleep 600'], "
          + "livenessProbe: {exec: {command: [cat, /tmp/ok]}, periodSeconds: 5}")
    ],
    preemption,
    [
      "{apiVersion: v1, kind: ConfigMap, metadata: {name: kept, finalizers: [example.com/keep]}}",
      "2",
      "delete configmap kept --wait=false",
    ],
    ["create job once --image=busybox -- sleep 20"],
    ["set image deployment/web *=nginx:1.28"],
    ["create deployment shop --image=nginx --replicas=4", "create deployment cart --image=redis"],
    ["set image deployment/web *=nginx:1.28", "30", "rollout undo deployment/web"],
  ]
  package static let preemption: [String] = [
    "create priorityclass vip --value=1000",
    pod("batch", "image: nginx, resources: {requests: {cpu: 3}}", pod: onWorker1), "10",
    pod(
      "vip", "image: nginx, resources: {requests: {cpu: 3}}",
      pod: onWorker1 + ", priorityClassName: vip"),
  ]

  package static let missingSettings: [String] = [
    pod("notes", "image: nginx, envFrom: [{configMapRef: {name: settings}}]")
  ]

  private static let onWorker1: String = "nodeSelector: {kubernetes.io/hostname: worker-1}"

  private static func pod(_ name: String, _ container: String, pod: String = "") -> String {
    "{apiVersion: v1, kind: Pod, metadata: {name: \(name)}, "
      + "spec: {containers: [{name: main, \(container)}], \(pod)}}"
  }

  package static func story(_ number: Int, in world: World) throws -> Situation {
    try story(of: stories[number % stories.count], in: world)
  }

  package static func story(of lines: [String], in world: World) throws -> Situation {
    var timeline = Timeline(world)
    timeline.advance(to: timeline.now + .seconds(1))
    for line in lines {
      if let seconds = Int(line) {
        timeline.advance(to: timeline.now + .seconds(seconds))
      } else if line.hasPrefix("{") {
        try timeline.apply(manifest: line)
      } else {
        timeline.type(line)
      }
    }
    return Situation(
      name: String(lines[lines.count - 1].prefix(60)), timeline: timeline, tail: .seconds(80))
  }

  /// A part of one lesson's scenes. A hundred consecutive seeds cover all scenes of all lessons.
  package static func scenes(seed: UInt64) throws -> [Situation] {
    let ids = LessonLibrary.ids
    let lesson = try LessonLibrary.load(ids[Int(seed % UInt64(ids.count))])
    let parts = 100 / ids.count
    let part = Int(seed / UInt64(ids.count) % UInt64(parts))
    var loader = SceneLoader(lesson)
    return try lesson.scenes.indices.filter { $0 % parts == part }.map { index in
      let start = try loader.open(index)
      var timeline = Timeline(start.world)
      var script = loader.script(index, from: start, on: timeline, withSolution: true)
      script.finish(on: &timeline)
      return Situation(
        name: "\(lesson.id) scene \(index + 1)", timeline: timeline, tail: .seconds(2))
    }
  }
}
