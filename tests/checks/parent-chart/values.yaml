# Every key that either chart sets, except the image's name.
etcd:
  enabled: true
  name: etcd
  prefix: /app
  timeout: 30
  replicaCount: 3
  image: {registry: registry.example.com, pullPolicy: IfNotPresent}
  auth:
    rbac: {enabled: false, create: true, rootPassword: hunter2}
    tls: {enabled: false, existingSecret: "", certFilename: "", certKeyFilename: "", verify: true, sni: ""}
    token: {enabled: false}
  containerSecurityContext: {enabled: false}
  pdb: {create: false}
  service: {type: ClusterIP, port: 2379, peerPort: 2380}
  persistence: {enabled: true, storageClass: null, accessMode: ReadWriteOnce, size: 2Gi}
  livenessProbe: {enabled: true, timeoutSeconds: 10}
  readinessProbe: {enabled: true, periodSeconds: 20, timeoutSeconds: 10}
  autoCompactionMode: revision
  autoCompactionRetention: "1000"
  extraEnvVars:
    - {name: ETCD_QUOTA_BACKEND_BYTES, value: "4294967296"}
    - {name: ETCD_HEARTBEAT_INTERVAL, value: "500"}
    - {name: ETCD_ELECTION_TIMEOUT, value: "2500"}
