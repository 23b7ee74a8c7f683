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
  proposers: {replicas: 3, resources: {limits: {memory: 1Gi}}, podTemplate: {labels: {team: a}}}
  learners: {replicas: 3, resources: {requests: {cpu: 2}}, podTemplate: {priorityClassName: high}, storage: {size: 5Gi}}
  clients: {replicas: 3, resources: {requests: {memory: 1Gi}}, podTemplate: {env: [{name: TZ, value: UTC}]}}
  placement: {learnerNodes: [a, b, c]}
