import Engine

// What the user has broken or repaired, as a step's words.
extension Fault {
  var phrase: Phrase {
    switch (target, effect) {
    case (.host(let name), .powerOff), (.zone(let name), .powerOff):
      Phrase("cut", "the power of \(name)")
    case (.host(let name), .shutdown): Phrase("shut", "down \(name)")
    case (.host(let name), .cut), (.zone(let name), .cut): Phrase("cut", "\(name) off the network")
    case (.host(let name), .pressure(let resource)):
      Phrase("make", "\(name) run out of \(resource.noun)")
    case (.cloud(let name), .powerOff): Phrase("terminate", "the cloud's instance \(name)")
    case (.host(let name), .removeNetwork): Phrase("remove", "the CNI configuration of \(name)")
    case (.host(let name), .expireCertificates): Phrase("let", "the certificates of \(name) expire")
    case (.process, .stop): Phrase("stop", subject)
    case (.process, .terminate): Phrase("stop", subject, because: "it gets SIGTERM")
    case (.process, .pause) where target.role?.isControlPlane == true:
      Phrase("pause", subject, because: "in Orrery, no liveness probe restarts it")
    case (.process, .pause): Phrase("pause", subject)
    case (.process, .removeManifest): Phrase("remove", "the manifest of " + target.noun)
    case (.process, .overload(let cost)):
      Phrase("overload", target.noun, because: "each request takes \(cost.text)")
    case (.link, .cut): Phrase("cut", subject)
    case (.link, .loss(let percent)): Phrase("make", "\(subject) lose \(percent)% of its packets")
    case (.link, .flap(let up, let down)):
      Phrase("make", subject + " flap", because: "\(up.text) up, \(down.text) down")
    case (.disk(let name), .unsynced):
      Phrase("crash", "etcd on \(name)", because: "its unsynced writes are lost")
    case (.disk(let name), .corruptLog): Phrase("corrupt", "etcd's write-ahead log on \(name)")
    case (.disk(let name), .corruptValue): Phrase("corrupt", "a value in etcd on \(name)")
    case (.disk(let name), .lost): Phrase("replace", "etcd's disk on \(name) with an empty one")
    case (.clock, _): Phrase("change", target.noun, because: outcome)
    case (.container(let pod, _), .crash): Phrase("crash", "a container of \(pod.name)")
    case (.container(let pod, _), .oomKill):
      Phrase("make", "a container of \(pod.name) run out of memory")
    case (.disk, .full): Phrase("fill", target.noun)
    case (.disk, .slow), (.link, .delay): Phrase("slow", "down \(subject)", because: outcome)
    default: Phrase("disrupt", subject, because: outcome)
    }
  }

  /// `cut the power of worker-2`
  package var pastAction: String { "\(phrase.verb.past) \(phrase.object)" }

  /// Its description, without naming the target again.
  private var outcome: String {
    let rest = text.trimmingPrefix(target.noun)
    guard rest.count < text.count else { return text }
    return rest.first == ":" ? String(rest.dropFirst(2)) : "it" + rest
  }

  /// What is so while it lasts, as a clause.
  package var state: String {
    switch effect {
    case .pressure(let resource): "\(target.noun) is short of \(resource.noun)"
    case .expireCertificates: "the certificates of \(target.noun) have expired"
    case .terminate: "\(target.noun) is stopped"
    case .shutdown: "\(target.noun) is shutting down"
    case .cut where target.kind == .link: "\(subject) is cut"
    case .delay, .slow: "\(subject) is slow"
    case .loss(let percent): "\(subject) loses \(percent)% of its packets"
    case .flap: "\(subject) goes down and up"
    case .probes: "a probe of \(target.noun) is set to fail"
    default: text
    }
  }

  /// The same in a word or two, for its machine's card.
  package var label: String {
    switch effect {
    case .powerOff: "off"
    case .shutdown, .stop, .terminate: "stopping"
    case .cut: "link cut"
    case .delay: "slow link"
    case .loss: "lossy link"
    case .flap: "link flaps"
    case .pause: "paused"
    case .removeManifest: "no manifest"
    case .pressure(let resource): resource == .memory ? "low memory" : "low disk"
    case .removeNetwork: "no CNI"
    case .expireCertificates: "expired certificates"
    case .slow: "slow disk"
    case .full: "full disk"
    case .unsynced, .lost, .corruptLog, .corruptValue: "bad disk"
    case .offset, .jump, .rate: "bad clock"
    case .overload: "overloaded"
    case .crash, .oomKill, .probes: "failing"
    }
  }

  var subject: String {
    if let role = target.role, role == .kubelet || role == .loadBalancer {
      return "the \(role.longName) on \(target.place)"
    }
    guard case .link(let from, let to, let isOneWay) = target else { return target.noun }
    return isOneWay ? "the link from \(from) to \(to)" : "the link between \(from) and \(to)"
  }

  /// The words for ending it.
  var repair: Phrase {
    switch (target, effect) {
    case (.host(let name), .powerOff), (.host(let name), .shutdown), (.zone(let name), .powerOff):
      Phrase("power", "on \(name)")
    case (.host(let name), .cut), (.zone(let name), .cut): Phrase("reconnect", name)
    case (.cloud(let name), _):
      Phrase(
        "bring", "back \(name)", because: "a real cloud could only launch a new, empty instance")
    case (.host(let name), .pressure(let resource)): Phrase("free", "\(resource.noun) on \(name)")
    case (.host(let name), .removeNetwork): Phrase("put", "back the CNI configuration of \(name)")
    case (.host(let name), .expireCertificates): Phrase("renew", "the certificates of \(name)")
    case (.process, .removeManifest): Phrase("put", "back the manifest of " + target.noun)
    case (.process, .overload): Phrase("end", "the overload of " + target.noun)
    case (.process, .stop), (.process, .terminate): Phrase("allow", subject + " to start")
    case (.process, .pause): Phrase("resume", subject)
    default: Phrase("repair", subject)
    }
  }
}
