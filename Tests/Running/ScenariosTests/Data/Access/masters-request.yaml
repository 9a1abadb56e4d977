apiVersion: orrery/v1
kind: Scenario
metadata: {name: masters-request}
cluster: {masters: 1, workers: 0}
timeline:
  - until: converged
  # The request's subject is /CN=x/O=system:masters.
  - ssh: workstation
    run: |
      cat > request.yaml <<END
      apiVersion: certificates.k8s.io/v1
      kind: CertificateSigningRequest
      metadata: {name: x}
      spec:
        signerName: kubernetes.io/kube-apiserver-client
        usages: [client auth]
        request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlHa01GZ0NBUUF3SlRFS01BZ0dBMVVFQXd3QmVERVhNQlVHQTFVRUNnd09jM2x6ZEdWdE9tMWhjM1JsY25NdwpLakFGQmdNclpYQURJUUI2UnExOVZreHU5WHBocGw3WXUvTGxtUGZ0WmhwdVFHQ1FFZHpOd2RWeFBLQUFNQVVHCkF5dGxjQU5CQU1SNHlHNFVIeXNYOXgyQ1F5a21zdk1STWZPREg2QnpOUnh0TTc5cTh4L0xZd3dRWEpROEQzbmIKaG9ST1hFbGxkdmd5VXhGM0kxVGFZSHRTZ3lreWF3OD0KLS0tLS1FTkQgQ0VSVElGSUNBVEUgUkVRVUVTVC0tLS0tCg==
      END
      kubectl create -f request.yaml
    exitCode: 1
    output: system:masters group is not allowed
  - {ssh: workstation, run: "sed s/kubernetes.io/example.com/ request.yaml | kubectl create -f -", output: created}
