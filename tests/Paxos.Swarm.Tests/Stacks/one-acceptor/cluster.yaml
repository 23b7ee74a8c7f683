apiVersion: paxos.dev/v1alpha1
kind: PaxosCluster
metadata:
  name: single
spec:
  version: "0.8.0"
  image:
    repository: registry.example.com:5000/store/paxos-node
  acceptors:
    replicas: 1
    storage:
      size: 1Gi
  proposers:
    replicas: 1
  learners:
    replicas: 1
  clients:
    replicas: 1
  publish:
    clientFrom: 6001
