apiVersion: orrery/v1
kind: Scenario
cluster: {masters: 1, workers: 0}
timeline:
  - ssh: master-1
    run: |
      cat > /etc/kubernetes/pki/enc.yaml <<EOF
      kind: EncryptionConfiguration
      apiVersion: apiserver.config.k8s.io/v1
      resources: [{resources: [secrets], providers: [{aescbc: {keys: [{name: key1, secret: MDEyMzQ1Njc4OWFiY2RlZg==}]}}, {identity: {}}]}]
      EOF
      cp /etc/kubernetes/manifests/kube-apiserver.yaml /root
      sed -i 's|^\( *\)- kube-apiserver$|&\n\1- --encryption-provider-config=/etc/kubernetes/pki/enc.yaml|' /etc/kubernetes/manifests/kube-apiserver.yaml; sleep 40
  - kubectl: create secret generic s --from-literal=a=b
  - {etcdctl: get /registry/secrets/default/s, output: "k8s:enc:aescbc:v1:key1:"}
  - {kubectl: "get secret s -o jsonpath={.data.a}", output: "Yg=="}
  - {ssh: master-1, run: "cp /root/kube-apiserver.yaml /etc/kubernetes/manifests; sleep 40"}
  - {kubectl: get secret s, exitCode: 1, output: "identity transformer tried to read encrypted data"}
