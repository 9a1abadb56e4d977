import SimulationKernel

extension World {
  /// Changes the rate of a host's clock, and reschedules the timers of its processes.
  mutating func setClockRate(of host: HostID, perMillion rate: Int64) {
    let owners: [ProcessID] = hosts[host].processes
    hosts[host].clock.setRate(perMillion: rate, at: now, timers: &wheel) { delivery in
      guard case .timer = delivery.payload else { return false }
      return owners.contains(ProcessID(delivery.target))
    }
  }
}
