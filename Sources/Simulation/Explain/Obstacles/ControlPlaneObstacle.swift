import Basics
import Engine
import Inspection
import KubeAPI
import Raft

extension Obstacle {
  /// Why the control plane does not do its work.
  package enum ControlPlane: Sendable, Equatable {
    /// Bare machines, on which `kubeadm init` has not run.
    case noCluster
    case starting
    case noPodNetwork
    case noQuorum(Quorum)
    case noEtcdLeader
    /// The member that takes itself for etcd's leader reaches no other.
    case leaderCutOff(String, term: UInt64)
    /// The members of each cluster, of which there should be one.
    case splitEtcd([[String]])
    /// etcd takes no new member while these are out of reach.
    case joinBlocked(machine: String, by: [String])
    /// The kind of the first alarm, and a list of them with their members.
    case alarm(String, list: String)
    /// The members have started again with empty disks.
    case dataLost
    /// A new etcd cluster has begun in an empty data directory.
    case emptied
    case staleCaches([Process.Role])
    case balancerDown
    case noAPIServer
    /// One is ready, but the load balancer has yet to notice that, or a link is cut.
    case notThroughBalancer
    case noLeader(Process.Role)
  }

  package struct Quorum: Sendable, Equatable {
    package enum Cause: Sendable, Equatable {
      case onlyMasterOff(String)
      /// On the only master, so that nobody starts etcd.
      case kubeletDown(String)
      /// The quorum depends on a member that exits soon after each start.
      case fullDisk(String, ProcessStatus)
      case onlyMemberDown(ProcessStatus)
      case membersDown
    }

    package let healthy: Int
    package let voters: Int
    package let cause: Cause

    var needed: Int { Majority(of: voters).size }
  }
}

extension Obstacle.ControlPlane: ObstacleWords {
  /// A few words for the header.
  package var brief: String {
    switch self {
    case .noCluster: "no cluster yet"
    case .starting: "no control plane yet"
    case .noPodNetwork: "no pod network"
    case .noQuorum(let quorum):
      switch quorum.cause {
      case .onlyMasterOff: "no control plane"
      case .fullDisk: "etcd's disk full"
      case .kubeletDown, .onlyMemberDown, .membersDown: "no quorum"
      }
    case .noEtcdLeader: "no etcd leader"
    case .leaderCutOff: "etcd leader cut off"
    case .splitEtcd(let clusters): "\(clusters.count) etcd clusters"
    case .joinBlocked(let machine, _): "\(machine) cannot join"
    case .alarm(let kind, _): "alarm " + kind
    case .dataLost, .emptied: "etcd lost its data"
    case .staleCaches: "stale caches"
    case .balancerDown, .noAPIServer, .notThroughBalancer: "no API server"
    case .noLeader(let role):
      "no \(role == .controllerManager ? "controller" : role.longName) leader"
    }
  }

  package var short: String {
    switch self {
    case .noCluster: "there is no cluster until kubeadm init has run on a master"
    case .starting: "no node has registered yet"
    case .noPodNetwork: "a node stays NotReady until a network add-on configures it"
    case .noQuorum(let quorum):
      switch quorum.cause {
      case .onlyMasterOff(let name): "\(name), the only master, is off"
      case .kubeletDown(let name): "the kubelet on \(name) does not run"
      case .fullDisk(let name, let status):
        "the disk of \(name) is full, and etcd there \(status.predicate)"
      case .onlyMemberDown(let status): "etcd's only member \(status.predicate)"
      case .membersDown: "etcd has \(quorum.healthy) of \(quorum.voters) members and no quorum"
      }
    case .noEtcdLeader: "etcd has no leader"
    case .leaderCutOff(let name, _): "\(name) is cut off, but still thinks that it leads etcd"
    case .splitEtcd(let clusters): "etcd's members form \(clusters.count) separate clusters"
    case .joinBlocked(let machine, let members):
      "\(machine) cannot join while etcd's member on \(members.joined(separator: " and ")) cannot be reached"
    case .alarm(let kind, _): "etcd has raised the alarm \(kind)"
    case .dataLost: "etcd has lost its data"
    case .emptied: "etcd has started empty: the cluster's data is gone"
    case .staleCaches: "stale caches still hold the state from before the restore"
    case .balancerDown: "the load balancer is down"
    case .noAPIServer: "no API server is available"
    case .notThroughBalancer: "no ready API server is reached through the load balancer"
    case .noLeader(let role): "no \(role.longName) leads"
    }
  }

  package var long: String {
    switch self {
    case .noQuorum(let quorum):
      return
        "etcd has no quorum (\(quorum.healthy) of \(quorum.voters) members available, \(quorum.needed) needed)"
    case .noEtcdLeader: return "etcd is still electing a leader"
    case .splitEtcd(let clusters):
      let list = clusters.map { $0.joined(separator: " and ") }.joined(separator: "; ")
      return "etcd has split into \(clusters.count) separate clusters (\(list))"
    case .joinBlocked(_, let members):
      return "etcd takes no new member while its member \(members.joined(separator: " and ")) "
        + "is unhealthy"
    case .alarm(_, let list): return "etcd has raised alarm \(list)"
    case .staleCaches(let roles):
      let names = roles.map(\.name).joined(separator: ", ")
      return "the caches of \(names) hold the state from before the etcd restore"
    case .balancerDown: return "the load balancer is down, so clients cannot reach an API server"
    case .noAPIServer: return "no API server is available"
    case .noLeader: return "no replica has taken over the leader lease yet"
    case .noCluster, .starting, .noPodNetwork, .leaderCutOff, .dataLost, .emptied,
      .notThroughBalancer:
      return short
    }
  }

  /// What follows from it, as a clause.
  var consequence: String? {
    switch self {
    case .noQuorum(let quorum):
      switch quorum.cause {
      case .onlyMasterOff: "nothing can be changed"
      case .kubeletDown: "etcd does not start"
      case .fullDisk: nil
      case .onlyMemberDown, .membersDown: "nothing can be written"
      }
    case .alarm: "it stores nothing new"
    case .balancerDown: "workers reach no API server"
    case .dataLost: "the objects shown are those that it had"
    case .noCluster, .starting, .noPodNetwork, .leaderCutOff, .joinBlocked, .staleCaches,
      .noAPIServer, .notThroughBalancer, .noEtcdLeader, .splitEtcd, .noLeader,
      .emptied:
      nil
    }
  }

  package var claims: [Claim] {
    switch self {
    case .noQuorum(let quorum):
      switch quorum.cause {
      case .onlyMasterOff(let name): [.not(.powered(name)), .not(.writable)]
      case .fullDisk(let name, _): [.fault(.disk(name))]
      case .kubeletDown(let name): [.not(.running(.etcd, on: name)), .not(.writable)]
      case .onlyMemberDown, .membersDown: [.not(.writable)]
      }
    case .alarm, .noCluster: [.not(.writable)]
    case .noEtcdLeader: [.not(.leads(.etcd, on: nil))]
    case .leaderCutOff(let name, let term): [.member(name, .leader, term: term)]
    case .balancerDown, .noAPIServer, .notThroughBalancer:
      [.any([.not(.writable), .not(.serverReady)])]
    case .noLeader(let role): [.not(.leads(role, on: nil))]
    case .starting, .noPodNetwork, .joinBlocked: [.not(.nothingMissing)]
    case .splitEtcd(let clusters): [.etcdClusters(clusters.count)]
    case .dataLost: [.etcdFellBack]
    case .emptied: [.etcdStartedEmpty]
    case .staleCaches: [.etcdWasRestored]
    }
  }

  package var advice: Advice? {
    switch self {
    case .noCluster: "Run kubeadm init on a master"
    case .noPodNetwork: "Apply a network add-on"
    case .noQuorum(let quorum):
      switch quorum.cause {
      case .onlyMasterOff(let name): "Power \(name) on"
      case .kubeletDown(let name): "Read the kubelet's log on \(name)"
      case .fullDisk(let name, _): "Free the disk of \(name)"
      case .onlyMemberDown, .membersDown:
        "Bring back \(counted(quorum.needed - quorum.healthy, "etcd member"))"
      }
    case .splitEtcd: "Restore the same snapshot on every member, as one cluster"
    case .joinBlocked: "Repair that member, or remove it with etcdctl member remove"
    case .alarm: "Clear the cause, and disarm the alarm"
    case .dataLost, .emptied: "Restore a snapshot"
    case .staleCaches: "Restart the components"
    case .balancerDown: "Start the load balancer"
    case .noAPIServer: "Bring an API server back"
    case .noLeader(let role): "Bring a \(role.longName) back"
    case .starting, .noEtcdLeader, .leaderCutOff, .notThroughBalancer: nil
    }
  }
}
