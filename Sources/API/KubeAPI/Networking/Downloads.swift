import CKubeData

/// The few URLs that every course fetches. Orrery answers them with its own stand-ins.
package enum Downloads {
  package static let gatewayAPI: String =
    "https://github.com/kubernetes-sigs/gateway-api/releases/latest/download/standard-install.yaml"
  package static let flannel: String =
    "https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml"

  /// Nil for any other URL.
  package static func text(at url: String) -> String? {
    let parts = url.split(separator: "/")
    guard parts.count > 3, parts[0] == "https:" else { return nil }
    let isGitHub = parts[1] == "github.com" || parts[1] == "raw.githubusercontent.com"
    switch parts[parts.count - 1] {
    case "standard-install.yaml" where isGitHub && parts[3] == "gateway-api":
      return String(cString: kube_data_gateway_api())
    case "kube-flannel.yml" where isGitHub && parts[3] == "flannel":
      return String(cString: kube_data_flannel())
    case "Release.key" where parts[1] == "pkgs.k8s.io":
      return "-----BEGIN PGP PUBLIC KEY BLOCK-----\nsimulated\n-----END PGP PUBLIC KEY BLOCK-----\n"
    default: return nil
    }
  }
}
