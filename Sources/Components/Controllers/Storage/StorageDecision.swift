import Basics
import KubeAPI

package enum StorageDecision: ControllerDecision {
  case binds(volume: String)
  case unbinds
  case assignsDefaultClass(String)
  case requestsVolume(provisioner: String)
  case changesPhase(from: String, to: String, because: String)
  case reclaims(policy: String)
  case provisioned(size: String, zone: String?)
  case expanded(from: String, to: String)
  case attaches(node: String, pod: String)
  case awaitsDetach(from: String, wanted: String)
  case detaches(node: String, DetachCause)
  case attached(volume: String, node: String)
  case detached(volume: String, node: String)
  case liftsProtection
  case createsClaim(pod: String)

  package enum DetachCause: Sendable, Equatable { case unmounted, outOfService, timedOut(Span) }

  package var telling: Telling {
    switch self {
    case .binds, .unbinds, .assignsDefaultClass, .provisioned, .expanded, .createsClaim: .atWrite
    case .changesPhase(_, "Bound", _), .changesPhase(_, "Available", _): .housekeeping
    case .changesPhase: .atStatusWrite
    case .attaches, .detaches: .atWrite
    case .reclaims, .awaitsDetach: .atOnce
    case .requestsVolume, .attached, .detached, .liftsProtection: .housekeeping
    }
  }

  package func text(about subject: ObjectReference?) -> String {
    let noun: String = subject?.kind == .persistentVolumeClaim ? "claim" : "volume"
    let object: String = "\(noun) \(subject?.name ?? "")"
    return switch self {
    case .binds(let volume): "binds \(object) to volume \(volume)"
    case .unbinds: "unbinds \(object): its claim is bound to another volume"
    case .assignsDefaultClass(let name): "gives \(object) the default class \(name)"
    case .requestsVolume(let provisioner): "asks \(provisioner) for a volume for \(object)"
    case .changesPhase(_, let phase, let reason): "marks \(object) \(phase): \(reason)"
    case .reclaims(let policy): "reclaims \(object): its claim is gone and its policy is \(policy)"
    case .provisioned(let size, let zone):
      "provisioned \(size) for \(object)" + (zone.map { " in " + $0 } ?? "")
    case .expanded(let old, let new): "expanded \(object) from \(old) to \(new)"
    case .attaches(let node, let pod): "attaches the volume of pod \(pod) to \(node)"
    case .awaitsDetach(let holder, let node):
      "cannot attach a volume to \(node) while it is attached to \(holder) (Multi-Attach)"
    case .detaches(let node, .unmounted): "detaches a volume from \(node): no pod there uses it"
    case .detaches(let node, .outOfService):
      "force-detaches a volume from \(node): the node is out of service"
    case .detaches(let node, .timedOut(let wait)):
      "force-detaches a volume from \(node): no unmount was confirmed in \(wait.brief)"
    case .attached(let volume, let node): "attached \(volume) to \(node)"
    case .detached(let volume, let node): "detached \(volume) from \(node)"
    case .liftsProtection: "allows the deletion of \(object): nothing uses it"
    case .createsClaim(let pod): "creates \(object) for an ephemeral volume of pod \(pod)"
    }
  }

  package var comparison: (desired: String, current: String)? {
    switch self {
    case .binds: ("Bound", "Pending")
    case .requestsVolume, .provisioned: ("1 volume", "0")
    case .createsClaim: ("1 claim", "0")
    case .changesPhase(let old, let new, _), .expanded(let old, let new): (new, old)
    case .attaches(let node, _), .attached(_, let node): ("on \(node)", "detached")
    case .awaitsDetach(let holder, let node): ("on \(node)", "on \(holder)")
    case .detaches(let node, _), .detached(_, let node): ("detached", "on \(node)")
    case .reclaims: ("reclaimed", "Released")
    case .liftsProtection: ("deleted", "exists")
    case .unbinds, .assignsDefaultClass: nil
    }
  }
}
