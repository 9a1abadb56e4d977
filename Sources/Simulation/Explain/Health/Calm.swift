import Basics
import Engine
import Inspection
import KubeAPI

/// The words of NOW while nothing is unwell.
struct Calm {
  let facts: ClusterFacts
  let observation: Observation

  private var world: World { facts.world }

  /// From the longest form to the shortest.
  var forms: [Statement] {
    guard !observation.isEtcdOnly else {
      let text = "etcd runs here without Kubernetes, and has a leader."
      return [Statement(text, .leads(.etcd, on: nil))]
    }
    let unfinished = [runningJob, heldUpdate, pendingResize].compactMap(\.self)
    let verdict =
      unfinished.first ?? Statement("The cluster has all that was asked for.", .nothingMissing)
    let fault = FaultRemark(facts: facts).newest
    let remarks = [outsideLeaders, fault, cordons]
    var forms = [[verdict] + readyPods, [verdict]]
    if let remark = remarks.compactMap(\.self).first {
      // Beside a fault, that verdict would read as if the fault did no harm.
      if unfinished.isEmpty, remark == fault { forms = [] }
      forms = (forms + [readyPods, []]).map { [remark] + $0 }
    }
    return forms.compactMap(Statement.init(joining:))
  }

  private var runningJob: Statement? {
    let jobs = world.userObjects(.job).lazy.map(Job.init)
    guard let job = jobs.first(where: { $0.outcome == nil }) else { return nil }
    let done = world.completions(of: job)
    let desired = job.completions.map(Int.init)
    return Statement(
      "The Job \(job.key.name) is running: \(Trouble.Shortfall.progress(done, of: desired)).",
      .completions(job.reference, done, of: desired))
  }

  /// A StatefulSet is complete even while its strategy keeps pods on an old template.
  private var heldUpdate: Statement? {
    let wait = ControllerWaits(world).of("statefulset-controller").first(where: \.isIntended)
    return wait.map { Statement($0.short.asSentence, .all($0.claims)) }
  }

  private var pendingResize: Statement? {
    let condition = "PodResizePending"
    guard world.spec.isSmall,
      let pod = world.userObjects(.pod).first(where: {
        $0.pod?.status.conditions.isTrue(condition) == true
      })
    else { return nil }
    return Statement(
      "The resize of \(pod.key.name) is pending.", .condition(pod.reference, condition))
  }

  private var readyPods: [Statement] {
    let ready = observation.pods.readyCount
    guard ready > 0 else { return [] }
    let text = "\(counted(ready, "pod")) \(ready == 1 ? "is" : "are") ready."
    return [Statement(text, .usersReadyPods(ready))]
  }

  private var outsideLeaders: Statement? {
    let roles = [Process.Role.scheduler, .controllerManager].filter {
      world.outsideLeader(of: $0) != nil
    }
    let names = roles.compactMap(world.outsideLeader).unique
    guard !names.isEmpty else { return nil }
    let list = names.map { Actor(outside: $0).name }.joined(separator: " and ")
    return Statement(
      "\(list) \(names.count == 1 ? "leads" : "lead") from outside.",
      .all(roles.map { .not(.leads($0, on: nil)) }))
  }

  private var cordons: Statement? {
    let cordoned = observation.nodes.filter(\.isCordoned).map(\.name)
    guard let first = cordoned.first else { return nil }
    let subject = cordoned.count == 1 ? "\(first) is" : "\(cordoned.count) nodes are"
    let claims = cordoned.prefix(Trouble.mostClaimed).map(Claim.cordoned)
    return Statement(subject + " cordoned.", .all(claims))
  }
}
