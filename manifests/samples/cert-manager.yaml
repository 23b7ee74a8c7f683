# Certificates from an issuer of cert-manager. It must sign URIs and provide its root in ca.crt, as a CA issuer does.
apiVersion: paxos.dev/v1alpha1
kind: PaxosCluster
metadata:
  name: orders
spec:
  version: "0.9.0"
  image:
    repository: paxos-node
  acceptors:
    storage:
      size: 1Gi
  tls:
    source: CertManager
    issuerRef: {name: corp-ca, kind: ClusterIssuer}
    serverNames: [orders.example.com]
