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
    case (.process, .stop), (.process, .terminate): Phrase("stop", target.noun)
    case (.process, .pause): Phrase("pause", target.noun)
    case (.link(let from, let to, _), .cut): Phrase("cut", "the link from \(from) to \(to)")
    case (.container(let pod, _), .crash): Phrase("crash", "a container of \(pod.name)")
    case (.container(let pod, _), .oomKill):
      Phrase("make", "a container of \(pod.name) run out of memory")
    case (.disk, .full): Phrase("fill", target.noun)
    case (.disk, .slow), (.link, .delay): Phrase("slow", "down \(subject)", because: outcome)
    default: Phrase("disrupt", subject, because: outcome)
    }
  }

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

  private var subject: String {
    guard case .link(let from, let to, _) = target else { return target.noun }
    return "the link from \(from) to \(to)"
  }

  /// The words for ending it.
  var repair: Phrase {
    switch (target, effect) {
    case (.host(let name), .powerOff), (.host(let name), .shutdown), (.zone(let name), .powerOff):
      Phrase("power", "on \(name)")
    case (.host(let name), .cut), (.zone(let name), .cut): Phrase("reconnect", name)
    case (.link(let from, let to, _), _): Phrase("repair", "the link from \(from) to \(to)")
    case (.process, .stop), (.process, .terminate): Phrase("allow", target.noun + " to start")
    case (.process, .pause): Phrase("resume", target.noun)
    default: Phrase("repair", target.noun)
    }
  }
}
