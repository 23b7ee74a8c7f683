# Every field, none with its default: a test fails when one is missing here.
apiVersion: paxos.dev/v1alpha1
kind: PaxosCluster
metadata:
  name: everything
  namespace: prod
  labels:
    team: storage
  annotations:
    example.com/owner: "someone, somewhere"
spec:
  version: 1.2.0-rc.1
  preferredLeaders: [proposer2, proposer1]
  replicaOf:
    endpoints: ["https://etcd1:2379", "https://etcd2:2379"]
    caSecret: etcd-ca
    certificateSecret: etcd-client
    user: copier
    passwordSecret: {name: etcd-user, key: phrase}
  image:
    repository: registry.example.com/paxos-node
    digest: sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
    pullPolicy: Always
    pullSecrets: [registry]
  acceptors:
    onDataLoss:
      policy: Wait
      nodeLossDelay: 7m
    replicas: 4
    allowEven: true
    storage:
      size: 20Gi
      maxSize: 100Gi
      storageClassName: fast
      reclaimPolicy: Delete
    resources:
      requests: {cpu: 250m, memory: 256Mi}
      limits: {cpu: "1.5", memory: 1G}
    podTemplate:
      labels: {example.com/role: voter}
      annotations: {example.com/duty: votes}
      tolerations: [{key: example.com/voters, operator: Exists, effect: NoExecute, tolerationSeconds: 60}]
      priorityClassName: voters
      affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: example.com/rack}]}}
      securityContext: {fsGroupChangePolicy: Always}
      env: [{name: ROLE, value: "voter"}]
      volumes: [{name: voters, secret: {secretName: voters}}]
      volumeMounts: [{name: voters, mountPath: /voters, readOnly: true}]
      nodeSelector: {disk: optane}
  proposers:
    replicas: 3
    resources:
      requests: {cpu: 50m, memory: 100M}
      limits: {cpu: 1, memory: 512Mi}
    podTemplate:
      labels: {example.com/role: orderer}
      annotations: {example.com/duty: orders}
      tolerations: [{key: example.com/orderers, value: "1"}]
      priorityClassName: orderers
      affinity: {podAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 3, podAffinityTerm: {topologyKey: rack}}]}}
      securityContext: {supplementalGroups: [7]}
      env: [{name: ROLE, value: orderer}]
      volumes: [{name: scratch, emptyDir: {sizeLimit: 1Mi}}]
      volumeMounts: [{name: scratch, mountPath: /scratch}]
      nodeSelector: {pool: orderers}
  learners:
    serviceAccount:
      annotations: {eks.amazonaws.com/role-arn: "arn:aws:iam::123456789012:role/orders"}
    replicas: 3
    storage:
      size: 30Gi
      maxSize: 200Gi
      storageClassName: large
      reclaimPolicy: Delete
    resources:
      requests: {cpu: 200m, memory: 1Gi}
      limits: {cpu: 2, memory: 4Gi}
    podTemplate:
      labels: {example.com/role: reader}
      annotations: {example.com/duty: reads}
      tolerations: [{key: example.com/readers}]
      priorityClassName: readers
      affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: example.com/rack}]}}
      securityContext: {runAsNonRoot: true, sysctls: [{name: net.core.somaxconn, value: "1024"}]}
      env: [{name: ROLE, value: reader}]
      volumes: [{name: readers, configMap: {name: readers, items: [{key: a, path: b, mode: 288}]}}]
      volumeMounts: [{name: readers, mountPath: /readers}]
      nodeSelector: {pool: readers}
  clients:
    replicas: 4
    stopDelaySeconds: 15
    service:
      type: LoadBalancer
      annotations:
        example.com/balancer: internal
      loadBalancerClass: example.com/inner
      loadBalancerSourceRanges: [10.0.0.0/8, "fd00::/8"]
      externalTrafficPolicy: Local
      trafficDistribution: PreferClose
    resources:
      requests: {cpu: 150m, memory: 200Mi}
      limits: {cpu: 1, memory: 1000000001}
    podTemplate:
      labels: {example.com/role: door}
      annotations: {example.com/duty: opens}
      tolerations: [{key: example.com/doors}]
      priorityClassName: doors
      affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, preference: {matchExpressions: [{key: edge, operator: Exists}]}}]}}
      securityContext: {runAsUser: 1000}
      env: [{name: ROLE, valueFrom: {configMapKeyRef: {name: roles, key: door, optional: true}}}]
      volumes: [{name: doors, persistentVolumeClaim: {claimName: doors}}]
      volumeMounts: [{name: doors, mountPath: /doors}]
      nodeSelector: {pool: doors}
  consensus:
    replaceAfterSeconds: 45
    watchProgressNotifyInterval: 5s
    maxTxnOps: 256
    maxRequestBytes: 1048576
    heartbeatMilliseconds: 50
    electionMinimumMilliseconds: 400
    electionMaximumMilliseconds: 900
    journalSegmentMebibytes: 128
    snapshotMebibytes: 256
    quotaMebibytes: 4096
    quotaCompaction: false
    autoCompactionMode: revision
    autoCompactionRetention: "10000"
    trimCopies: 3
  gossip:
    probeIntervalMilliseconds: 1000
    ackTimeoutMilliseconds: 300
    indirectProbes: 3
    suspicionMultiplier: 5
  logging:
    level: debug
    format: json
  placement:
    acceptorSpread: Required
    topologyKey: example.com/rack
    zoneSpread: Required
    nodeSelector:
      disk: nvme
      pool: store
    acceptorNodes: [n1, n2, n3, n4]
    learnerNodes: [n1, n2, n3]
  publish:
    webFrom: 8001
    clientFrom: 6001
    mode: Ingress
    endpointMode: VirtualIP
  swarm:
    encryptNetwork: true
    mtu: 1400
  networkPolicy:
    enabled: false
  network:
    ipFamilyPolicy: PreferDualStack
    ipFamilies: [IPv6, IPv4]
  podUser: Platform
  podTemplate:
    labels:
      example.com/tier: store
      team: storage
    annotations:
      example.com/note: costs $5
    tolerations: [{key: example.com/store, operator: Equal, value: "yes", effect: NoSchedule}]
    priorityClassName: stores
    affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: arch, operator: In, values: [arm64]}]}]}}}
    securityContext: {fsGroup: 2000}
    env: [{name: TZ, value: UTC}, {name: ROLE, value: any}]
    volumes: [{name: trust, projected: {sources: [{configMap: {name: trust}}]}}]
    volumeMounts: [{name: trust, mountPath: /etc/ssl/certs, readOnly: true}]
  backup:
    destination:
      s3:
        bucket: backups
        prefix: orders
        endpoint: "https://s3.example.com:9000"
        region: eu-west-1
        credentialsSecret: orders-s3
        caSecret: s3-ca
        addressing: Virtual
    keep: 36h
    intervalSeconds: 5
    encryptionSecret: orders-key
    verifySchedule: 0 3 * * 0
  bootstrap:
    fromBackup:
      destination:
        s3:
          bucket: old
          prefix: orders
          endpoint: "http://old.example.com"
          region: eu-north-1
          credentialsSecret: old-s3
          caSecret: old-ca
          addressing: Path
      encryptionSecret: orders-key
      clusterId: "00000000000000aa"
      timeline: "0000000b"
      allowEmpty: true
      at: "2026-12-18 14:05:00 +0100 CET"
  quotas:
  - {prefix: /registry/events/, size: 256Mi}
  page: {showKeys: true, public: true}
  insecure: true
  paused: true
