import Basics

package struct StorageClass: ObjectView {
  package static var kind: ResourceKind { .storageClass }
  package let object: APIObject
  package init(_ object: APIObject) { self.object = object }

  package var settings: JSONValue { .object(object.fields) }
  package var provisioner: String { settings.string("provisioner") }
  package var canProvision: Bool { provisioner != "kubernetes.io/no-provisioner" }
  package var allowsExpansion: Bool { settings.isTrue("allowVolumeExpansion") }

  package var waitsForConsumer: Bool {
    settings.string("volumeBindingMode") == "WaitForFirstConsumer"
  }

  package var isDefault: Bool {
    metadata.annotations[StorageAnnotation.defaultClass] == "true"
      || metadata.annotations[StorageAnnotation.betaDefaultClass] == "true"
  }

  /// Whether `allowedTopologies` admits a node with these labels.
  package func allows(_ labels: StringMap) -> Bool {
    let terms: [JSONValue] = settings.items("allowedTopologies")
    return terms.isEmpty
      || terms.map { $0.items("matchLabelExpressions") }.contains { rules in
        !rules.isEmpty
          && rules.allSatisfy {
            labels[$0.string("key")].map($0.strings("values").contains) == true
          }
      }
  }

  /// Of several default classes, the newest applies.
  package static func defaultClass(among classes: [StorageClass]) -> StorageClass? {
    classes.filter(\.isDefault).min {
      ($0.metadata.creationTimestamp ?? .powerOn) > ($1.metadata.creationTimestamp ?? .powerOn)
    }
  }

}

/// The CSI driver of the simulated cloud.
package enum CloudDriver {
  package static let name: String = "disk.csi.orrery"

  /// Provisioner names that are common in tutorials. The driver handles them too.
  private static let aliases: [String] = [
    "disk.csi.azure.com", "docker.io/hostpath", "ebs.csi.aws.com", "file.csi.azure.com",
    "hostpath.csi.k8s.io", "k8s.io/minikube-hostpath", "kubernetes.io/aws-ebs",
    "kubernetes.io/azure-disk", "kubernetes.io/azure-file", "kubernetes.io/gce-pd",
    "microk8s.io/hostpath", "pd.csi.storage.gke.io", "rancher.io/local-path",
  ]

  package static func serves(_ provisioner: String?) -> Bool {
    provisioner == name || aliases.contains { $0 == provisioner }
  }
}
