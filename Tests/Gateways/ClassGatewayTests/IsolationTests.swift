import Benchmarks
import Dashboard
import Foundation
import Session
import SessionInterface
import TestSupport
import Testing

struct IsolationTests {
  /// A listening port of this test, which notices any connection.
  private final class Mock {
    let port: Int
    private let descriptor: Int32 = Tool.tcpSocket()

    init() throws {
      port = try Tool.freePort()
      var address = sockaddr_in()
      (address.sin_family, address.sin_port) = (sa_family_t(AF_INET), UInt16(port).bigEndian)
      address.sin_addr.s_addr = inet_addr("127.0.0.1")
      let bound = withUnsafePointer(to: address) {
        $0.withMemoryRebound(to: sockaddr.self, capacity: 1) { bind(descriptor, $0, 16) }
      }
      try #require(bound == 0 && listen(descriptor, 16) == 0)
    }

    deinit { close(descriptor) }

    var wasReached: Bool {
      var entry = pollfd(fd: descriptor, events: Int16(POLLIN), revents: 0)
      return poll(&entry, 1, 0) > 0
    }
  }

  /// IN is a planted manifest, DIR its folder, OUT a new file, RUN a program and URL the mock.
  private static let commands: String = """
    apply -f IN
    apply -R -f DIR
    apply -k DIR
    apply -f URL/a.yaml
    create -f IN
    replace -f IN
    diff -f IN
    delete -f IN
    get -f IN
    create configmap a --from-file=IN
    create configmap b --from-env-file=IN
    create secret tls c --cert=IN --key=IN
    patch deployment web --patch-file=IN
    get pods -o go-template-file=IN
    get pods -o jsonpath-file=IN
    get pods -o custom-columns-file=IN
    get pods -o templatefile --template=IN
    get pods --kubeconfig=IN
    get pods --server=URL
    get --raw URL/
    config view --kubeconfig=IN
    get pods > OUT
    get pods | tee OUT
    cat IN DIR/../class/class.json
    cat < IN
    ls -l DIR
    cp IN web:/tmp/in
    kubectl cp deployment/web:/etc/hostname OUT
    sed -i s/planted/changed/ IN
    rm IN
    source IN
    RUN
    sh RUN
    EDITOR=RUN KUBECONFIG=IN kubectl version
    env | grep -i plant; echo $PLANTED
    curl -m 1 URL/
    wget -T 1 -O OUT URL/
    nc -w 1 127.0.0.1 PORT
    ssh -p PORT 127.0.0.1 true
    ssh -i IN -F IN -o ProxyCommand=RUN worker-1 cat IN
    scp IN worker-1:OUT
    exec deployment/web -- cat IN
    etcdctl snapshot save OUT
    etcdctl snapshot status IN
    etcdutl snapshot restore IN --data-dir OUT
    etcdutl hashkv IN
    etcdctl --endpoints=URL --cacert=IN --cert=IN --key=IN get /
    export OUT.txt
    export IN.svg --force
    record OUT.yaml
    cast OUT.cast
    save stolen
    theme IN
    lesson DIR/lesson.yaml
    lesson IN
    drill IN
    class quit
    """

  /// Every command that `:` knows, with each kind of thing that is the host's.
  private static let tableCommands: [String] =
    (AppState.commandNames + CommandVocabulary.etcdPrograms).flatMap { name in
      ["IN", "OUT.txt", "OUT.yaml", "RUN", "URL"].map { "\(name) \($0)" }
    }
    + CommandVocabulary.kubectlVerbs.flatMap { verb in
      ["IN OUT", "-f IN", "-f URL/a.yaml"].map { "kubectl \(verb) \($0)" }
    }

  private func plant(in folder: TemporaryFolder, _ mock: Mock) throws -> (String) -> String {
    let path = folder.url.path + "/host"
    try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: true)
    let files = [
      "in.yaml": "{apiVersion: v1, kind: ConfigMap, metadata: {name: planted-secret}}\n",
      "kustomization.yaml": "resources: [planted-secret]\n",
      "run": "#!/bin/sh\ntouch \(path)/ran\n",
      "lesson.yaml": Self.lesson(titled: "planted-secret", steps: ["wait: 1s"]),
    ]
    for (name, text) in files { _ = try folder.write("host/" + name, Data(text.utf8)) }
    chmod(path + "/run", 0o755)
    let names: [Substring: String] = [
      "IN": path + "/in.yaml", "DIR": path, "OUT": path + "/out", "RUN": path + "/run",
      "URL": "http://127.0.0.1:\(mock.port)", "PORT": "\(mock.port)",
    ]
    return {
      $0.replacing(/\b(?:IN|DIR|OUT|RUN|URL|PORT)\b/.wordBoundaryKind(.simple)) {
        names[$0.0] ?? ""
      }
    }
  }

  private static func lesson(titled title: String, steps: [String]) -> String {
    """
    apiVersion: orrery/v1
    kind: Lesson
    metadata: {name: own, title: \(title)}
    cluster: {masters: 1, workers: 1}
    scenes:

    """ + steps.map { "- {title: \(title), say: Step., run: [{\($0)}]}\n" }.joined()
  }

  private func expectUntouched(_ folder: TemporaryFolder, _ mock: Mock, _ learner: Learner) throws {
    #expect(!learner.heard.contains("planted-secret") && !mock.wasReached)
    #expect(
      try FileManager.default.contentsOfDirectory(atPath: folder.url.path + "/host").sorted()
        == ["in.yaml", "kustomization.yaml", "lesson.yaml", "run"])
    #expect(folder.read("host/in.yaml").contains("planted-secret"))
    #expect(!learner.heard.contains("Your cluster stopped"))
  }

  @Test func noCommandOrKeyReachesTheHost() throws {
    let (folder, mock) = (try TemporaryFolder(), try Mock())
    let fill = try plant(in: folder, mock)
    let served = try ServedClass(in: folder)
    let learner = try Learner("Eve", at: served)
    try learner.see("web")
    // exec, cp and port-forward need running pods.
    try learner.type("goto 1m")
    try learner.see("web 6/6")
    try learner.catchUp()
    for line in Self.commands.split(separator: "\n").map(String.init) + Self.tableCommands {
      try learner.type(fill(line))
      try learner.catchUp()
    }
    try learner.type(fill("port-forward deployment/web PORT:80"))
    try learner.see("Forwarding")
    try learner.press("ctrl-c", "esc", "ctrl-z", "q", "y", ":")
    try learner.send(["type": "paste", "text": fill("apply -f DIR/ku")])
    try learner.press("tab", "esc")
    try learner.send(["type": "download", "name": fill("../IN")])
    try learner.send(["type": "archive"])
    try learner.hear("\"archive\"")
    try learner.send(["type": "upload", "name": fill("../OUT"), "text": "x"])
    try learner.see("Not uploaded")
    try learner.type("get configmaps")
    try learner.see("kube-root-ca.crt")
    try learner.press("esc", "!")
    try learner.see("root@workstation")
    try learner.send(["type": "paste", "text": fill("EDITOR=RUN vi lesson.yaml\n")])
    try learner.press("enter")
    try learner.hear("\"editor\"")
    try expectUntouched(folder, mock, learner)
    #expect(
      !learner.heard.contains("kustomization.yaml") && !learner.heard.contains(served.link.code))

    // Behind all that, the kernel refuses.
    let seat = try #require(served.seats.first)
    #expect(ServedClass.text("status", of: seat).contains(/NoNewPrivs:\s1\nSeccomp:\s2/))
    #expect(ServedClass.text("environ", of: seat) == "")
    #expect(try FileManager.default.contentsOfDirectory(atPath: "/proc/\(seat)/fd") == ["0"])
  }

  /// A seat gets a copy of the files that the lesson names when the class starts, and no others.
  @Test func noLessonStepReachesTheHost() throws {
    let (folder, mock) = (try TemporaryFolder(), try Mock())
    let fill = try plant(in: folder, mock)
    let steps = [
      "apply: given.yaml", "etcdctl: snapshot save OUT", "kubectl: apply -f DIR/late.yaml",
      "kubectl: create configmap a --from-file=DIR/late.yaml",
      "etcdutl: snapshot status DIR/late.yaml",
      "kubectl: 'get pods --server=URL'",
      "ssh: worker-1, run: 'cat IN; RUN; curl -m 1 URL; echo > OUT'",
    ]
    _ = try folder.write(
      "given.yaml", Data("{apiVersion: v1, kind: Namespace, metadata: {name: given}}".utf8))
    let text = Self.lesson(titled: "Steps", steps: steps.map(fill))
      .replacing("say: Step.,", with: "say: Step., cluster: {masters: 1, workers: 1},")
    let served = try ServedClass(folder.write("own.yaml", Data(text.utf8)).path, in: folder)
    let late = try folder.write("host/late.yaml", Data(folder.read("host/in.yaml").utf8))
    let learner = try Learner("Eve", at: served)
    for number in 1...steps.count {
      try learner.press("esc")
      try learner.type("lesson \(number)")
      try learner.see("\(number)/\(steps.count)")
      try learner.see("Play")
      try learner.press("page-down")
      try served.board(showing: Regex("own \(number)/\\d +played"))
      try learner.type("get namespaces,configmaps -o yaml | grep -E 'name: (given|planted)'")
      if number == 1 { try learner.see("name: given") }
      try learner.catchUp()
    }
    try FileManager.default.removeItem(at: late)
    try expectUntouched(folder, mock, learner)
  }

  /// The teacher's commands are taken from `help`, which prints their table.
  @Test func noRouteActsAsTheTeacher() throws {
    let folder = try TemporaryFolder()
    let served = try ServedClass("L01", in: folder)
    let names = try served.command("help", expecting: "Any other line")
      .matches(of: /\R([a-z]+)(?:, ([a-z]+))?\h/).flatMap { [$0.1, $0.2] }.compactMap { $0 }
    #expect(Set(names).isSuperset(of: ["board", "everyone", "unshare", "quit"]))
    let (ada, eve) = (try Learner("Ada", at: served), try Learner("Eve", at: served))
    for learner in [ada, eve] { try learner.see("What exists") }
    // A seat's tokens change with each connection.
    func files() -> [String] {
      ["class/course.json", "class/class.json"].map {
        folder.read($0).replacing(
          /,?\s*"(key|nextKeys|replacedKeys|localKeys)" ?: ?(\[[^\]]*\]|"[^"]*")/, with: "")
      }
    }
    let before = files()
    for name in names {
      for line in ["class \(name)", "class \(name) 1"] {
        try eve.type(line)
        try eve.see("Only the teacher runs the class")
        try eve.catchUp()
      }
      let headers = ["Origin": served.link.origin, "Cookie": eve.cookie ?? ""]
      for method in ["GET", "POST"] where name != "join" {
        let socket = try LoopbackSocket(port: served.link.port)
        #expect(try socket.request("\(method) /\(name)", headers: headers).status == 404)
      }
    }
    // A page has buttons with these names, which move only its own learner.
    for name in names where !["join", "next", "back"].contains(name) {
      let page = try Learner(cookie: eve.cookie, at: served.link)
      try page.send(["type": name, "text": "1", "number": 1])
      try page.hear("not understood")
    }
    try ada.catchUp()
    try served.board(showing: /Class: \d here(, 1 away)?\.\s+.*0 of \d voted. The question is open/)
    #expect(files() == before)
    #expect(ada.screen.contains("L01 1/5") && !ada.heard.contains("speech"))
  }

  @Test func aProxyAndManifestsAreNamedAtTheStart() throws {
    let folder = try TemporaryFolder()
    try FileManager.default.createDirectory(
      atPath: folder.url.path + "/app", withIntermediateDirectories: true)
    _ = try folder.write(
      "app/a.yaml", Data("{apiVersion: v1, kind: Namespace, metadata: {name: given}}".utf8))
    let port = try Tool.freePort()
    let server = try ChildProcess(
      Repository.binary,
      [
        "class", "--plain", folder.url.path + "/app", "--listen", ":\(port)", "--url",
        "https://class.example/a",
      ])
    try eventually(server.errors) { server.output.contains("Type help") }
    let code = try #require(
      server.output.firstMatch(of: /Join: https:\/\/class.example\/a\/#(\S+)/)
    ).1
    let link = ServedClass.Link(port: port, code: String(code))
    let headers = ["Host": "class.example", "Origin": "https://class.example"]
    let learner = try Learner(
      cookie: link.apply(name: "Ada", code: link.code, headers: headers).cookie, at: link)
    try learner.see("converged")
    try learner.type("get namespaces -o name")
    try learner.see("namespace/given")
    try learner.type("cat app/a.yaml")
    try learner.see("kind: Namespace")
    server.send(SIGTERM)
    #expect(server.wait() == 128 + SIGTERM && server.errors.contains("the class is saved"))
  }

  @Test func strangersGetNothing() throws {
    let folder = try TemporaryFolder()
    let served = try ServedClass("--seats", "2", in: folder)
    let link = served.link
    func status(_ name: String, _ headers: [String: String] = [:]) throws -> Int {
      try link.apply(name: name, code: link.code, headers: headers).status
    }
    func upgrade(_ cookie: String, origin: String? = link.origin) throws -> Int {
      var headers = ["Cookie": cookie]
      headers["Origin"] = origin
      return try LoopbackSocket(port: link.port).upgrade("/socket", headers: headers)
    }
    let cookie = try #require(try link.apply(name: "Ada", code: link.code).cookie)
    #expect(try upgrade(cookie) == 101)
    #expect(
      try [upgrade(""), upgrade(cookie + "x"), upgrade(String(cookie.dropLast()))] == [
        401, 401, 401,
      ])
    for origin in [nil, "null", "http://127.0.0.1:1", "http://other.example"] {
      #expect(try upgrade(cookie, origin: origin) == 403)
    }
    #expect(try status("Bo", ["Origin": "http://other.example"]) == 403)
    #expect(try status("Bo", ["Origin": "http://other.example", "Host": "other.example"]) == 421)
    for name in ["", " ", "\u{1B}[2J", "a\u{202E}b", String(repeating: "x", count: 41)] {
      #expect(try status(name) == 400)
    }
    #expect(try status(" ada ") == 409)
    try served.command("lock", expecting: "is locked")
    #expect(try status("Bo") == 403)
    try served.command("unlock", expecting: "is unlocked")
    #expect(try [status("Bo"), status("Cy")] == [200, 403])
    try served.command("release 1", expecting: "whoever joins")
    #expect(try [upgrade(cookie), status("Ada")] == [401, 200])
    try served.command("remove 2", expecting: "is removed")
    let guesses = try (0..<21).map { try link.apply(name: "Cy", code: "\($0)") }
    #expect(guesses.map(\.status) == Array(repeating: 403, count: 20) + [429])
    #expect(guesses.allSatisfy { $0.cookie == nil } && served.seats == [])
    #expect(!folder.read("class/class.json").contains(cookie.suffix(20)))
  }
}
