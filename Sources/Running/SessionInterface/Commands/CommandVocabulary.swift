import Engine
import Etcdctl
import Kubectl

/// The words of kubectl and etcdctl, for completion. The dashboard may ask at any time, and
/// nothing changes.
package enum CommandVocabulary {
  package static var kubectlNames: [String] { Array(KubectlInvocation.names) }
  package static var kubectlVerbs: [String] { KubectlInvocation.verbs }
  package static var rolloutSubcommands: [String] { KubectlInvocation.rolloutSubcommands }
  package static var etcdPrograms: [String] { EtcdctlInvocation.programs }

  package static func etcdWords(after words: [String], in world: World) -> [String] {
    EtcdctlInvocation.completions(
      after: words, hosts: world.etcdHosts, members: world.etcdMemberIDs)
  }
}
