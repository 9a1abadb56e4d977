/// The order in which findings are told, from last to first.
enum Urgency: Sendable, Comparable {
  case suspended, staleConfiguration, stillTerminating, forbidden, unmetGoal, kubectlOnNode
  case unfinishedJob, workloadDNS, unfinishedRollout
  case someRequests, ownCalls, requestsOfClient, somePodsUnready
  /// All requests from inside the cluster fail, or some from outside.
  case manyRequests
  case unstablePods, kubeProxy, allOutsideRequests, noPodReady
  case component, node, newPods, clusterDNS, slowWrites, staleCaches, splitEtcd, someWrites,
    allWrites, lostData
}
