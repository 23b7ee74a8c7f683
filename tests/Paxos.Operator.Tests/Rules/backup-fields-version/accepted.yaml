apiVersion: paxos.dev/v1alpha1
kind: PaxosCluster
metadata:
  name: orders
spec:
  version: "0.6.0"
  image:
    repository: paxos-node
  acceptors:
    storage:
      size: 1Gi
  bootstrap: {fromBackup: {destination: {s3: {bucket: orders}}, allowEmpty: true, timeline: "0000000a", at: "2026-12-18 14:05:00+00"}}
