import Basics
import Engine
import KubeAPI
import Lessons
import SessionSupport
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Session

/// A saved demonstration tells what was done, and can be handed out.
@Suite(.enabled(if: Repository.playsLongTests)) struct DemonstrationTests {
  private func lesson(of desk: Desk, asksQuestions: Bool = true) throws -> Lesson {
    let draft = LessonDraft(desk.session, name: "demo", asksQuestions: asksQuestions)
    #expect(draft.omissions == [], "\(draft.text)")
    return try LessonReader.read(bytes: Array(draft.text.utf8), file: "demo.yaml")
  }

  @Test func aDeadNodeIsToldToItsEnd() throws {
    var desk = Desk(picture: (80, 24))
    desk.inject("node/worker-2")
    desk.pass(.seconds(120))
    desk.command("get nodes")
    desk.pass(.seconds(300))
    let lesson = try lesson(of: desk)
    // A look at the cluster does not keep a wait from ending its scene.
    #expect(
      lesson.scenes.dropFirst().map(\.title) == [
        "Waiting for the node controller", "Waiting for the taint-eviction controller",
      ])
    #expect(lesson.scenes.last?.explanation.contains("until its kubelet confirms") == true)
    let told = lesson.scenes.map(\.explanation).joined(separator: " ")
    #expect(told.contains(/NotReady.*evicts.*creates/.dotMatchesNewlines()), "\(told)")
    let endings = told.matches(of: /What it cost: .*% fail.*of 8 ready for 5m/)
    #expect(endings.count == 1, "\(told)")
    let questions = lesson.scenes.compactMap(\.prediction?.question)
    #expect(questions.count >= 2 && Set(questions).count == questions.count, "\(questions)")
    #expect(!lesson.scenes[1].explanation.contains("5m"), "it answers the next question")
    let check = try LessonCheck.onScreen(lesson, printsScreens: true)
    #expect(!check.lines.contains { $0.contains(/(grace|evict) +\d/) }, "\(check.lines)")
    #expect(check.passed && !check.lines.contains { $0.contains("WARN") }, "\(check.lines)")

    let silent = try self.lesson(of: desk, asksQuestions: false)
    #expect(silent.scenes.allSatisfy { $0.prediction == nil })

    let row = /\|.*marks worker-2 NotReady/
    #expect(try lesson.handout(isForTeacher: true).contains(row))
    let handout = try lesson.handout()
    #expect(!handout.contains(row) && !handout.contains("some requests fail"), "\(handout)")
  }

  @Test func aLostQuorumAsksAtTheFaultAndKeepsItsRefusedWrite() throws {
    var desk = Desk(picture: (80, 24))
    for master in ["master-2", "master-3"] {
      desk.loop.edit { $0.state.give(.fail(Fault(.host(master))), said: "") }
      desk.pass(.seconds(20))
    }
    desk.command("scale deployment web --replicas=9")
    desk.pass(.seconds(5))
    desk.command("heal all")
    desk.pass(.seconds(30))
    let lesson = try lesson(of: desk)
    let fault = try #require(lesson.scenes.first { $0.title.hasSuffix("master-3") })
    #expect(fault.prediction?.question.hasSuffix("how many requests succeed?") == true)
    let index = try #require(lesson.scenes.firstIndex { $0.title.hasPrefix("Try kubectl scale") })
    #expect(lesson.scenes[index...].allSatisfy { $0.prediction == nil })
    var loader = SceneLoader(lesson)
    let run = try loader.playModel(index).run
    #expect(run.passed && run.actions.contains { $0.showsOutput && !$0.output.contains("scaled") })
  }

  @Test func aSleepIsAWaitAndNoScene() throws {
    var desk = Desk(picture: (80, 24))
    desk.command("scale deployment web --replicas=7")
    desk.command("sleep 15")
    desk.pass(.seconds(20))
    let titles = try lesson(of: desk).scenes.map(\.title)
    #expect(titles.count == 1 && titles[0].hasPrefix("Scale"), "\(titles)")
  }

  @Test func hereDocumentsAreKeptAndATerminalIsSaidToBeLeftOut() throws {
    var bench = try Workbench()
    bench.run(
      "kubectl apply -f - <<EOF\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: here}\nEOF")
    bench.run("etcdctl txn <<EOF\n\nput /color green\n\n\nEOF")
    bench.run("etcdctl get /color")
    bench.type("kubectl create configmap elsewhere")
    let draft = LessonDraft(bench.session, name: "demo")
    let lesson = try LessonReader.read(bytes: Array(draft.text.utf8), file: "demo.yaml")
    var loader = SceneLoader(lesson)
    let (run, world) = try loader.playModel(lesson.scenes.count - 1)
    #expect(world.object(.configMap, ObjectKey(namespace: "default", name: "here")) != nil)
    #expect(run.actions.last?.output == "/color\ngreen\n", "\(draft.text)")
    #expect(lesson.scenes.last?.narration.hasSuffix("is left out here.") == true, "\(draft.text)")
    #expect(draft.omissions.count == 1 && !draft.text.contains("elsewhere"))
  }

  @Test func commandsThatSendNothingKeepTheirPlaces() throws {
    let lines = [
      "kubectl run a --imag=nginx", "etcdctl pt /a", "kubectl run a --image=nginx",
      "kubectl run b --image=nginx --dry-run=client -o yaml", "kubectl scale --replica=2",
      "kubectl apply -f missing.yaml",
    ]
    var bench = try Workbench()
    for line in lines { bench.run(line) }
    let draft = LessonDraft(bench.session, name: "demo")
    let lesson = try LessonReader.read(bytes: Array(draft.text.utf8), file: "demo.yaml")
    let commands = try lesson.handout().split(separator: "\n").filter { $0.hasPrefix("$ ") }
    #expect(commands.map { String($0.dropFirst(2)) } == lines, "\(draft.text)")
    #expect(draft.omissions == [])
  }

  /// The teacher's handout, and what each command prints in the lesson.
  private func saved(_ bench: Workbench, omissions: Int = 0) throws -> (
    handout: String, outputs: [String]
  ) {
    let draft = LessonDraft(bench.session, name: "demo")
    #expect(draft.omissions.count == omissions, "\(draft.text)")
    let lesson = try LessonReader.read(bytes: Array(draft.text.utf8), file: "demo.yaml")
    var loader = SceneLoader(lesson)
    let actions = try lesson.scenes.indices.flatMap { try loader.playModel($0).run.actions }
    return (try lesson.handout(isForTeacher: true), actions.map(\.output))
  }

  @Test func commandsStayAsTypedAndTheirFilesAsTheyWere() throws {
    let manifest = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n\ndata: {say: '$(one)'}\n"
    var bench = try Workbench(["app/a.yaml": manifest, "pin": "917"])
    let lines = [
      "kubectl apply -f app", "echo once >> motd", "kubectl create configmap b --from-file=motd",
      "kubectl create secret generic c --from-file pin",
      "etcdctl --endpoints=127.0.0.1:2379 snapshot save app/backup.db",
      "etcdutl snapshot status -w table app/backup.db",
      #"kubectl get configmap a b -o "jsonpath={.items[*].data.*}""#,
    ]
    for line in lines { bench.run(line) }
    try bench.write(Array("rubbish".utf8), to: "app/a.yaml")
    let (handout, outputs) = try saved(bench)
    #expect(handout.split(separator: "\n").filter { $0.hasPrefix("$ ") } == lines.map { "$ \($0)" })
    #expect(outputs.last == "$(one) once\n")
    #expect(handout.contains(manifest) && !handout.contains("917"), "\(handout)")
    #expect(!handout.contains("the application has"))
  }

  @Test func revisionsAndLeasesAreThoseOfTheLesson() throws {
    var bench = try Workbench()
    // The lesson leaves this out, and so has fewer revisions.
    bench.type("for name in a b c d e; do kubectl create configmap $name; done")
    bench.run("etcdctl put /color green")
    let green = try #require(bench.session.timeline.world.store?.get("/color")?.modRevision)
    let lease = try #require(
      bench.run("etcdctl lease grant 600").split(separator: " ").dropFirst().first)
    let lines = [
      "etcdctl txn <<EOF\nmod(\"/color\") = \"\(green)\"\n\nput /color red\n\n\nEOF",
      "etcdctl get /color --rev \(green) | tail -n 1", "etcdctl put /held yes --lease=\(lease)",
      "etcdctl compact \(green + 1)", "etcdctl get /color --rev=\(green)",
      "etcdctl get /color --rev=999999",
    ]
    for line in lines { bench.run(line) }
    let (handout, outputs) = try saved(bench, omissions: 1)
    let story = /SUCCESS.*green.*OK.*compacted revision.*has been compacted.*future revision/
    #expect(outputs.joined().contains(story.dotMatchesNewlines()), "\(outputs)")
    #expect(!handout.contains("--rev=\(green)"), "the lesson has other numbers")
  }

  @Test(arguments: [
    ("nodeSelector: {disk: ssd}", "the labels do not match"),
    ("resources: {requests: {cpu: 900}}", "there is too little CPU"),
    ("volumes: [{name: v, persistentVolumeClaim: {claimName: lost}}]", "\"lost\" not found"),
  ])
  func aPendingPodKeepsItsReason(demand: String, reason: String) throws {
    let pod =
      "{apiVersion: v1, kind: Pod, metadata: {name: fast}, "
      + "spec: {\(demand), containers: [{name: c, image: nginx}]}}"
    var bench = try Workbench(["pod.yaml": pod])
    bench.run("apply -f pod.yaml")
    bench.session.pass(.seconds(5))
    let said = try saved(bench).handout.split(separator: "\n").filter { $0.contains("no node") }
    #expect(said.count == 2 && said.allSatisfy { $0.contains(reason) }, "\(said)")
  }

  @Test func anExplanationHasTheTimesOfItsTable() throws {
    var desk = Desk(picture: (80, 24))
    let active = try #require(desk.state.timeline.world.leaders(of: "kube-scheduler").first)
    desk.inject("node/" + active)
    desk.pass(.seconds(30))
    let handout = try lesson(of: desk).handout(isForTeacher: true)
    let times = handout.matches(of: /After (\d+) seconds/).map(\.1)
    #expect(!times.isEmpty && times.allSatisfy { handout.contains("| \($0) s |") }, "\(handout)")
    #expect(!handout.contains("kind: Deployment"), "nobody has written the default application")
  }

  @Test func aRestoredPodIsNotCalledReady() throws {
    var bench = try Workbench()
    for line in [
      "create deployment shop --image=nginx", "etcdctl snapshot save a.db",
      "delete deployment shop",
    ] {
      bench.run(line)
      bench.session.pass(.seconds(20))
    }
    bench.session.start("etcdutl snapshot restore a.db", isConfirmed: true)
    bench.settle()
    let handout = try saved(bench).handout
    #expect(handout.contains(/What it cost: .*shop: 0 of 1 ready.*kubectl \(down/), "\(handout)")
  }

  @Test func aTitleStaysAsItIsTyped() throws {
    let title = #"The pod's "own" $(HOST) in *a*"#
    var desk = Desk(picture: (80, 24))
    desk.command("mark " + title)
    desk.command("create configmap settings")
    let lesson = try lesson(of: desk)
    #expect(lesson.scenes.map(\.title) == [title])
    #expect(try lesson.handout().contains(title.replacing("*", with: "\\*")))
  }

  @Test func aStatefulSetKeepsItsClaimAndItsHeadlessServiceIsNoOutage() throws {
    var desk = Desk(picture: (80, 24))
    desk.command("create service clusterip db --clusterip=None --tcp=80")
    desk.apply(
      """
      {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {serviceName: db,
       selector: {matchLabels: {app: db}},
       template: {metadata: {labels: {app: db}}, spec: {containers: [{name: c, image: nginx}]}},
       volumeClaimTemplates: [{metadata: {name: data},
         spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]}}
      """)
    desk.pass(.seconds(30))
    desk.command("delete pod db-0 --wait=false")
    desk.pass(.seconds(30))
    desk.command("scale statefulset db --replicas=0")
    desk.pass(.seconds(30))
    let lesson = try lesson(of: desk)
    #expect(lesson.scenes.last?.prediction?.question.contains("claim") == true)
    #expect(try LessonCheck.onScreen(lesson).passed)
    let told = lesson.scenes.map(\.explanation).joined(separator: " ")
    #expect(told.contains("name and claim") && !told.contains("requests fail"), "\(told)")
  }

  @Test func aWideTableLosesItsDullestColumns() {
    let table = "NAME   AGE   NODE       NOMINATED NODE\nweb    5s    worker-1   <none>"
    #expect(
      NarrowTable(table, width: 20)?.text.hasPrefix("NAME   NODE       \nweb    worker-1") == true)
    #expect(NarrowTable(table, width: 80) == nil)
    #expect(NarrowTable(table + "\nWarning: this is no row", width: 20) == nil)
  }

  @Test func whatIsHandedOutHasTheManifestsAndNoSecret() throws {
    var desk = Desk(picture: (80, 24))
    desk.apply(
      "{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {password: opensesame}}")
    desk.pass(.seconds(2))
    desk.command("create secret generic api --from-literal=token=swordfish")
    desk.pass(.seconds(2))
    desk.command("get secret db -o yaml")
    desk.pass(.seconds(2))
    let lesson = try lesson(of: desk)
    let handouts = [try lesson.handout(), try lesson.handout(isForTeacher: true)]
    #expect(handouts.allSatisfy { $0.contains("kind: Secret") }, "\(handouts)")
    for text in handouts + [try LessonPage(lesson).html()] {
      for value in ["opensesame", "b3BlbnNlc2FtZQ", "swordfish", "c3dvcmRmaXNo"] {
        #expect(!text.contains(value), "\(value)")
      }
    }
  }
}
