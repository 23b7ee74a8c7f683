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
  replicaOf: {endpoints: ["http://10.0.0.1:2379/", "https://[fd00::1]:65535"]}
