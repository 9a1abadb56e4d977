import ControllerRuntime

extension ReconcileOutcome {
  /// For a workload that has all its pods, and can only wait for them to become available.
  init(pods: Int32, ready: Int32, available: Int32, minReadySeconds: Int32) {
    if ready < pods {
      self = .waiting(.podsNotReady(Int(pods - ready)))
    } else {
      self = available < pods ? .waiting(.minReadySeconds(minReadySeconds)) : .done
    }
  }
}
