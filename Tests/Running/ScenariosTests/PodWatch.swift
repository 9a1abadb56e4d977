import Basics
import Engine
import Foundation
import KubeAPI
import Kubectl
import MVCC
import Manifests
import Scenarios

/// What a user sees of one manifest's pods, in the terms of a recording from a real node.
struct PodWatch {
  /// By aspect, and then by subject.
  typealias Facts = [String: [String: JSONValue]]

  private var world: World
  private let namespace: String
  private let manifests: [ManifestDocument]
  /// Each pod's versions, in the order of creation.
  private var histories: [[Pod]] = []
  private var reasons: [String: [String]] = [:]
  private var revision: Int64?
  private var commands: [(line: String, due: Tick, driver: KubectlDriver)] = []

  init(_ text: String, named name: String, in cluster: World) throws {
    (world, namespace) = (cluster, name)
    manifests = try ManifestReader.read(text: text, file: name)
    _ = world.kubectl("create namespace \(name)")
    world.advance(to: world.now + .seconds(2))
    var context = KubectlContext()
    context.namespace = name
    var apply = KubectlInvocation.apply(manifests, context: context)
    world.run(&apply, for: .minutes(1))
    guard apply.exitCode == 0 else { throw LabProblem("\(name): \(apply.errorOutput)") }
    // The real watch begins once the node has taken the pods up.
    _ = world.advance(to: world.now + .seconds(12)) { world in
      world.objects(.event, in: name).contains {
        ["Created", "Failed", "FailedMount", "FailedScheduling"].contains($0.event?.reason)
      }
    }
    for match in text.matches(of: #/(?m)^# at (\d+): (.*)/#) {
      let invocation = KubectlInvocation(line: "-n \(name) \(match.2)")
      commands.append(
        (String(match.2), world.now + .seconds(Int(match.1) ?? 0), KubectlDriver(invocation)))
    }
    let end = world.now + .seconds(65)
    while world.now < end {
      for index in commands.indices where commands[index].due <= world.now {
        commands[index].driver.pump(&world)
      }
      let pause = world.now + .milliseconds(10)
      while world.step(through: pause) { look() }
    }
  }

  private mutating func look() {
    guard revision != world.store?.revision else { return }
    revision = world.store?.revision
    for case let pod? in world.objects(.pod, in: namespace).map(\.pod) {
      if let index = histories.firstIndex(where: { $0[0].key == pod.key }) {
        if histories[index].last != pod { histories[index].append(pod) }
      } else {
        histories.append([pod])
      }
    }
    let events = world.objects(.event, in: namespace).compactMap(\.event)
    for event in events.sorted(by: { $0.resourceVersion < $1.resourceVersion }) {
      let key = "\(event.involvedObject.kind) \(event.involvedObject.name)"
      let reason = event.reason + (event.type == "Warning" ? "!" : "")
      if reasons[key]?.contains(reason) != true { reasons[key, default: []].append(reason) }
    }
  }

  mutating func facts() -> Facts {
    var (get, logs) = ([String: JSONValue](), [String: JSONValue]())
    for history in histories {
      let (pod, name) = (history[history.count - 1], shape(history[0].key.name))
      let isGone = world.object(.pod, pod.key) == nil
      // When STATUS turns to CrashLoopBackOff differs between versions.
      let row = history.map(PodSummary.init).last { $0.status.ofAnyContainer != .crashLoopBackOff }
      let status = (row?.status.text ?? "").replacing(
        #/ErrImagePull|ImagePullBackOff/#, with: "ErrImagePull/ImagePullBackOff")
      let ready = "\(row?.readyContainers ?? 0)/\(row?.totalContainers ?? 0)"
      get[name] = .string(
        isGone ? "gone, last \(status)" : "\(ready) \(status) \(row?.restarts ?? 0)")
      get[name + " phase"] = .string(
        [pod.status.phase.text, pod.status.reason].filter { !$0.isEmpty }.joined(separator: " | "))
      get[name + " stops in"] = Self.timeToStop(history).map(JSONValue.string)
      for container in (pod.spec.initContainers + pod.spec.containers).map(\.name) {
        let exits = Set(
          history.flatMap { $0.terminations(of: container) }.map { "\($0.reason) | \($0.exitCode)" }
        )
        if !exits.isEmpty {
          get["\(name) \(container) exits"] = .array(exits.sorted().map { .string($0) })
        }
        guard !isGone else { continue }
        let text = world.kubectl("-n \(namespace) logs \(pod.key.name) -c \(container)").text
        logs["\(name) \(container)"] = lines(
          String(text.trimmingPrefix("Error from server (BadRequest): ")))
      }
    }
    for manifest in manifests where manifest.json["spec"]?["template"] != nil {
      let kind = manifest.json.string("kind")
      let cells = world.kubectl("-n \(namespace) get \(kind) --no-headers").text
        .split(whereSeparator: \.isWhitespace).dropFirst().prefix(kind == "Deployment" ? 3 : 2)
      get[kind] = .string(
        cells.filter { $0.wholeMatch(of: #/(\d+[ms])+/#) == nil }.joined(separator: " "))
    }
    for (line, _, driver) in commands {
      get[line] = .string("exit \(driver.invocation.exitCode ?? -1)")
      logs[line] = lines(driver.invocation.output + driver.invocation.errorOutput)
    }
    let events = reasons.map { (shape($0.key), JSONValue.string($0.value.joined(separator: ", "))) }
    return ["get": get, "logs": logs, "events": Dictionary(events) { first, _ in first }]
  }

  private static func timeToStop(_ history: [Pod]) -> String? {
    guard let deleted = history.first(where: { $0.metadata.deletionGracePeriodSeconds ?? 0 > 0 }),
      let deadline = deleted.metadata.deletionTimestamp,
      let end = history.last?.terminations(of: nil).compactMap(\.finishedAt).max()
    else { return nil }
    let taken = (end - deadline).seconds + Double(deleted.metadata.deletionGracePeriodSeconds ?? 0)
    return taken < 4.5 ? "at once" : taken < 9.5 ? "5 s" : taken < 20 ? "10 s" : "30 s"
  }

  /// Sorted, since a runtime reads standard output and error in no fixed order.
  private func lines(_ text: String) -> JSONValue {
    .array(Set(shape(text).split(separator: "\n")).sorted().map { .string(String($0)) })
  }

  /// What differs from run to run, or between versions, and what stands for it.
  private static let shapes: KeyValuePairs<String, String> = [
    "[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}": "<uid>", "[0-9a-f]{64}": "<id>",
    #"\b10\.244\.\d+\.\d+"#: "<pod-ip>", #"\b10\.(9[6-9]|10\d|11[01])\.\d+\.\d+"#: "<service-ip>",
    #"\d{4}/\d\d/\d\d \d\d:\d\d:\d\d|\d\d/\w{3}/\d{4}:[\d:]{8} \+0000"#: "<date>",
    #"\] \d+#\d+: (\*\d+ )?"#: "] <pid>: ", #"(HTTP/1.[01]" \d+) \d+"#: "$1 <size>",
    "image can't be pulled": "trying and failing to pull image",
    #"kube-probe/[\d.]+"#: "kube-probe",
    #""\\x16\\x03[^"]*""#: "<TLS>", #"(?m)^(/docker-entrypoint.sh: |<date> \[notice\]).*"#: "",
  ]

  private func shape(_ text: String) -> String {
    var text = text
    let generated = histories.map { $0[0].metadata }.filter {
      $0.name.count == $0.generateName.count + 5 && !$0.generateName.isEmpty
    }
    for (number, metadata) in generated.enumerated() {
      let index = metadata.annotations["batch.kubernetes.io/job-completion-index"] ?? String(number)
      text = text.replacing(
        metadata.name, with: "\(metadata.name.prefix { $0 != "-" })-<pod \(index)>")
    }
    for (pattern, replacement) in Self.shapes {
      text = text.replacingOccurrences(of: pattern, with: replacement, options: .regularExpression)
    }
    return text.trimmingCharacters(in: .whitespacesAndNewlines)
  }
}

extension Pod {
  fileprivate func terminations(of container: String?) -> [ContainerTermination] {
    (status.initContainerStatuses + status.containerStatuses)
      .filter { container == nil || $0.name == container }.flatMap { [$0.state, $0.lastState] }
      .compactMap { if case .terminated(let end) = $0 { end } else { nil } }
  }
}
