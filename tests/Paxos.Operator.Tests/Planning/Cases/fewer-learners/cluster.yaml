apiVersion: paxos.dev/v1alpha1
kind: PaxosCluster
metadata:
  name: orders
spec:
  version: "0.8.0"
  image:
    repository: paxos-node
  acceptors:
    replicas: 3
    storage:
      size: 1Gi
  learners:
    replicas: 2
