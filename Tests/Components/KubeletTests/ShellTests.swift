import Basics
import ContainerModel
import Foundation
import KubeAPI
import TestSupport
import Testing

struct ShellTests {
  private struct Run {
    var log = ""
    var exitCode: Int32?
    var wakes = 0
    var source: BehaviorSource?
  }

  private func run(
    _ script: String, image: String = "busybox", isInit: Bool = false, for limit: Span = .minutes(1)
  ) -> Run {
    var container = Container()
    container.image = image
    container.command = ["sh", "-c", script]
    container.carried["workingDir"] = .string("/work")
    var pod = Pod(name: "pod", namespace: "default")
    pod.spec.restartPolicy = "Always"
    if isInit { pod.spec.initContainers = [container] } else { pod.spec.containers = [container] }
    var (machine, disks, run) = (PodMachine(), VolumeStore(), Run())
    var time = HostTime(monotonic: .zero, wall: .powerOn)
    let setup = ContainerSetup(pod, container: 0, podIP: "10.244.0.2", nodeIP: "10.4.0.2")
    #expect(machine.start(1, setup, disks: disks, at: time) == nil)
    while true {
      for case .exited(_, let code) in machine.run(disks: &disks, at: time) { run.exitCode = code }
      guard let next = machine.wakeTime, next - Tick.zero < limit else { break }
      guard next > time.monotonic else {
        Issue.record("time stands still in: \(script)")
        break
      }
      time = HostTime(monotonic: next, wall: .powerOn + (next - Tick.zero))
      run.wakes += 1
    }
    run.log = machine.log(of: 1, LogOptions(), now: time.wall).stdout
    run.source = machine.source(of: 1)
    return run
  }

  private func recordedCases() throws -> [[String]] {
    let file = URL(fileURLWithPath: #filePath + "/../Data/shell.txt").standardized
    return try String(contentsOf: file, encoding: .utf8).dropLast().components(separatedBy: "\n\n")
      .dropFirst().map { $0.components(separatedBy: "\n----\n") }
  }

  @Test func agreesWithBusyBox() throws {
    let cases = try recordedCases()
    #expect(cases.count > 30)
    for entry in cases {
      let run = run(entry[0])
      #expect(run.log + "exit \(run.exitCode ?? -1)" == entry[1], "\(entry[0])")
      #expect(run.source == .shell, "\(entry[0])")
    }
  }

  @Test func runsInVirtualTime() {
    let run = run("sleep 1d; date; timeout 90 sleep 1h; date +%T", for: .hours(25))
    #expect(run.log == "Fri Jan  2 00:00:00 UTC 2026\n00:01:30\n")
    #expect(run.wakes == 2)
  }

  @Test(arguments: [
    "./setup && exec ./server", "[ $(./status) = up ] || exit 1", "cat /app/config | grep -q x",
    "while ./busy; do sleep 1; done", "a=(1 2); exit ${a[1]}", "f() { f; f; }; f",
    "./status > /tmp/f; v=$(cat /tmp/f); [ \"$v\" = up ]", "./check && exit 1; true",
    "if [ $(./status) = up ]; then ok=1; fi; [ -n \"$ok\" ]", "./server & wait; exit 1",
    "./status | while read v; do echo $v; done | grep -q up", ". /app/env; exit ${code:-1}",
    "[ -n \"$SET_BY_IMAGE\" ] || exit 1", String(repeating: "$(", count: 5000),
  ])
  func nothingFailsOnAGuess(script: String) {
    let server = run(script, image: "shop/cart:1")
    #expect(server.exitCode == nil && server.source != .shell)
    #expect(server.log.contains("[orrery] not simulated: "))
    #expect(run(script, image: "shop/cart:1", isInit: true).exitCode == 0)
  }

  @Test(arguments: [
    "readlink /etc; exit 3", "./setup; exit 3", "v=$(./status); exit 3",
    "set -e; ./setup; sh -c 'exit 3'; ./server", "[ -f /app/x ] || echo none; exit 3",
    "v=$(./status); v=3; exit $v", "trap ./cleanup EXIT; exit 3",
  ])
  func anAssumptionDoesNotHideAFailure(script: String) {
    #expect(run(script, image: "shop/cart:1").exitCode == 3)
    #expect(run(script, image: "shop/cart:1", isInit: true).exitCode == 3)
  }

  /// Splices edge-case tokens into a configuration.
  @Test(.enabled(if: Repository.playsLongTests)) func nginxSurvivesAnyConfiguration() {
    let whole = """
      upstream u { server 127.0.0.1:81 ; } log_format f $uri ; server { listen 80 ; root /tmp ; \
      access_log /tmp/a f ; location / { try_files $uri @b ; } location @b { return 301 /a ; } \
      location ~ ^/a { proxy_pass http://u ; } location /c { alias /etc ; index a ; } }
      """.components(separatedBy: " ")
    let pool =
      whole + ["", "\"", "\\", "$", "${", "é", "include", "*", "/", "=", "#", "99999999999"]
    var draws = Draws(54, 0)
    var started = 0
    for _ in 0..<300 {
      var words = whole
      words[draws.index(below: words.count)] = pool[draws.index(below: pool.count)]
      let script =
        "echo '\(words.joined(separator: " "))' > /etc/nginx/conf.d/default.conf; "
        + "nginx; curl -s localhost/x; curl -s localhost/c/"
      if run(script, image: "nginx", for: .seconds(1)).log.contains("start worker") { started += 1 }
    }
    #expect((10..<200).contains(started))
  }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: [
      "while :; do echo x; done", "x=a; while :; do x=$x$x; done", "f() { f | f & }; f; sleep 99",
      "echo x > f; while :; do cat f f >> f; done", "while :; do mkdir d; cd d; done",
    ])
  func runawayScriptsAreBounded(script: String) {
    let run = run(script, for: .seconds(1))
    #expect(run.exitCode == nil && run.wakes < 20)
    #expect(run.log.utf8.count { $0 == 10 } <= ContainerLog.capacity)
  }

  /// Splices the recorded scripts together with edge-case tokens.
  @Test(.enabled(if: Repository.playsLongTests))
  func mangledScriptsAreDeterministic() throws {
    let scripts = try recordedCases().map { $0[0].components(separatedBy: " ") }
    let awkward =
      "-9223372036854775808 9223372036854775807 -1 0 '' / .. é ${ $(( ) \\ ` & | < nan - -- % [ *"
    let pools = [awkward.components(separatedBy: " "), scripts.flatMap { $0 }]
    var draws = Draws(22, 0)
    for _ in 0..<400 {
      var words = scripts[draws.index(below: scripts.count)]
      let pool = pools[draws.index(below: 2)]
      words[draws.index(below: words.count)] = pool[draws.index(below: pool.count)]
      let script = words.joined(separator: " ")
      #expect(run(script, for: .milliseconds(6)).log == run(script, for: .milliseconds(6)).log)
    }
  }

  @Test(arguments: [
    "crash", "{", "{ports: [80", "{ports: [0]}", "exitCode: 256", "runFor: -1s", "cpu: 1e99",
    "logs: 'a", "{} x", "color: red", #"logs: "\u12""#,
  ])
  func badAnnotationsAreRefused(text: String) {
    #expect(throws: Behavior.Problem.self) { try Behavior(text) }
  }

  @Test func annotationsKeepTheirEscapes() throws {
    let behavior = try Behavior(
      #"{"logs": ["\u003ca\u003e \ud83d\ude00", "\r\b\f\/\"\\", "\e\x41"]}"#)
    #expect(behavior.logs == ["<a> \u{1F600}", "\r\u{8}\u{C}/\"\\", "\u{1B}A"])
  }

  @Test(arguments: [
    ("wc -c", 65_536, ""), ("wc -c", 2_000_000, "input"),
    ("cat >/f; cat /f; cat /f; cat /f", 60_000, "output"),
  ])
  func execSaysWhatItCut(script: String, bytes: Int, cut: String) throws {
    var container = Container()
    container.image = "nginx"
    var pod = Pod(name: "pod", namespace: "default")
    pod.spec.containers = [container]
    var (machine, disks) = (PodMachine(), VolumeStore())
    var time = HostTime(monotonic: .zero, wall: .powerOn)
    let setup = ContainerSetup(pod, container: 0, podIP: "10.244.0.2", nodeIP: "10.4.0.2")
    #expect(machine.start(1, setup, disks: disks, at: time) == nil)
    var options = ExecOptions(command: ["sh", "-c", script])
    options.stdin = String(repeating: "x", count: bytes)
    #expect(machine.exec(options, in: 1, token: 1, at: .zero) == nil)
    var errors: String?
    while errors == nil {
      for case .finished(_, let output) in machine.run(disks: &disks, at: time) {
        errors = output.stderr
      }
      if errors == nil {
        time = HostTime(monotonic: try #require(machine.wakeTime), wall: .powerOn)
      }
    }
    #expect(
      errors == (cut.isEmpty ? "" : "[orrery] not simulated: \(cut) beyond the first 64 KiB\n"))
  }
}
