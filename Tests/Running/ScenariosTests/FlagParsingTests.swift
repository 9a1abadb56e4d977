import TestSupport
import Testing

/// The components read their command lines as pflag does, and etcd as Go's `flag` does.
struct FlagParsingTests {
  private func adding(_ words: String..., to component: String) -> String {
    let edits = words.map {
      "sed -i '/^    image: /i\\    - \($0)' /etc/kubernetes/manifests/\(component).yaml"
    }
    return "- ssh: master-1\n  run: |\n    \(edits.joined(separator: "; "))\n- wait: 40s\n"
  }

  private func log(of component: String, has text: String) -> String {
    """
    - ssh: master-1
      run: crictl logs $(crictl ps -a -q --name \(component) | head -1)
      output: "\(text)"
    """
  }

  @Test func aRepeatedListAddsUp() throws {
    try expectPasses(
      adding("--controllers=-replicaset", to: "kube-controller-manager") + """
        - kubectl: create deployment web --image=nginx
        - wait: 10s
        - {kubectl: get replicasets -o name, output: replicaset.apps/web}
        - expect: {pods: {count: 0}}
        """)
  }

  @Test func aClustersOwnFlagReplacesKubeadmsList() throws {
    try expectPasses(
      """
      - ssh: master-1
        run: grep -c -e --controllers= /etc/kubernetes/manifests/kube-controller-manager.yaml | sed s/^/lines:/
        output: "lines:1"
      """,
      cluster: "masters: 1, workers: 1, flags: {kube-controller-manager: {controllers: '*,-job'}}")
  }

  @Test func oneDashBeginsShortFlags() throws {
    try expectPasses(
      adding("-leader-elect=true", to: "kube-scheduler")
        + log(of: "kube-scheduler", has: "unknown shorthand flag: 'l' in -leader-elect=true"))
  }

  @Test func aBooleanTakesNoNextWord() throws {
    try expectPasses(
      adding("--profiling", "x", to: "kube-scheduler")
        + log(of: "kube-scheduler", has: "does not take any arguments"))
  }

  @Test func etcdTakesOneDashAndOthersTheNextWord() throws {
    try expectPasses(
      adding("-heartbeat-interval=120", to: "etcd")
        + adding("--leader-elect-retry-period", "3s", to: "kube-scheduler") + """
          - kubectl: run one --image=nginx
          - {until: {pods: {name: one, ready: 1}}, within: 3m}
          """)
  }

  @Test func aSnapshotThatHasBeenAppendedToIsRefused() throws {
    try expectPasses(
      """
      - ssh: master-1
        run: |
          cd /etc/kubernetes/pki/etcd
          etcdctl --cacert=ca.crt --cert=server.crt --key=server.key snapshot save /root/s.db
          echo damage >>/root/s.db
      - ssh: master-1
        run: etcdutl snapshot restore /root/s.db --data-dir /var/lib/restored
        exitCode: 1
        output: snapshot missing hash
      """)
  }
}
