# Three pods with all roles, like three members of etcd. Together they request 384 MiB of memory and 12 GiB of disk.
# Applications connect with the Secret combined-user-app.
apiVersion: paxos.dev/v1alpha1
kind: PaxosCluster
metadata:
  name: combined
spec:
  version: "0.9.0"
  image:
    repository: paxos-node
  layout: Combined
  consensus:
    # What the memory limit holds if all values are small; see docs/operate/sizing.md.
    quotaMebibytes: 128
  # In this layout the acceptors are the only nodes.
  acceptors:
    replicas: 3
    resources:
      requests: {memory: 128Mi}
      limits: {memory: 512Mi}
    storage:
      size: 4Gi
