apiVersion: paxos.dev/v1alpha1
kind: PaxosCluster
metadata:
  name: orders
spec:
  version: "0.8.0"
  image:
    repository: paxos-node
  acceptors:
    replicas: 5
    storage:
      size: 50Gi
    resources:
      requests:
        cpu: 500m
        memory: 512Mi
      limits:
        cpu: 2
        memory: 1Gi
  learners:
    replicas: 3
  placement:
    acceptorSpread: Required
    acceptorNodes: [host-a, host-b, host-c, host-d, host-e.example.com]
    learnerNodes: [host-a, host-b, host-c]
  publish:
    webFrom: 8001
    clientFrom: 6001
