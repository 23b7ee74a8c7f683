# The smallest definition of a cluster. Everything else has a default; see 'kubectl explain pxc.spec' and docs/operate/kubernetes.md.
apiVersion: paxos.dev/v1alpha1
kind: PaxosCluster
metadata:
  name: minimal
spec:
  version: "0.6.0"
  image:
    repository: paxos-node
  acceptors:
    storage:
      size: 1Gi
