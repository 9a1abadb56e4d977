import Engine
import Inspection
import KubeAPI

extension Obstacle {
  /// Why a claim is not bound, or its volume is not mounted.
  package struct Storage: Sendable, Equatable {
    package enum Problem: Sendable, Equatable {
      case missing
      case lostVolume(String)
      case awaitsConsumer
      /// The pod that uses it was given its node without the scheduler.
      case consumerNotScheduled(pod: String)
      case noVolume(missingClass: String?)
      case noProvisioner(String)
      case awaitsProvisioner
      case awaitsBinding
      case awaitsClass
      /// `usable` is a class that could be made the default.
      case noDefaultClass(usable: ObjectReference?)
      case released(volume: ObjectReference, phase: String, formerClaim: String)
      case reserved(volume: String, otherClaim: String)
      case noDriver(String)
      case awaitsAttachment(node: String)
      case awaitsReportOfUse
      case attachedElsewhere(node: String, isNodeReady: Bool)
    }

    package let claim: ObjectKey
    package let problem: Problem
  }

  static func claim(_ key: ObjectKey, _ problem: Storage.Problem) -> Obstacle {
    .storage(Storage(claim: key, problem: problem))
  }
}

extension Obstacle.Storage: ObstacleWords {
  private var name: String { "claim \(claim.name)" }

  package var short: String {
    switch problem {
    case .missing: "the \(name) does not exist"
    case .lostVolume: "the \(name) has lost its volume"
    case .awaitsConsumer: "the \(name) waits for a pod"
    case .consumerNotScheduled: "a pod with a nodeName cannot bind the \(name)"
    case .noVolume(let missingClass?):
      "there is no StorageClass \(missingClass), and no volume matches"
    case .noVolume(nil), .released, .reserved: "no free volume matches the \(name)"
    case .noProvisioner(let provisioner): "the provisioner \(provisioner) does not run here"
    case .awaitsProvisioner, .awaitsBinding, .awaitsClass: "the \(name) is not bound yet"
    case .noDefaultClass: "there is no default StorageClass"
    case .noDriver(let driver): "the CSI driver \(driver) does not run here"
    case .awaitsAttachment(let node): "a volume is not attached to \(node) yet"
    case .awaitsReportOfUse: "a volume is being mounted"
    case .attachedElsewhere(let node, _): "\(node) still holds the volume of \(claim.name)"
    }
  }

  package var long: String {
    switch problem {
    case .missing: "\(name) does not exist"
    case .lostVolume(let volume): "\(name) has lost its volume \(volume)"
    case .awaitsConsumer:
      "\(name) is bound only when a pod is scheduled with it (WaitForFirstConsumer)"
    case .consumerNotScheduled(let pod):
      "pod \(pod) sets nodeName and so bypasses the scheduler, which alone can have \(name) bound (WaitForFirstConsumer)"
    case .noVolume(let missingClass):
      "no volume matches \(name)"
        + (missingClass.map { ", and there is no StorageClass \($0)" } ?? "")
    case .noProvisioner(let provisioner):
      "\(name) needs provisioner \(provisioner), which does not run in this cluster"
    case .awaitsProvisioner: "\(name) has no volume yet"
    case .awaitsBinding: "\(name) is not bound yet"
    case .awaitsClass: "\(name) has no class yet"
    case .noDefaultClass: "\(name) names no StorageClass, and the cluster has no default"
    case .released(let volume, let phase, let former):
      "the volume \(volume.key.name) is \(phase), and its claimRef still names the deleted claim \(former)"
    case .reserved(let volume, let other):
      "the volume \(volume) is reserved: its claimRef names claim \(other)"
    case .noDriver(let driver):
      "the volume of \(name) needs CSI driver \(driver), which does not run in this cluster"
    case .awaitsAttachment(let node): "the volume of \(name) is not attached to \(node) yet"
    case .awaitsReportOfUse:
      "the volume of \(name) is attached, but the kubelet has not reported it as in use yet"
    case .attachedElsewhere(let node, let isReady):
      "the ReadWriteOnce volume of \(name) is still attached to \(node)"
        + (isReady ? "" : ", which is not Ready")
    }
  }

  package var claims: [Claim] {
    [Claim.exists(ObjectReference(.persistentVolumeClaim, claim)).holding(problem != .missing)]
  }

  package var advice: Advice? {
    let makeDefault = ["\(StorageAnnotation.defaultClass)=true", "--overwrite"]
    return switch problem {
    case .missing: "Create the \(name)"
    case .awaitsConsumer: "Create a pod that uses the claim and has no nodeName"
    case .consumerNotScheduled: "Choose the node with a nodeSelector instead of nodeName"
    case .noVolume(let missingClass?):
      "Create the StorageClass \(missingClass), or a volume that matches"
    case .noVolume(nil): "Provide a volume that matches"
    case .noProvisioner:
      "Use provisioner \(CloudDriver.name), or create a matching PersistentVolume"
    case .noDefaultClass(let usable?):
      "Mark one as the default with \(usable.kubectl("annotate", with: makeDefault))"
    case .noDefaultClass(nil):
      "Create a default StorageClass with provisioner \(CloudDriver.name), or a matching PersistentVolume"
    case .released(let volume, _, _):
      "To reuse it with its data, run \(volume.patchSpec(#""claimRef":null"#))"
    case .noDriver: "Use a claim of the default class"
    case .attachedElsewhere(let node, isNodeReady: false):
      "Repair \(node) or, if it is powered off, run \(Command.markOutOfService(node))"
    case .lostVolume, .awaitsProvisioner, .awaitsBinding, .awaitsClass, .reserved,
      .awaitsAttachment, .awaitsReportOfUse, .attachedElsewhere(_, isNodeReady: true):
      nil
    }
  }
}
