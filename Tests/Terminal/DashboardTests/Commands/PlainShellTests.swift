import Engine
import Session
import TestSupport
import Testing

@testable import Application
@testable import Dashboard

/// Plain mode types its lines into whichever shell is open.
struct PlainShellTests {
  private func transcript(_ script: String) -> String {
    var options = App.Options()
    options.spec = ClusterSpec(masters: 1, workers: 1)
    options.isPaused = true
    var app = App(options)
    app.session.set(.machine(nil))
    var narrator = Narrator(app)
    for line in script.split(separator: "\n") { narrator.submit(String(line)) }
    var said: [String] = []
    for turn in UInt64(1)...20_000 where !narrator.isStill {
      narrator.advance(now: turn * 50_000) { false }
      said += narrator.takeSentences()
    }
    #expect(narrator.isStill)
    return said.joined(separator: "\n")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func linesGoToTheShellUntilItExits() {
    let text = transcript(
      """
      ssh -o ConnectTimeout=5 worker-1
      echo first $(hostname)
      exit
      kubectl run -it --rm --restart=Never box --image=busybox -- sh
      echo second $(hostname)
      exit
      echo third $(hostname)
      ssh master-1 -q -- echo fourth $(hostname)
      """)
    for line in [
      "first worker-1", "second box", "third workstation", "fourth master-1", "pod \"box\" deleted",
    ] {
      #expect(text.contains(line), "\(text)")
    }
  }

  @Test(.enabled(if: Repository.playsLongTests))
  func aLineThatDoesNotEndIsShownInPieces() {
    let text = transcript(
      "kubectl run -it --rm --restart=Never box --image=busybox -- sh -c "
        + "'sleep 1; for i in $(seq 80); do sleep 0.1; printf OK!; done'")
    #expect(text.ranges(of: "OK!").count == 80 && text.ranges(of: "\n  OK!").count > 1, "\(text)")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aWatchGoesOnBesideTheNextCommand() {
    let text = transcript(
      """
      kubectl get configmaps --watch
      kubectl create configmap later
      sleep 1
      timeout 5 kubectl get nodes -w
      fail process/master-1/etcd
      y
      kubectl get secrets --request-timeout=3s
      """)
    for line in ["\n  kube-root-ca.crt ", "\n  later ", "\n  worker-1 ", "deadline exceeded"] {
      #expect(text.contains(line), "\(line): \(text)")
    }
  }

  @Test func aKeyCanBeMadeAndAValueInspected() {
    let text = transcript(
      """
      head -c 32 /dev/urandom | base64 | wc -c
      openssl rand -base64 32 | base64 -d | wc -c
      echo k8s:enc | hexdump -C
      touch found; find . -name found -exec echo '<{}>' ';'
      telepresence connect
      """)
    for line in [
      "\n  45\n  32\n", "<./found>", "elepresence: no such command",
      "00000000  6b 38 73 3a 65 6e 63 0a                           |k8s:enc.|",
    ] { #expect(text.contains(line), "\(line): \(text)") }
  }

  @Test(.enabled(if: Repository.playsLongTests)) func eachDebugContainerRunsItsOwnCommand() {
    let text = transcript(
      """
      kubectl run web --image=nginx
      kubectl wait --for=condition=Ready pod/web
      kubectl debug web -it --image=busybox -- echo one
      kubectl debug web -it --image=busybox --target=web -- ps
      """)
    #expect(text.contains("\n  one"), "\(text)")
    #expect(text.contains("    1 root      0:00 nginx"), "\(text)")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func whatAManifestSuppliesIsKept() {
    let text = transcript(
      """
      kubectl apply -f - <<END
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: ws.x.io}
      spec:
        group: x.io
        scope: Namespaced
        names: {plural: ws, kind: W}
        versions:
        - name: v1
          served: true
          storage: true
          schema:
            openAPIV3Schema:
              type: object
              properties:
                spec: {type: object, description: Its spec, properties: {size: {type: integer, description: Its size}}}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: t, annotations: {kubernetes.io/service-account.name: default}}
      type: kubernetes.io/service-account-token
      stringData: {token: my-token}
      END
      sleep 2
      kubectl explain ws.spec
      kubectl get secret t -o 'jsonpath={.data.token}' | base64 -d
      """)
    for line in ["  Its spec", "  Its size", "\n  my-token"] {
      #expect(text.contains(line), "\(line): \(text)")
    }
  }

  @Test(.enabled(if: Repository.playsLongTests)) func kubectlSaysWhatARealOneWould() {
    let text = transcript(
      """
      kubectl create deployment web --image=nginx
      kubectl set sa deployment/web shop
      kubectl get deployment web -o 'jsonpath=<{.spec.template.spec.serviceAccountName}>'
      kubectl cluster-info
      kubectl get sc,nodes
      kubectl get csr
      echo '{kind: StorageClass, apiVersion: storage.k8s.io/v1, metadata: {name: x}, provisioner: nfs}' | kubectl create -f -
      diff <(echo a) b
      """)
    for line in [
      "<shop>", "CoreDNS is running at", "/cloud-disk (default)", "requests that kubelets make",
      "the provisioner nfs is not simulated", "line 1, at `(echo a) b`",
    ] { #expect(text.contains(line), "\(line): \(text)") }
  }
}
