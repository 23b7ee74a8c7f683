apiVersion: paxos.dev/v1alpha1
kind: PaxosCluster
metadata:
  name: orders
spec:
  version: "0.8.0"
  image:
    repository: paxos-node
  acceptors:
    storage:
      size: 1Gi
  learners:
    replicas: 2
  placement:
    learnerNodes: [a, b, c]
