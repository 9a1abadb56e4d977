extension ResourceKind {
  public static let controllerRevision: ResourceKind = named("controllerrevisions")
  public static let cronJob: ResourceKind = named("cronjobs")
  public static let daemonSet: ResourceKind = named("daemonsets")
  public static let job: ResourceKind = named("jobs")
  public static let replicationController: ResourceKind = named("replicationcontrollers")
  public static let statefulSet: ResourceKind = named("statefulsets")
}
