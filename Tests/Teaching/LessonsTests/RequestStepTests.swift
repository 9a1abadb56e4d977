import Lessons
import Testing

struct RequestStepTests {
  @Test func figuresAreFilledInAndVariablesAreLeft() throws {
    let text = """
      apiVersion: orrery/v1
      kind: Lesson
      metadata: {name: own, title: My lesson}
      cluster: {masters: 1, workers: 0}
      scenes:
      - title: First
        say: x
        setup:
        - kubectl: create deployment shop --image=nginx --replicas=0
        - let: {count: {etcd: voters}, host: {leader: etcd}}
        - kubectl: create configmap $(host)
        run:
        - request: {verb: patch, kind: deployments, group: apps, version: v1, dialsAnew: true,
            namespace: default, name: shop, patch: {format: merge, document: {spec: {replicas: $(count)}}}}
        - request: {verb: patch, kind: configmaps, version: v1, dialsAnew: true, namespace: default,
            name: $(host), patch: {format: merge, document: {data: {
              apply: "$$(A) $$$(B) $$(host)", bare: "$(HOST) $(echo $(host)) $( $$("}}}}
        - wait: 1s
        - {kubectl: "get deployment shop -o jsonpath=replicas={.spec.replicas}", show: true}
        - {kubectl: "get configmap $(host) -o jsonpath={.data.apply}/{.data.bare}", show: true}
      """
    let check = try LessonCheck(LessonReader.read(bytes: Array(text.utf8), file: "own.yaml"))
    #expect(check.lines.contains("     replicas=1"), "\(check.lines)")
    let data = "$(A) $$(B) $(host)/$(HOST) $(echo master-1) $( $("
    #expect(check.lines.contains("     " + data), "\(check.lines)")
  }
}
