import KubeAPI

/// Something of which a node has only so much.
enum CountedResource {
  case memory, cpu, ephemeralStorage, pods
  case scalar(String)

  var name: String {
    switch self {
    case .memory: "memory"
    case .cpu: "cpu"
    case .ephemeralStorage: "ephemeral-storage"
    case .pods: "pods"
    case .scalar(let name): name
    }
  }

  /// The one that is short on most of these nodes, or else that the pod would fill most.
  static func scarcest(
    for pod: PodInfo, on slots: [Int], _ cache: SchedulerCache, _ nominator: Nominator
  ) -> Self {
    let all: [Self] =
      [.memory, .cpu, .ephemeralStorage] + pod.requests.scalars.map { .scalar($0.name) }
    let requested = all.filter { $0.request(of: pod) > 0 }
    func shortages(of resource: Self) -> Int {
      slots.count { resource.share(with: pod, on: $0, cache, nominator) > 1 }
    }
    func fullest(_ resource: Self) -> Double {
      slots.map { resource.share(with: pod, on: $0, cache, nominator) }.max() ?? 0
    }
    if let short = (requested + [.pods]).max(by: { shortages(of: $0) < shortages(of: $1) }),
      shortages(of: short) > 0
    {
      return short
    }
    return requested.max { fullest($0) < fullest($1) } ?? .pods
  }

  func request(of pod: PodInfo) -> Int64 {
    switch self {
    case .memory: pod.requests.memory
    case .cpu: pod.requests.milliCPU
    case .ephemeralStorage: pod.requests.ephemeralStorage
    case .pods: pod.key.podSlots
    case .scalar(let name): pod.requests[scalar: name]
    }
  }

  func request(of pods: [PodInfo]) -> Int64 { pods.reduce(0) { $0 + request(of: $1) } }

  func capacity(of slot: Int, _ cache: SchedulerCache) -> Int64 {
    switch self {
    case .memory: cache.rows[slot].allocatableMemory
    case .cpu: cache.rows[slot].allocatableMilliCPU
    case .ephemeralStorage: cache.rows[slot].allocatableEphemeralStorage
    case .pods: cache.rows[slot].allowedPods
    case .scalar(let name): cache.details[slot].allocatable(name)
    }
  }

  func taken(on slot: Int, _ cache: SchedulerCache) -> Int64 {
    switch self {
    case .memory: cache.rows[slot].requestedMemory
    case .cpu: cache.rows[slot].requestedMilliCPU
    case .ephemeralStorage: cache.rows[slot].requestedEphemeralStorage
    case .pods: cache.rows[slot].podCount
    case .scalar(let name): cache.details[slot].requested[scalar: name]
    }
  }

  func value(_ amount: Int64) -> Basis.Value {
    switch self {
    case .memory, .ephemeralStorage: .bytes(amount)
    case .cpu: .millicores(amount)
    case .pods, .scalar: .count(Int(amount))
    }
  }

  /// How full the node would be with the pod. Above 1, the pod does not fit.
  private func share(
    with pod: PodInfo, on slot: Int, _ cache: SchedulerCache, _ nominator: Nominator
  ) -> Double {
    let held = request(of: nominator.pods(on: cache.details[slot].name, before: pod))
    return Double(taken(on: slot, cache) + held + request(of: pod))
      / Double(capacity(of: slot, cache))
  }
}
