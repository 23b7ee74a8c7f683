# Where Bitnami's chart of etcd has a value of the same meaning, it has the same name.

# 1, 3, 5 or 7. It cannot change later.
replicaCount: 3
nameOverride: ""
fullnameOverride: ""
clusterDomain: cluster.local

# These also come from a parent chart. Its other global values are not read.
global:
  # It replaces any other registry.
  imageRegistry: ""
  imagePullSecrets: []
  # The first comes before persistence.storageClass, and the second after it.
  storageClass: ""
  defaultStorageClass: ""

image:
  # Put before a repository that names no registry.
  registry: ""
  repository: paxos-etcd
  # The chart's appVersion unless set.
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

# A new release gets a generated password, certificates between its members, and a network policy for its namespace.
# With true it gets none of them unless they are set below, so anybody can read and write it.
insecure: false

# The values that are commented out have no default. Left out, they and the Secrets' names stay as the release has them.
auth:
  # With create, a store without users gets root, and admits nobody else. Later passwords are set by 'etcdctl user passwd'.
  # A new release has it, unless it is a replica or clients must show a certificate.
  rbac:
    # create: true
    # Without these two, the password is generated, in the Secret that has the StatefulSet's name.
    rootPassword: ""
    existingSecret: ""
    existingSecretPasswordKey: etcd-root-password
  # The certificate must name the Service and *.NAME-headless.NAMESPACE.svc.DOMAIN. A renewed one is used without a restart.
  client:
    # secureTransport: true
    existingSecret: ""
    # Whether clients must show a certificate from the CA, whose common name is their user.
    # enableAuthentication: true
    certFilename: cert.pem
    certKeyFilename: key.pem
    # Only with enableAuthentication; ca.crt unless set.
    caFilename: ""
  # Mutual TLS between the members. It cannot be switched later.
  peer:
    # secureTransport: true
    # Without it, a certificate for ten years is generated, in the Secret NAME-peer.
    existingSecret: ""
    certFilename: cert.pem
    certKeyFilename: key.pem
    caFilename: ca.crt

# Continuous backup, to S3 or to a claim that all pods can mount.
archive:
  # s3://BUCKET/PREFIX?endpoint=URL&region=NAME
  url: ""
  existingClaim: ""
  # Secrets, with the keys AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY; key; and ca.crt.
  credentialsSecret: ""
  keySecret: ""
  caSecret: ""
  interval: 10s
  keep: 14d
  # Whether a cluster with empty claims restores the archive's latest state. With an empty archive it starts blank.
  restore: true

# Makes a new cluster a read-only replica of an etcd or of another cluster, until it is promoted.
replicaOf:
  endpoints: []
  user: root
  # Secrets, with the keys passwordKey; ca.crt; and tls.crt and tls.key.
  passwordSecret: ""
  passwordKey: etcd-root-password
  caSecret: ""
  certificateSecret: ""

autoCompactionMode: periodic
# A number of revisions if the mode is revision.
autoCompactionRetention: 1h
logLevel: info
# ETCD_ and PAXOS_ variables.
extraEnvVars: []

service:
  type: ClusterIP
  port: 2379
  peerPort: 2380
  annotations: {}

persistence:
  enabled: true
  # Empty for the default class, "-" for none.
  storageClass: ""
  accessMode: ReadWriteOnce
  size: 8Gi

# With OnDelete, a pod gets other values only when you delete it.
updateStrategy:
  type: RollingUpdate

pdb:
  create: true

# Only members reach the peer port. Without the two values below, the policy admits whom it did when the release was founded.
# By default that is the release's namespace, or everybody if service.type is not ClusterIP. Everybody may read the metrics.
networkPolicy:
  enabled: true
  # Those whose pods reach the client port, besides the release's own.
  # namespaces: [shop]
  # With true, everybody does. With false and no namespaces, only pods with the label NAME-client=true; that goes for the metrics too.
  # allowExternal: true

# The user and group are those of Bitnami's chart, so that the kubelet leaves the owners in one of its claims alone.
podSecurityContext:
  enabled: true
  runAsNonRoot: true
  runAsUser: 1001
  runAsGroup: 1001
  fsGroup: 1001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
containerSecurityContext:
  enabled: true
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}

# A large store takes minutes to load.
startupProbe: {enabled: true, periodSeconds: 2, timeoutSeconds: 5, failureThreshold: 900}
livenessProbe: {enabled: true, periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 6}
readinessProbe: {enabled: true, periodSeconds: 2, timeoutSeconds: 5, failureThreshold: 3}

resources:
  requests: {cpu: 100m, memory: 128Mi}
# With hard, no two members share a host. affinity replaces it.
podAntiAffinityPreset: soft
affinity: {}
nodeSelector: {}
tolerations: []
topologySpreadConstraints: []
priorityClassName: ""
podAnnotations: {}
podLabels: {}
# An existing one, for a cloud's workload identity.
serviceAccount:
  name: ""
