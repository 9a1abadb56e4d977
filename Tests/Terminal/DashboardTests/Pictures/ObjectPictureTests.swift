import Basics
import TestSupport
import Testing

@testable import Dashboard

/// The objects in the application's picture.
@Suite(.enabled(if: Repository.playsLongTests)) struct ObjectPictureTests {
  static let notes = """
    {apiVersion: v1, kind: Pod, metadata: {name: notes}, spec: {serviceAccountName: notes,
      volumes: [{name: d, persistentVolumeClaim: {claimName: data}}],
      containers: [{name: c, image: nginx, envFrom: [{configMapRef: {name: settings}}],
        volumeMounts: [{name: d, mountPath: /data}]}]}}
    """
  static let claim = """
    {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data},
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
    """

  private func words(_ desk: inout Desk) -> String {
    desk.pass(.seconds(20))
    return desk.text.replacing(/[ ]+/, with: " ")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aRunningClustersPictureShowsAWriteAtOnce() {
    var desk = Desk(picture: (200, 50))
    if desk.state.guidedPace != nil { desk.press("a") }
    desk.press("p space")
    desk.watch(seconds: 2)
    #expect(desk.state.isRunning && !desk.session.isSlow)
    desk.command("create configmap fresh")
    #expect(desk.text.contains(/ConfigMap fresh +no pod uses it/), "\(desk.text)")
  }

  @Test(arguments: [(120, 40), (200, 60)])
  func anObjectIsUnusedThenMissingThenOutdated(width: Int, height: Int) {
    var desk = Desk(picture: (width, height))
    if width < 160 { desk.press("p") }
    desk.command("create serviceaccount notes")
    desk.apply(Self.claim)
    var text = words(&desk)
    #expect(text.contains("account notes no pod uses it"), "\(text)")
    #expect(text.contains("claim data asks for 1Gi, and has no volume"), "\(text)")

    desk.apply(Self.notes)
    text = words(&desk)
    #expect(text.contains("· ConfigMap settings does not exist"), "\(text)")
    #expect(text.contains("claim data ─ volume ─ disk 1Gi, attached to worker-"), "\(text)")

    desk.command("create configmap settings --from-literal=colour=red")
    text = words(&desk)
    #expect(text.contains("ConfigMap settings as variables"), "\(text)")
    #expect(text.contains("account notes token, renewed in 4"), "\(text)")

    desk.command("label configmap settings checked=yes")
    #expect(!words(&desk).contains("but the pod"))
    desk.command(#"patch configmap settings -p '{"data":{"colour":"blue"}}'"#)
    text = words(&desk)
    #expect(text.contains("ConfigMap settings v3, but the pod started with v1"), "\(text)")
  }
}
