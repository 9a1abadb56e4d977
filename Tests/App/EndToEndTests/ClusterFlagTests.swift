import Foundation
import TestSupport
import Testing

/// `--like` and `--images`.
struct ClusterFlagTests {
  private func run(_ steps: String, _ flags: [String], images: String = "[]") throws
    -> OrreryCommand
  {
    let folder = try TemporaryFolder()
    let (scenario, profiles) = (folder.url.path + "/s.yaml", folder.url.path + "/images.yaml")
    try "apiVersion: orrery/v1\nkind: Scenario\ntimeline:\n- until: converged\n\(steps)"
      .write(toFile: scenario, atomically: true, encoding: .utf8)
    try images.write(toFile: profiles, atomically: true, encoding: .utf8)
    defer { withExtendedLifetime(folder) {} }
    return try OrreryCommand(["run", scenario, "--images", profiles] + flags)
  }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: [("kind", "kind-control-plane"), ("minikube", "minikube")])
  func oneNodeTakesPods(tool: String, node: String) throws {
    let run = try run(
      """
      - kubectl: run web --image=nginx
      - expect: {pods: {name: web, node: \(node), ready: 1}, within: 1m}
      - kubectl: get storageclass
        output: standard (default)
      """, ["--like", tool])
    #expect(run.exitCode == 0, "\(run.output)\(run.errors)")
  }

  @Test func aTeachersProfileActs() throws {
    let run = try run(
      """
      - kubectl: run cart --image=example.com/cart:v1
      - kubectl: run next --image=example.com/cart:v2
      - wait: 30s
      - kubectl: exec cart -- wget -qO- localhost:8080
        output: cart on cart
      - kubectl: get pod next
        output: ImagePull
      """, ["--like", "kind"],
      images: """
        - names: example.com/cart
          tags: v1
          base: alpine
          command: [/cart]
          program: {names: cart, ports: [8080], body: "cart on {hostname}"}
        """)
    #expect(run.exitCode == 0, "\(run.output)\(run.errors)")
  }

  @Test func aBadProfileNamesItsLine() throws {
    let run = try run("", [], images: "- names: a\n  base: gentoo")
    #expect(
      run.exitCode == 2 && run.errors.contains("images.yaml:2:9: expected busybox"), "\(run.errors)"
    )
  }
}
