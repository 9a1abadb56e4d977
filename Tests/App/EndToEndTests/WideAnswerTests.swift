import Foundation
import TestSupport
import Testing

/// A task that says "only" refuses an answer that allows more, and takes any that does not.
struct WideAnswerTests {
  private static let front = "{podSelector: {matchLabels: {run: front}}}"

  /// Whether the condition holds after each of the steps.
  private func verdicts(of condition: String, setup: [String], steps: [String]) throws -> [Bool] {
    let trials = steps.flatMap { [$0, "wait: 1s", "expect: " + condition] }
    let timeline = (["until: converged"] + setup + trials).map { "\n  - " + $0 }.joined()
    let text = "apiVersion: orrery/v1\nkind: Scenario\ncluster: {masters: 1, workers: 1}\ntimeline:"
    let run = try OrreryCommand(["run", "-"], input: Data((text + timeline).utf8))
    return run.output.matches(of: /(?m)^(ok|FAIL)\s/).dropFirst().map { $0.1 == "ok" }
  }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: [("ingress", "from", "onlyFrom"), ("egress", "to", "onlyTo")])
  func policies(direction: String, field: String, key: String) throws {
    let peers = [
      Self.front: true,
      "{podSelector: {matchLabels: {tier: edge}}}": true,
      "{podSelector: {}}": false,
      "{podSelector: {matchLabels: {run: front}}, namespaceSelector: {}}": false,
      "{podSelector: {matchExpressions: [{key: run, operator: In, values: [front, x]}]}}": false,
      Self.front + ", {namespaceSelector: {matchLabels: {team: future}}}": false,
      Self.front + ", {ipBlock: {cidr: 192.0.2.0/24}}": false,
    ]
    let found = try verdicts(
      of: "{isolated: run=db, \(key): run=front}",
      setup: [
        "kubectl: run db --image=redis", "kubectl: run front --image=nginx -l run=front,tier=edge",
      ],
      steps: peers.keys.map {
        "apply: {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: db}, "
          + "spec: {podSelector: {matchLabels: {run: db}}, \(direction): [{\(field): [\($0)]}]}}"
      })
    #expect(found == Array(peers.values))
  }

  @Test func rights() throws {
    let steps = [
      ("create rolebinding a --clusterrole=lister --user=jane", true),
      ("create rolebinding b --clusterrole=view --user=jane", false),
      ("delete rolebinding b", true),
      ("create rolebinding c --clusterrole=lister --user=jane -n kube-public", false),
      ("delete rolebinding c -n kube-public", true),
      ("create clusterrolebinding d --clusterrole=lister --group=system:authenticated", false),
    ]
    let found = try verdicts(
      of: "{user: jane, canOnly: [list pods]}",
      setup: ["kubectl: create clusterrole lister --verb=list --resource=pods"],
      steps: steps.map { "kubectl: " + $0.0 })
    #expect(found == steps.map(\.1))
  }
}
