import Basics
import CZlib
import Engine
import Foundation
import KubeAPI
import Testing

@testable import KubeGateway

@Suite(.serialized, .timeLimit(.minutes(5)))
struct ConnectionTests {
  @Test func theSPDYDictionaryIsIntact() {
    let bytes = SPDYHeaders.dictionary
    #expect(adler32(1, bytes, uInt(bytes.count)) == 0xE3C6_A7C2)
  }

  @Test func aMissingPermissionComesBeforeAMistake() async throws {
    try await ServedCluster.with { cluster in
      for (user, code) in [("jane", 403), ("kubernetes-admin", 404)] {
        let response = try await HTTPSClient(cluster, user: user).get("/api/v1/nothings")
        #expect(response.code == code)
      }
    }
  }

  @Test(.needs("kubectl", "tmux")) func aShellAnswersWhilePausedAndEndsAtARewind() async throws {
    try await ServedCluster.with { cluster in
      try await cluster.shell("kubectl run box --image busybox -- sleep 9999")
      try await cluster.pass(seconds: 30)
      try await cluster.inTerminal(#"sh -c "kubectl exec -it box -- sh; sleep 999""#) {
        try await cluster.press("''", until: "/ #")
        try await cluster.press("'sleep 5; echo is$((6*7))' Enter", until: "is42")
        try await cluster.timeline { $0.rewind(to: $0.now - .seconds(10)) }
        try await cluster.press("''", until: "the cluster was rewound")
      }
    }
  }

  @Test(.needs("kubectl", "curl"), arguments: [true, false])
  func portsAreForwardedAndProxied(inWebSocket: Bool) async throws {
    try await ServedCluster.with(speed: 10) { cluster in
      let output = try await cluster.shell(
        """
        kubectl run site --image nginx >&2
        kubectl wait --for condition=Ready pod/site --timeout 2m >&2
        kubectl get --raw /api/v1/namespaces/default/pods/site:80/proxy/ | grep -c '<title>'
        KUBECTL_PORT_FORWARD_WEBSOCKETS=\(inWebSocket) timeout -s KILL 60 \
          kubectl port-forward --address 127.0.0.1 site :80 >log 2>&1 &
        until grep -q . log; do sleep 0.1; done
        url=http://$(grep -om1 '127.0.0.1:[0-9]*' log)
        curl -s -Z --parallel-immediate --parallel-max 200 "$url/?[1-200]" | grep -c '<title>'
        curl -sk "https${url#http}" || wait $! || grep -q 'only HTTP' log
        """)
      #expect(output == "1\n200\n")
    }
  }

  @Test(.needs("kubectl", "curl")) func logsAndCommandsComeOverTheOlderWebSocketProtocols()
    async throws
  {
    try await ServedCluster.with(speed: 10) { cluster in
      let output = try await cluster.shell(
        """
        kubectl run box --image busybox -- sh -c 'echo logged; sleep 9999' >&2
        kubectl create clusterrolebinding all --clusterrole cluster-admin --serviceaccount default:default >&2
        kubectl wait --for condition=Ready pod/box --timeout 2m >&2
        pod=https://127.0.0.1:\(try cluster.port())/api/v1/namespaces/default/pods/box
        open() {
          curl -sk -m 3 --http1.1 -o - -H "Authorization: Bearer $(kubectl create token default)" \
            -H 'Connection: Upgrade' -H 'Upgrade: websocket' -H "Sec-WebSocket-Protocol: $1" \
            -H 'Sec-WebSocket-Version: 13' \
            -H 'Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==' "$pod/$2" | tr -cd 'a-zS\\n' || true
        }
        open binary.k8s.io log
        open channel.k8s.io 'exec?command=echo&command=ran&stdout=1'
        """)
      #expect(output == "logged\nran\n")
    }
  }

  @Test(.needs("kubectl")) func aWatchStartsBeforeItsKindWasFirstUsed() async throws {
    try await ServedCluster.with(speed: 10) { cluster in
      let client = try await HTTPSClient(cluster)
      let path = "/api/v1/namespaces/default/resourcequotas"
      let revision = try await client.get(path).json.revision
      try await cluster.shell("kubectl create configmap a; kubectl create quota q --hard pods=9")
      try await cluster.pass(seconds: 10)
      try #require(
        try await client.start(.GET, path + "?watch=1&resourceVersion=" + revision) == 200)
      #expect(try await client.next()?.string("type") == "ADDED")
    }
  }

  @Test(.needs("kubectl", "openssl")) func anApprovedCertificateLogsIn() async throws {
    try await ServedCluster.with(speed: 10) { cluster in
      let output = try await cluster.shell(
        """
        # The fourth argument ends each line of the field. With it, the PEM file has Windows' line ends.
        approve() {
          openssl req -new -nodes -keyout $1.key -subj /CN=$1/O=$2 -newkey $3 -out pem 2>/dev/null
          awk -v ORS="${4:+\\r}\\n" 1 pem >csr
          printf '%s\\n' --- "{apiVersion: certificates.k8s.io/v1, kind: CertificateSigningRequest,
            metadata: {name: $1}, spec: {request: \\"$(openssl base64 <csr | awk -v ORS="${4:-}" 1)\\",
            usages: [client auth],
            signerName: kubernetes.io/kube-apiserver-client}}" | kubectl create -f - >&2 || return
          kubectl certificate approve $1 >&2
        }
        approve root system:masters rsa:2048 2>refusal || true
        grep 'system:masters group is not allowed' refusal >&2
        approve ann dev rsa:2048
        approve bob ops 'ec -pkeyopt ec_paramgen_curve:P-256' '\\\\n'
        for user in ann bob; do
          kubectl wait csr/$user --for jsonpath='{.status.certificate}' >&2
          kubectl get csr $user -o jsonpath='{.status.certificate}' | base64 -d >$user.crt
          kubectl config set-credentials $user --client-key $user.key --client-certificate $user.crt >&2
          kubectl --user $user auth whoami -o jsonpath='{..username}={..groups[0]} '
        done
        """)
      #expect(output == "ann=dev bob=ops ")
    }
  }
}
