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
  replicaOf: {endpoints: ["http://orders-client.other.svc:6001", "http://old-orders-client:6001"]}
