# Only the required fields. The defaults give nine pods, which request 3.75 GiB of memory and 23 GiB of disk.
# For a smaller cluster, use combined.yaml. For all fields, see 'kubectl explain pxc.spec' and docs/operate/kubernetes.md.
apiVersion: paxos.dev/v1alpha1
kind: PaxosCluster
metadata:
  name: minimal
spec:
  version: "0.9.0"
  image:
    repository: paxos-node
  acceptors:
    storage:
      size: 1Gi
