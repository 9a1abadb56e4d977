import Basics
import Engine
import TestSupport
import Testing

@testable import Dashboard

/// With two faults at once, each answer has the cause and the repair of the one that it names.
@Suite struct TwoFaultTests {
  struct Mistake: CustomTestStringConvertible {
    let command: String
    /// Words by which a headline, a cause and a repair show that they are about it.
    let headline: String
    let cause: String
    let repair: String
    let question: String

    var testDescription: String { cause }
  }

  static let mistakes = [
    Mistake(
      command: "fail node/worker-1", headline: "worker-1 is off",
      cause: "cut the power of worker-1",
      repair: "heal node/worker-1", question: "node/worker-1"),
    Mistake(
      command: "set image deployment/web nginx=nginx:nope", headline: "nginx:nope",
      cause: "set image", repair: "deployment/web", question: "deployment/web"),
    Mistake(
      command:
        "ssh master-1 sed -i s/--leader-elect=true/--bad=1/ /etc/kubernetes/manifests/kube-controller-manager.yaml",
      headline: "unknown flag", cause: "kube-controller-manager.yaml",
      repair: "kube-controller-manager.yaml", question: "cluster"),
    Mistake(
      command: "fail process/master-1/kube-scheduler stop", headline: "kube-scheduler on master-1",
      cause: "kube-scheduler", repair: "kube-scheduler", question: "process/master-1/kube-scheduler"
    ),
    Mistake(
      command: "set selector service web app=other", headline: "app=other", cause: "set selector",
      repair: "service", question: "service/web"),
    Mistake(
      command: "ssh worker-2 echo 'kind: Pod' > /etc/kubernetes/manifests/door.yaml",
      headline: "door.yaml", cause: "door.yaml", repair: "door.yaml", question: "node/worker-2"),
    Mistake(
      command: "fail process/worker-3/kubelet stop", headline: "kubelet on worker-3",
      cause: "worker-3", repair: "worker-3", question: "node/worker-3"),
  ]

  /// A selector has no effect without the controller manager, so those two are not unrelated.
  static let related: Set = ["set selector", "kube-controller-manager.yaml"]

  static let pairs = mistakes.flatMap { first in
    mistakes.filter { $0.cause != first.cause && [$0.cause, first.cause] != related }.map {
      [first, $0]
    }
  }

  /// The causes and repairs that are not those of their headline's fault.
  private func strays(in answer: [String], _ pair: [Mistake]) -> [String] {
    let findings = answer.prefix { !$0.hasPrefix("why ") }.split(separator: "")
    return findings.flatMap { lines -> [String] in
      let headline =
        lines.first { ["  However: ", "  Also: "].contains(where: $0.hasPrefix) } ?? lines.first
        ?? ""
      guard let named = pair.first(where: { headline.contains($0.headline) }),
        let other = pair.first(where: { $0.command != named.command })
      else { return [] }
      return [("Cause: ", \Mistake.cause), ("Repair: ", \Mistake.repair)].flatMap { label, words in
        lines.filter { line in
          let isOwn = line.contains(named[keyPath: words]) && !line.contains(other[keyPath: words])
          return line.contains(label) && !isOwn
        }
      }
    }
  }

  @Test(
    .enabled(if: Repository.playsLongTests), arguments: Repository.sweep(pairs, takingEvery: 11))
  func causeAndRepairBelongToTheHeadline(pair: [Mistake]) {
    var desk = Desk.smallShop
    for mistake in pair {
      desk.command(mistake.command)
      desk.skip(seconds: 60)
    }
    let answers = (pair.map(\.question) + ["deployment/web"]).unique.map { desk.why($0) }
    for answer in answers {
      #expect(strays(in: answer, pair).isEmpty, "\(answer.joined(separator: "\n"))")
    }
    for answer in answers.prefix(pair.count).map({ $0.joined(separator: "\n") }) {
      #expect(pair.contains { answer.contains($0.headline) }, "\(answer)")
      #expect(answer.contains("Cause: ") && answer.contains("Repair: "), "\(answer)")
    }
  }

  @Test func aSwappedCauseIsFound() {
    let answer = ["worker-1 is off.", "  Cause: set image", "  Repair: heal node/worker-1"]
    #expect(strays(in: answer, Self.pairs[0]) == ["  Cause: set image"])
  }
}
