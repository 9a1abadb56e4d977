extension PodSpec {
  /// The containers that `kubectl debug` has added. They are never restarted.
  public var ephemeralContainers: [Container] {
    (carried["ephemeralContainers"]?.arrayValue ?? []).map {
      var container = Container(json: $0)
      container.restartPolicy = "Never"
      return container
    }
  }

  /// Counts through the init containers, the regular ones and the ephemeral ones.
  public func container(at index: Int) -> Container {
    if index < initContainers.count { return initContainers[index] }
    let regular = index - initContainers.count
    return regular < containers.count
      ? containers[regular] : ephemeralContainers[regular - containers.count]
  }
}
