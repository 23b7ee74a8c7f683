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
  bootstrap: {fromBackup: {destination: {s3: {bucket: orders}}, at: "2026-12-18T14:05:00Z", revision: "7"}}
