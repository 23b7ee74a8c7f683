apiVersion: paxos.dev/v1alpha1
kind: PaxosCluster
metadata:
  name: orders
spec:
  version: "0.8.0"
  image:
    repository: paxos-node
  layout: Combined
  acceptors: {storage: {size: 1Gi}}
  clients: {stopDelaySeconds: 9, service: {type: NodePort}}
  learners: {serviceAccount: {name: archive}}
  consensus: {trimCopies: 3}
