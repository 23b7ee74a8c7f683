# For production: each acceptor on a host of its own, with sizes and limits. Insert your registry, storage class and bucket.
# Applications connect with the Secret production-user-app. secure.yaml gives each its own user and keys.
apiVersion: paxos.dev/v1alpha1
kind: PaxosCluster
metadata:
  name: production
spec:
  version: "0.9.0"
  image:
    repository: registry.example.com/paxos-node
    pullSecrets: [registry]
  acceptors:
    replicas: 5
    # Votes are small, and each is synced to disk: a fast disk makes fast writes.
    storage:
      size: 20Gi
      storageClassName: fast
    resources:
      requests: {cpu: 500m, memory: 256Mi}
      limits: {memory: 512Mi}
  proposers:
    replicas: 3
    resources:
      requests: {cpu: 500m, memory: 256Mi}
      limits: {memory: 512Mi}
  learners:
    replicas: 3
    # Space for value files, two snapshots and the log after them.
    storage:
      size: 50Gi
      storageClassName: fast
    # A learner holds keys and small values in memory, and caches larger values in the rest.
    resources:
      requests: {cpu: 500m, memory: 2Gi}
      limits: {memory: 4Gi}
  # With small values, at most a third of the memory limit. With values of 10 KB it may be 16384; see docs/operate/sizing.md.
  consensus:
    quotaMebibytes: 1024
  clients:
    replicas: 3
    resources:
      requests: {cpu: 250m, memory: 256Mi}
      limits: {memory: 512Mi}
  # The Secret has AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. For a cloud's role instead, see docs/reference/s3.md.
  backup:
    destination:
      s3: {bucket: example-backups, prefix: production, credentialsSecret: production-s3}
  # Applied again after a disaster, this restores the newest state. On the first day the archive is empty, and so is the store.
  bootstrap:
    fromBackup:
      destination:
        s3: {bucket: example-backups, prefix: production, credentialsSecret: production-s3}
      allowEmpty: true
  logging:
    format: json
  placement:
    acceptorSpread: Required
    topologyKey: kubernetes.io/hostname
