import Engine
import Inspection

extension ClusterView {
  /// What a component or machine does, in two sentences.
  package func purpose(of row: RowID) -> String? {
    switch row {
    case .member: Process.Role.etcd.purpose
    case .control(let role, _): role.purpose
    case .node(let name), .host(let name): host(named: name)?.role.purpose
    default: nil
    }
  }
}

extension Host.Role {
  var purpose: String {
    switch self {
    case .master:
      "A master (control plane node) runs the components that manage the cluster. "
        + "Like every node, it also runs a container runtime, a kubelet and kube-proxy."
    case .worker:
      "A worker node runs the pods of your applications. "
        + "Its kubelet and kube-proxy learn what to do by watching the API server."
    case .etcd:
      "This machine runs one member of an external etcd cluster. "
        + "It is not a Kubernetes node, and it keeps running when a master fails."
    case .loadBalancer: Process.Role.loadBalancer.purpose
    case .laptop: Process.Role.user.purpose
    case .cloud: Process.Role.cloud.purpose
    }
  }
}

extension Process.Role {
  var purpose: String {
    switch self {
    case .etcd:
      "etcd is the key-value store that holds the whole state of the cluster. "
        + "Its members elect a leader with Raft, and a write is committed once a majority has it."
    case .apiServer:
      "The API server authenticates, admits and validates requests, and tells watchers what "
        + "changed. It is the only component that talks to etcd."
    case .controllerManager:
      "The controller manager runs the loops that move the current state toward the desired state, "
        + "such as replacing lost pods. With leader election, one instance leads while the others "
        + "stand by."
    case .scheduler:
      "The scheduler picks a node for each pod that has none, by filtering and scoring the nodes. "
        + "It only records its choice through the API server; the kubelet starts the pod."
    case .cloudControllerManager:
      "The cloud controller manager connects the cluster to the cloud provider's API. "
        + "It sets up load balancers and routes, and removes nodes whose instances are gone."
    case .kubelet:
      "The kubelet makes sure that the pods assigned to its node are running. "
        + "It reports their status and the node's heartbeat to the API server."
    case .containerRuntime:
      "The container runtime pulls images, and starts and stops containers. "
        + "The kubelet controls it through the Container Runtime Interface (CRI)."
    case .kubeProxy:
      "kube-proxy turns Services and their endpoints into network rules on its node. "
        + "The rules send each connection for a Service to one of those endpoints."
    case .loadBalancer:
      "The load balancer gives kubectl and the workers one address for all API servers. "
        + "It checks each of them, and skips those that fail the check."
    case .cloud:
      "The cloud provider supplies instances, routes and load balancers. "
        + "Only the leading cloud controller manager calls its API."
    case .user:
      "kubectl turns your commands into requests to the API server. "
        + "After a write, :request steps through what happened to it."
    }
  }
}
