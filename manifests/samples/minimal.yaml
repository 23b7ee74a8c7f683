# A small cluster with a node for each role: nine pods, which request 1,152 MiB of memory and 7 GiB of disk. combined.yaml needs three pods.
# Only version, image and acceptors.storage.size are required; see 'kubectl explain pxc.spec' and docs/operate/kubernetes.md.
apiVersion: paxos.dev/v1alpha1
kind: PaxosCluster
metadata:
  name: minimal
spec:
  version: "0.6.0"
  image:
    repository: paxos-node
  consensus:
    quotaMebibytes: 128
  # A node sizes its caches by its memory limit, and without one by its host's memory.
  proposers:
    resources: {limits: {memory: 512Mi}}
  clients:
    resources: {limits: {memory: 512Mi}}
  learners:
    resources: {limits: {memory: 512Mi}}
    storage:
      size: 2Gi
  acceptors:
    resources: {limits: {memory: 512Mi}}
    storage:
      size: 1Gi
