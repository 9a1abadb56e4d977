import KubeAPI

/// The words for a Warning Event. Its own message is only a detail.
struct WarningWording {
  /// The Event's reason, such as `FailedMount`.
  let reason: String
  let message: String

  func phrase(about object: String) -> Phrase {
    var phrase =
      switch reason {
      case "FailedMount": Phrase("fail", "to mount a volume for \(object)")
      case "FailedAttachVolume": Phrase("fail", "to attach a volume for \(object)")
      case "FailedBinding": Phrase("find", "no volume for \(object)")
      case "ProvisioningFailed": Phrase("fail", "to get a volume for \(object)")
      case "FailedPostStartHook": Phrase("see", "the postStart hook of \(object) fail")
      case "FailedPreStopHook": Phrase("see", "the preStop hook of \(object) fail")
      case "FailedCreatePodSandBox": Phrase("fail", "to create the sandbox of \(object)")
      case "NetworkNotReady":
        Phrase("fail", "to set up the network of \(object)")
      case "SyncLoadBalancerFailed", "UpdateLoadBalancerFailed":
        Phrase("fail", "to set up the load balancer of \(object)")
      case "DeadlineExceeded": Phrase("give", "up on \(object)")
      default: Phrase("report", "a problem with \(object) (\(reason))")
      }
    phrase.detail = message
    return phrase
  }

}
