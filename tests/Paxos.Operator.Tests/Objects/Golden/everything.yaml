apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations:
    paxos.dev/applied-hash: "881002186ae51695"
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: everything
    app.kubernetes.io/managed-by: paxos-operator
    paxos.dev/cluster: everything
  name: everything-node
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: everything
    uid: "11111111-2222-3333-4444-555555555555"
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations:
    eks.amazonaws.com/role-arn: "arn:aws:iam::123456789012:role/orders"
    paxos.dev/applied-hash: "0805dca215c847a0"
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: everything
    app.kubernetes.io/managed-by: paxos-operator
    paxos.dev/cluster: everything
  name: everything-learner
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: everything
    uid: "11111111-2222-3333-4444-555555555555"
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    paxos.dev/acceptors: "4"
    paxos.dev/defaults: "0.9"
    paxos.dev/security: "{\"tls\":{\"source\":\"None\"},\"auth\":{\"enabled\":false},\"addedAuth\":\"none\",\"insecure\":true}"
    paxos.dev/applied-hash: "6bf66c279cc7eb10"
  labels:
    paxos.dev/cluster: everything
    paxos.dev/role: acceptor
    paxos.dev/node: acceptor1
    paxos.dev/cluster-id: "00c0ffee00c0ffee"
  name: everything-acceptor1-g1
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: everything
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: "20Gi"
  storageClassName: fast
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    paxos.dev/acceptors: "4"
    paxos.dev/defaults: "0.9"
    paxos.dev/security: "{\"tls\":{\"source\":\"None\"},\"auth\":{\"enabled\":false},\"addedAuth\":\"none\",\"insecure\":true}"
    paxos.dev/applied-hash: "469bfed5973acbc6"
  labels:
    paxos.dev/cluster: everything
    paxos.dev/role: acceptor
    paxos.dev/node: acceptor2
    paxos.dev/cluster-id: "00c0ffee00c0ffee"
  name: everything-acceptor2-g1
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: everything
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: "20Gi"
  storageClassName: fast
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    paxos.dev/acceptors: "4"
    paxos.dev/defaults: "0.9"
    paxos.dev/security: "{\"tls\":{\"source\":\"None\"},\"auth\":{\"enabled\":false},\"addedAuth\":\"none\",\"insecure\":true}"
    paxos.dev/applied-hash: e42f53b90aeff26a
  labels:
    paxos.dev/cluster: everything
    paxos.dev/role: acceptor
    paxos.dev/node: acceptor3
    paxos.dev/cluster-id: "00c0ffee00c0ffee"
  name: everything-acceptor3-g1
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: everything
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: "20Gi"
  storageClassName: fast
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    paxos.dev/acceptors: "4"
    paxos.dev/defaults: "0.9"
    paxos.dev/security: "{\"tls\":{\"source\":\"None\"},\"auth\":{\"enabled\":false},\"addedAuth\":\"none\",\"insecure\":true}"
    paxos.dev/applied-hash: d9905aa54fc56293
  labels:
    paxos.dev/cluster: everything
    paxos.dev/role: acceptor
    paxos.dev/node: acceptor4
    paxos.dev/cluster-id: "00c0ffee00c0ffee"
  name: everything-acceptor4-g1
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: everything
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: "20Gi"
  storageClassName: fast
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    paxos.dev/defaults: "0.9"
    paxos.dev/security: "{\"tls\":{\"source\":\"None\"},\"auth\":{\"enabled\":false},\"addedAuth\":\"none\",\"insecure\":true}"
    paxos.dev/applied-hash: "821f769f087d5077"
  labels:
    paxos.dev/cluster: everything
    paxos.dev/role: learner
    paxos.dev/node: learner1
    paxos.dev/cluster-id: "00c0ffee00c0ffee"
  name: data-everything-learner-1
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: everything
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: "30Gi"
  storageClassName: large
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    paxos.dev/defaults: "0.9"
    paxos.dev/security: "{\"tls\":{\"source\":\"None\"},\"auth\":{\"enabled\":false},\"addedAuth\":\"none\",\"insecure\":true}"
    paxos.dev/applied-hash: "01d25ae910d68eaf"
  labels:
    paxos.dev/cluster: everything
    paxos.dev/role: learner
    paxos.dev/node: learner2
    paxos.dev/cluster-id: "00c0ffee00c0ffee"
  name: data-everything-learner-2
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: everything
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: "30Gi"
  storageClassName: large
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    paxos.dev/defaults: "0.9"
    paxos.dev/security: "{\"tls\":{\"source\":\"None\"},\"auth\":{\"enabled\":false},\"addedAuth\":\"none\",\"insecure\":true}"
    paxos.dev/applied-hash: "015c7cdf57a066c2"
  labels:
    paxos.dev/cluster: everything
    paxos.dev/role: learner
    paxos.dev/node: learner3
    paxos.dev/cluster-id: "00c0ffee00c0ffee"
  name: data-everything-learner-3
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: everything
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: "30Gi"
  storageClassName: large
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    paxos.dev/applied-hash: a277c2a418d9ab8f
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: everything
    app.kubernetes.io/managed-by: paxos-operator
    paxos.dev/cluster: everything
  name: everything-peers
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: everything
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  clusterIP: None
  ipFamilies:
  - IPv6
  - IPv4
  ipFamilyPolicy: PreferDualStack
  ports:
  - appProtocol: tcp
    name: peer
    port: 7000
    protocol: TCP
    targetPort: peer
  - appProtocol: tcp
    name: web
    port: 8000
    protocol: TCP
    targetPort: web
  publishNotReadyAddresses: true
  selector:
    paxos.dev/cluster: everything
  type: ClusterIP
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    example.com/balancer: internal
    paxos.dev/applied-hash: "6c6e91bd933e5e92"
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: everything
    app.kubernetes.io/managed-by: paxos-operator
    app.kubernetes.io/component: client
    paxos.dev/cluster: everything
    paxos.dev/role: client
  name: everything-client
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: everything
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  externalTrafficPolicy: Local
  ipFamilies:
  - IPv6
  - IPv4
  ipFamilyPolicy: PreferDualStack
  loadBalancerClass: example.com/inner
  loadBalancerSourceRanges:
  - "10.0.0.0/8"
  - "fd00::/8"
  ports:
  - appProtocol: tcp
    name: client
    port: 6001
    protocol: TCP
    targetPort: client
  selector:
    paxos.dev/cluster: everything
    paxos.dev/role: client
  trafficDistribution: PreferClose
  type: LoadBalancer
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  annotations:
    paxos.dev/applied-hash: "12528202ceab0426"
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: everything
    app.kubernetes.io/managed-by: paxos-operator
    app.kubernetes.io/component: acceptor
    paxos.dev/cluster: everything
    paxos.dev/role: acceptor
  name: everything-acceptor
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: everything
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  minAvailable: 3
  selector:
    matchLabels:
      paxos.dev/cluster: everything
      paxos.dev/role: acceptor
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  annotations:
    paxos.dev/applied-hash: cb1d9b78e60f519a
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: everything
    app.kubernetes.io/managed-by: paxos-operator
    app.kubernetes.io/component: proposer
    paxos.dev/cluster: everything
    paxos.dev/role: proposer
  name: everything-proposer
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: everything
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      paxos.dev/cluster: everything
      paxos.dev/role: proposer
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  annotations:
    paxos.dev/applied-hash: b10c2b2579449c74
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: everything
    app.kubernetes.io/managed-by: paxos-operator
    app.kubernetes.io/component: learner
    paxos.dev/cluster: everything
    paxos.dev/role: learner
  name: everything-learner
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: everything
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      paxos.dev/cluster: everything
      paxos.dev/role: learner
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  annotations:
    paxos.dev/applied-hash: "5bed16dbf1274d0b"
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: everything
    app.kubernetes.io/managed-by: paxos-operator
    app.kubernetes.io/component: client
    paxos.dev/cluster: everything
    paxos.dev/role: client
  name: everything-client
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: everything
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      paxos.dev/cluster: everything
      paxos.dev/role: client
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    paxos.dev/applied-hash: "7cb05f37d9fd923e"
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: everything
    app.kubernetes.io/managed-by: paxos-operator
    app.kubernetes.io/component: acceptor
    paxos.dev/cluster: everything
    paxos.dev/role: acceptor
    paxos.dev/node: acceptor1
  name: everything-acceptor1
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: everything
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  podManagementPolicy: Parallel
  replicas: 1
  revisionHistoryLimit: 1
  selector:
    matchLabels:
      paxos.dev/cluster: everything
      paxos.dev/role: acceptor
      paxos.dev/node: acceptor1
  serviceName: everything-peers
  template:
    metadata:
      annotations:
        example.com/duty: votes
        example.com/note: "costs $5"
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp
        paxos.dev/template-hash: "346d1ca81da96070"
        paxos.dev/join-only: "false"
      labels:
        app.kubernetes.io/name: paxos-node
        app.kubernetes.io/instance: everything
        app.kubernetes.io/managed-by: paxos-operator
        app.kubernetes.io/component: acceptor
        paxos.dev/cluster: everything
        paxos.dev/role: acceptor
        paxos.dev/node: acceptor1
        paxos.dev/version: "1.2.0-rc.1"
        example.com/role: voter
        example.com/tier: store
        team: storage
    spec:
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions:
              - key: arch
                operator: In
                values:
                - arm64
              - key: kubernetes.io/hostname
                operator: In
                values:
                - n1
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: example.com/rack
          - labelSelector:
              matchLabels:
                paxos.dev/cluster: everything
                paxos.dev/role: acceptor
            topologyKey: example.com/rack
      automountServiceAccountToken: false
      containers:
      - args:
        - "--name"
        - acceptor1
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.name
        - name: PAXOS_ROLE
          value: acceptor
        - name: PAXOS_LISTEN_ADDRESS
          value: "::"
        - name: PAXOS_ADVERTISE_ADDRESS
          value: "$(POD_NAME).everything-peers"
        - name: PAXOS_DATA
          value: "/data"
        - name: PAXOS_ACCEPTORS
          value: "acceptor1=everything-acceptor1-0.everything-peers:7000,acceptor2=everything-acceptor2-0.everything-peers:7000,acceptor3=everything-acceptor3-0.everything-peers:7000,acceptor4=everything-acceptor4-0.everything-peers:7000"
        - name: PAXOS_INSECURE
          value: "true"
        - name: PAXOS_HEARTBEAT_MILLISECONDS
          value: "50"
        - name: PAXOS_ELECTION_MINIMUM_MILLISECONDS
          value: "400"
        - name: PAXOS_ELECTION_MAXIMUM_MILLISECONDS
          value: "900"
        - name: PAXOS_JOURNAL_SEGMENT_MEBIBYTES
          value: "128"
        - name: PAXOS_SNAPSHOT_MEBIBYTES
          value: "256"
        - name: PAXOS_QUOTA_MEBIBYTES
          value: "4096"
        - name: PAXOS_QUOTA_COMPACTION
          value: "false"
        - name: PAXOS_AUTO_COMPACTION_MODE
          value: revision
        - name: PAXOS_AUTO_COMPACTION_RETENTION
          value: "10000"
        - name: PAXOS_TRIM_COPIES
          value: "3"
        - name: PAXOS_REPLACE_AFTER_SECONDS
          value: "45"
        - name: PAXOS_WATCH_PROGRESS_NOTIFY_INTERVAL
          value: "5s"
        - name: PAXOS_MAX_TXN_OPS
          value: "256"
        - name: PAXOS_MAX_REQUEST_BYTES
          value: "1048576"
        - name: PAXOS_GOSSIP_PROBE_INTERVAL_MILLISECONDS
          value: "1000"
        - name: PAXOS_GOSSIP_ACK_TIMEOUT_MILLISECONDS
          value: "300"
        - name: PAXOS_GOSSIP_INDIRECT_PROBES
          value: "3"
        - name: PAXOS_GOSSIP_SUSPICION_MULTIPLIER
          value: "5"
        - name: PAXOS_LOG_LEVEL
          value: debug
        - name: PAXOS_LOG_FORMAT
          value: json
        - name: PAXOS_PAGE_SHOW_KEYS
          value: "true"
        - name: PAXOS_PUBLIC_PAGES
          value: "true"
        - name: PAXOS_METRICS_PORT
          value: "9090"
        - name: PAXOS_JOIN_ONLY
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: "metadata.annotations['paxos.dev/join-only']"
        - name: PAXOS_CLUSTER_NAME
          value: everything
        - name: TZ
          value: UTC
        - name: ROLE
          value: voter
        image: "registry.example.com/paxos-node:1.2.0-rc.1@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
        imagePullPolicy: Always
        livenessProbe:
          failureThreshold: 3
          httpGet:
            path: "/healthz"
            port: web
            scheme: HTTP
          periodSeconds: 10
          timeoutSeconds: 3
        name: node
        ports:
        - containerPort: 8000
          name: web
          protocol: TCP
        - containerPort: 7000
          name: peer
          protocol: TCP
        - containerPort: 9090
          name: metrics
          protocol: TCP
        readinessProbe:
          failureThreshold: 1
          httpGet:
            path: "/readyz"
            port: web
            scheme: HTTP
          periodSeconds: 2
          timeoutSeconds: 3
        resizePolicy:
        - resourceName: memory
          restartPolicy: RestartContainer
        resources:
          limits:
            cpu: "1500m"
            memory: "1G"
          requests:
            cpu: "250m"
            memory: "256Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 300
          httpGet:
            path: "/healthz"
            port: web
            scheme: HTTP
          periodSeconds: 2
          timeoutSeconds: 3
        volumeMounts:
        - mountPath: "/tmp"
          name: tmp
        - mountPath: "/data"
          name: data
        - mountPath: "/etc/ssl/certs"
          name: trust
          readOnly: true
        - mountPath: "/voters"
          name: voters
          readOnly: true
      enableServiceLinks: false
      imagePullSecrets:
      - name: registry
      nodeSelector:
        disk: optane
        pool: store
      priorityClassName: voters
      securityContext:
        fsGroup: 2000
        fsGroupChangePolicy: Always
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: everything-node
      terminationGracePeriodSeconds: 20
      tolerations:
      - effect: NoSchedule
        key: example.com/store
        operator: Equal
        value: "yes"
      - effect: NoExecute
        key: example.com/voters
        operator: Exists
        tolerationSeconds: 60
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            paxos.dev/cluster: everything
            paxos.dev/role: acceptor
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
      volumes:
      - emptyDir:
          sizeLimit: "64Mi"
        name: tmp
      - name: data
        persistentVolumeClaim:
          claimName: everything-acceptor1-g1
      - name: trust
        projected:
          sources:
          - configMap:
              name: trust
      - name: voters
        secret:
          secretName: voters
  updateStrategy:
    type: OnDelete
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    paxos.dev/applied-hash: "980dd83245f80887"
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: everything
    app.kubernetes.io/managed-by: paxos-operator
    app.kubernetes.io/component: acceptor
    paxos.dev/cluster: everything
    paxos.dev/role: acceptor
    paxos.dev/node: acceptor2
  name: everything-acceptor2
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: everything
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  podManagementPolicy: Parallel
  replicas: 1
  revisionHistoryLimit: 1
  selector:
    matchLabels:
      paxos.dev/cluster: everything
      paxos.dev/role: acceptor
      paxos.dev/node: acceptor2
  serviceName: everything-peers
  template:
    metadata:
      annotations:
        example.com/duty: votes
        example.com/note: "costs $5"
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp
        paxos.dev/template-hash: "145b26e1d959dad9"
        paxos.dev/join-only: "false"
      labels:
        app.kubernetes.io/name: paxos-node
        app.kubernetes.io/instance: everything
        app.kubernetes.io/managed-by: paxos-operator
        app.kubernetes.io/component: acceptor
        paxos.dev/cluster: everything
        paxos.dev/role: acceptor
        paxos.dev/node: acceptor2
        paxos.dev/version: "1.2.0-rc.1"
        example.com/role: voter
        example.com/tier: store
        team: storage
    spec:
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions:
              - key: arch
                operator: In
                values:
                - arm64
              - key: kubernetes.io/hostname
                operator: In
                values:
                - n2
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: example.com/rack
          - labelSelector:
              matchLabels:
                paxos.dev/cluster: everything
                paxos.dev/role: acceptor
            topologyKey: example.com/rack
      automountServiceAccountToken: false
      containers:
      - args:
        - "--name"
        - acceptor2
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.name
        - name: PAXOS_ROLE
          value: acceptor
        - name: PAXOS_LISTEN_ADDRESS
          value: "::"
        - name: PAXOS_ADVERTISE_ADDRESS
          value: "$(POD_NAME).everything-peers"
        - name: PAXOS_DATA
          value: "/data"
        - name: PAXOS_ACCEPTORS
          value: "acceptor1=everything-acceptor1-0.everything-peers:7000,acceptor2=everything-acceptor2-0.everything-peers:7000,acceptor3=everything-acceptor3-0.everything-peers:7000,acceptor4=everything-acceptor4-0.everything-peers:7000"
        - name: PAXOS_INSECURE
          value: "true"
        - name: PAXOS_HEARTBEAT_MILLISECONDS
          value: "50"
        - name: PAXOS_ELECTION_MINIMUM_MILLISECONDS
          value: "400"
        - name: PAXOS_ELECTION_MAXIMUM_MILLISECONDS
          value: "900"
        - name: PAXOS_JOURNAL_SEGMENT_MEBIBYTES
          value: "128"
        - name: PAXOS_SNAPSHOT_MEBIBYTES
          value: "256"
        - name: PAXOS_QUOTA_MEBIBYTES
          value: "4096"
        - name: PAXOS_QUOTA_COMPACTION
          value: "false"
        - name: PAXOS_AUTO_COMPACTION_MODE
          value: revision
        - name: PAXOS_AUTO_COMPACTION_RETENTION
          value: "10000"
        - name: PAXOS_TRIM_COPIES
          value: "3"
        - name: PAXOS_REPLACE_AFTER_SECONDS
          value: "45"
        - name: PAXOS_WATCH_PROGRESS_NOTIFY_INTERVAL
          value: "5s"
        - name: PAXOS_MAX_TXN_OPS
          value: "256"
        - name: PAXOS_MAX_REQUEST_BYTES
          value: "1048576"
        - name: PAXOS_GOSSIP_PROBE_INTERVAL_MILLISECONDS
          value: "1000"
        - name: PAXOS_GOSSIP_ACK_TIMEOUT_MILLISECONDS
          value: "300"
        - name: PAXOS_GOSSIP_INDIRECT_PROBES
          value: "3"
        - name: PAXOS_GOSSIP_SUSPICION_MULTIPLIER
          value: "5"
        - name: PAXOS_LOG_LEVEL
          value: debug
        - name: PAXOS_LOG_FORMAT
          value: json
        - name: PAXOS_PAGE_SHOW_KEYS
          value: "true"
        - name: PAXOS_PUBLIC_PAGES
          value: "true"
        - name: PAXOS_METRICS_PORT
          value: "9090"
        - name: PAXOS_JOIN_ONLY
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: "metadata.annotations['paxos.dev/join-only']"
        - name: PAXOS_CLUSTER_NAME
          value: everything
        - name: TZ
          value: UTC
        - name: ROLE
          value: voter
        image: "registry.example.com/paxos-node:1.2.0-rc.1@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
        imagePullPolicy: Always
        livenessProbe:
          failureThreshold: 3
          httpGet:
            path: "/healthz"
            port: web
            scheme: HTTP
          periodSeconds: 10
          timeoutSeconds: 3
        name: node
        ports:
        - containerPort: 8000
          name: web
          protocol: TCP
        - containerPort: 7000
          name: peer
          protocol: TCP
        - containerPort: 9090
          name: metrics
          protocol: TCP
        readinessProbe:
          failureThreshold: 1
          httpGet:
            path: "/readyz"
            port: web
            scheme: HTTP
          periodSeconds: 2
          timeoutSeconds: 3
        resizePolicy:
        - resourceName: memory
          restartPolicy: RestartContainer
        resources:
          limits:
            cpu: "1500m"
            memory: "1G"
          requests:
            cpu: "250m"
            memory: "256Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 300
          httpGet:
            path: "/healthz"
            port: web
            scheme: HTTP
          periodSeconds: 2
          timeoutSeconds: 3
        volumeMounts:
        - mountPath: "/tmp"
          name: tmp
        - mountPath: "/data"
          name: data
        - mountPath: "/etc/ssl/certs"
          name: trust
          readOnly: true
        - mountPath: "/voters"
          name: voters
          readOnly: true
      enableServiceLinks: false
      imagePullSecrets:
      - name: registry
      nodeSelector:
        disk: optane
        pool: store
      priorityClassName: voters
      securityContext:
        fsGroup: 2000
        fsGroupChangePolicy: Always
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: everything-node
      terminationGracePeriodSeconds: 20
      tolerations:
      - effect: NoSchedule
        key: example.com/store
        operator: Equal
        value: "yes"
      - effect: NoExecute
        key: example.com/voters
        operator: Exists
        tolerationSeconds: 60
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            paxos.dev/cluster: everything
            paxos.dev/role: acceptor
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
      volumes:
      - emptyDir:
          sizeLimit: "64Mi"
        name: tmp
      - name: data
        persistentVolumeClaim:
          claimName: everything-acceptor2-g1
      - name: trust
        projected:
          sources:
          - configMap:
              name: trust
      - name: voters
        secret:
          secretName: voters
  updateStrategy:
    type: OnDelete
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    paxos.dev/applied-hash: b9247c2cb9b34ef1
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: everything
    app.kubernetes.io/managed-by: paxos-operator
    app.kubernetes.io/component: acceptor
    paxos.dev/cluster: everything
    paxos.dev/role: acceptor
    paxos.dev/node: acceptor3
  name: everything-acceptor3
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: everything
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  podManagementPolicy: Parallel
  replicas: 1
  revisionHistoryLimit: 1
  selector:
    matchLabels:
      paxos.dev/cluster: everything
      paxos.dev/role: acceptor
      paxos.dev/node: acceptor3
  serviceName: everything-peers
  template:
    metadata:
      annotations:
        example.com/duty: votes
        example.com/note: "costs $5"
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp
        paxos.dev/template-hash: "24ec4982a9effab9"
        paxos.dev/join-only: "false"
      labels:
        app.kubernetes.io/name: paxos-node
        app.kubernetes.io/instance: everything
        app.kubernetes.io/managed-by: paxos-operator
        app.kubernetes.io/component: acceptor
        paxos.dev/cluster: everything
        paxos.dev/role: acceptor
        paxos.dev/node: acceptor3
        paxos.dev/version: "1.2.0-rc.1"
        example.com/role: voter
        example.com/tier: store
        team: storage
    spec:
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions:
              - key: arch
                operator: In
                values:
                - arm64
              - key: kubernetes.io/hostname
                operator: In
                values:
                - n3
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: example.com/rack
          - labelSelector:
              matchLabels:
                paxos.dev/cluster: everything
                paxos.dev/role: acceptor
            topologyKey: example.com/rack
      automountServiceAccountToken: false
      containers:
      - args:
        - "--name"
        - acceptor3
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.name
        - name: PAXOS_ROLE
          value: acceptor
        - name: PAXOS_LISTEN_ADDRESS
          value: "::"
        - name: PAXOS_ADVERTISE_ADDRESS
          value: "$(POD_NAME).everything-peers"
        - name: PAXOS_DATA
          value: "/data"
        - name: PAXOS_ACCEPTORS
          value: "acceptor1=everything-acceptor1-0.everything-peers:7000,acceptor2=everything-acceptor2-0.everything-peers:7000,acceptor3=everything-acceptor3-0.everything-peers:7000,acceptor4=everything-acceptor4-0.everything-peers:7000"
        - name: PAXOS_INSECURE
          value: "true"
        - name: PAXOS_HEARTBEAT_MILLISECONDS
          value: "50"
        - name: PAXOS_ELECTION_MINIMUM_MILLISECONDS
          value: "400"
        - name: PAXOS_ELECTION_MAXIMUM_MILLISECONDS
          value: "900"
        - name: PAXOS_JOURNAL_SEGMENT_MEBIBYTES
          value: "128"
        - name: PAXOS_SNAPSHOT_MEBIBYTES
          value: "256"
        - name: PAXOS_QUOTA_MEBIBYTES
          value: "4096"
        - name: PAXOS_QUOTA_COMPACTION
          value: "false"
        - name: PAXOS_AUTO_COMPACTION_MODE
          value: revision
        - name: PAXOS_AUTO_COMPACTION_RETENTION
          value: "10000"
        - name: PAXOS_TRIM_COPIES
          value: "3"
        - name: PAXOS_REPLACE_AFTER_SECONDS
          value: "45"
        - name: PAXOS_WATCH_PROGRESS_NOTIFY_INTERVAL
          value: "5s"
        - name: PAXOS_MAX_TXN_OPS
          value: "256"
        - name: PAXOS_MAX_REQUEST_BYTES
          value: "1048576"
        - name: PAXOS_GOSSIP_PROBE_INTERVAL_MILLISECONDS
          value: "1000"
        - name: PAXOS_GOSSIP_ACK_TIMEOUT_MILLISECONDS
          value: "300"
        - name: PAXOS_GOSSIP_INDIRECT_PROBES
          value: "3"
        - name: PAXOS_GOSSIP_SUSPICION_MULTIPLIER
          value: "5"
        - name: PAXOS_LOG_LEVEL
          value: debug
        - name: PAXOS_LOG_FORMAT
          value: json
        - name: PAXOS_PAGE_SHOW_KEYS
          value: "true"
        - name: PAXOS_PUBLIC_PAGES
          value: "true"
        - name: PAXOS_METRICS_PORT
          value: "9090"
        - name: PAXOS_JOIN_ONLY
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: "metadata.annotations['paxos.dev/join-only']"
        - name: PAXOS_CLUSTER_NAME
          value: everything
        - name: TZ
          value: UTC
        - name: ROLE
          value: voter
        image: "registry.example.com/paxos-node:1.2.0-rc.1@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
        imagePullPolicy: Always
        livenessProbe:
          failureThreshold: 3
          httpGet:
            path: "/healthz"
            port: web
            scheme: HTTP
          periodSeconds: 10
          timeoutSeconds: 3
        name: node
        ports:
        - containerPort: 8000
          name: web
          protocol: TCP
        - containerPort: 7000
          name: peer
          protocol: TCP
        - containerPort: 9090
          name: metrics
          protocol: TCP
        readinessProbe:
          failureThreshold: 1
          httpGet:
            path: "/readyz"
            port: web
            scheme: HTTP
          periodSeconds: 2
          timeoutSeconds: 3
        resizePolicy:
        - resourceName: memory
          restartPolicy: RestartContainer
        resources:
          limits:
            cpu: "1500m"
            memory: "1G"
          requests:
            cpu: "250m"
            memory: "256Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 300
          httpGet:
            path: "/healthz"
            port: web
            scheme: HTTP
          periodSeconds: 2
          timeoutSeconds: 3
        volumeMounts:
        - mountPath: "/tmp"
          name: tmp
        - mountPath: "/data"
          name: data
        - mountPath: "/etc/ssl/certs"
          name: trust
          readOnly: true
        - mountPath: "/voters"
          name: voters
          readOnly: true
      enableServiceLinks: false
      imagePullSecrets:
      - name: registry
      nodeSelector:
        disk: optane
        pool: store
      priorityClassName: voters
      securityContext:
        fsGroup: 2000
        fsGroupChangePolicy: Always
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: everything-node
      terminationGracePeriodSeconds: 20
      tolerations:
      - effect: NoSchedule
        key: example.com/store
        operator: Equal
        value: "yes"
      - effect: NoExecute
        key: example.com/voters
        operator: Exists
        tolerationSeconds: 60
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            paxos.dev/cluster: everything
            paxos.dev/role: acceptor
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
      volumes:
      - emptyDir:
          sizeLimit: "64Mi"
        name: tmp
      - name: data
        persistentVolumeClaim:
          claimName: everything-acceptor3-g1
      - name: trust
        projected:
          sources:
          - configMap:
              name: trust
      - name: voters
        secret:
          secretName: voters
  updateStrategy:
    type: OnDelete
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    paxos.dev/applied-hash: "0b5ac64bcf4178e9"
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: everything
    app.kubernetes.io/managed-by: paxos-operator
    app.kubernetes.io/component: acceptor
    paxos.dev/cluster: everything
    paxos.dev/role: acceptor
    paxos.dev/node: acceptor4
  name: everything-acceptor4
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: everything
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  podManagementPolicy: Parallel
  replicas: 1
  revisionHistoryLimit: 1
  selector:
    matchLabels:
      paxos.dev/cluster: everything
      paxos.dev/role: acceptor
      paxos.dev/node: acceptor4
  serviceName: everything-peers
  template:
    metadata:
      annotations:
        example.com/duty: votes
        example.com/note: "costs $5"
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp
        paxos.dev/template-hash: dfe8f3c57f5419c9
        paxos.dev/join-only: "false"
      labels:
        app.kubernetes.io/name: paxos-node
        app.kubernetes.io/instance: everything
        app.kubernetes.io/managed-by: paxos-operator
        app.kubernetes.io/component: acceptor
        paxos.dev/cluster: everything
        paxos.dev/role: acceptor
        paxos.dev/node: acceptor4
        paxos.dev/version: "1.2.0-rc.1"
        example.com/role: voter
        example.com/tier: store
        team: storage
    spec:
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions:
              - key: arch
                operator: In
                values:
                - arm64
              - key: kubernetes.io/hostname
                operator: In
                values:
                - n4
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: example.com/rack
          - labelSelector:
              matchLabels:
                paxos.dev/cluster: everything
                paxos.dev/role: acceptor
            topologyKey: example.com/rack
      automountServiceAccountToken: false
      containers:
      - args:
        - "--name"
        - acceptor4
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.name
        - name: PAXOS_ROLE
          value: acceptor
        - name: PAXOS_LISTEN_ADDRESS
          value: "::"
        - name: PAXOS_ADVERTISE_ADDRESS
          value: "$(POD_NAME).everything-peers"
        - name: PAXOS_DATA
          value: "/data"
        - name: PAXOS_ACCEPTORS
          value: "acceptor1=everything-acceptor1-0.everything-peers:7000,acceptor2=everything-acceptor2-0.everything-peers:7000,acceptor3=everything-acceptor3-0.everything-peers:7000,acceptor4=everything-acceptor4-0.everything-peers:7000"
        - name: PAXOS_INSECURE
          value: "true"
        - name: PAXOS_HEARTBEAT_MILLISECONDS
          value: "50"
        - name: PAXOS_ELECTION_MINIMUM_MILLISECONDS
          value: "400"
        - name: PAXOS_ELECTION_MAXIMUM_MILLISECONDS
          value: "900"
        - name: PAXOS_JOURNAL_SEGMENT_MEBIBYTES
          value: "128"
        - name: PAXOS_SNAPSHOT_MEBIBYTES
          value: "256"
        - name: PAXOS_QUOTA_MEBIBYTES
          value: "4096"
        - name: PAXOS_QUOTA_COMPACTION
          value: "false"
        - name: PAXOS_AUTO_COMPACTION_MODE
          value: revision
        - name: PAXOS_AUTO_COMPACTION_RETENTION
          value: "10000"
        - name: PAXOS_TRIM_COPIES
          value: "3"
        - name: PAXOS_REPLACE_AFTER_SECONDS
          value: "45"
        - name: PAXOS_WATCH_PROGRESS_NOTIFY_INTERVAL
          value: "5s"
        - name: PAXOS_MAX_TXN_OPS
          value: "256"
        - name: PAXOS_MAX_REQUEST_BYTES
          value: "1048576"
        - name: PAXOS_GOSSIP_PROBE_INTERVAL_MILLISECONDS
          value: "1000"
        - name: PAXOS_GOSSIP_ACK_TIMEOUT_MILLISECONDS
          value: "300"
        - name: PAXOS_GOSSIP_INDIRECT_PROBES
          value: "3"
        - name: PAXOS_GOSSIP_SUSPICION_MULTIPLIER
          value: "5"
        - name: PAXOS_LOG_LEVEL
          value: debug
        - name: PAXOS_LOG_FORMAT
          value: json
        - name: PAXOS_PAGE_SHOW_KEYS
          value: "true"
        - name: PAXOS_PUBLIC_PAGES
          value: "true"
        - name: PAXOS_METRICS_PORT
          value: "9090"
        - name: PAXOS_JOIN_ONLY
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: "metadata.annotations['paxos.dev/join-only']"
        - name: PAXOS_CLUSTER_NAME
          value: everything
        - name: TZ
          value: UTC
        - name: ROLE
          value: voter
        image: "registry.example.com/paxos-node:1.2.0-rc.1@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
        imagePullPolicy: Always
        livenessProbe:
          failureThreshold: 3
          httpGet:
            path: "/healthz"
            port: web
            scheme: HTTP
          periodSeconds: 10
          timeoutSeconds: 3
        name: node
        ports:
        - containerPort: 8000
          name: web
          protocol: TCP
        - containerPort: 7000
          name: peer
          protocol: TCP
        - containerPort: 9090
          name: metrics
          protocol: TCP
        readinessProbe:
          failureThreshold: 1
          httpGet:
            path: "/readyz"
            port: web
            scheme: HTTP
          periodSeconds: 2
          timeoutSeconds: 3
        resizePolicy:
        - resourceName: memory
          restartPolicy: RestartContainer
        resources:
          limits:
            cpu: "1500m"
            memory: "1G"
          requests:
            cpu: "250m"
            memory: "256Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 300
          httpGet:
            path: "/healthz"
            port: web
            scheme: HTTP
          periodSeconds: 2
          timeoutSeconds: 3
        volumeMounts:
        - mountPath: "/tmp"
          name: tmp
        - mountPath: "/data"
          name: data
        - mountPath: "/etc/ssl/certs"
          name: trust
          readOnly: true
        - mountPath: "/voters"
          name: voters
          readOnly: true
      enableServiceLinks: false
      imagePullSecrets:
      - name: registry
      nodeSelector:
        disk: optane
        pool: store
      priorityClassName: voters
      securityContext:
        fsGroup: 2000
        fsGroupChangePolicy: Always
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: everything-node
      terminationGracePeriodSeconds: 20
      tolerations:
      - effect: NoSchedule
        key: example.com/store
        operator: Equal
        value: "yes"
      - effect: NoExecute
        key: example.com/voters
        operator: Exists
        tolerationSeconds: 60
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            paxos.dev/cluster: everything
            paxos.dev/role: acceptor
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
      volumes:
      - emptyDir:
          sizeLimit: "64Mi"
        name: tmp
      - name: data
        persistentVolumeClaim:
          claimName: everything-acceptor4-g1
      - name: trust
        projected:
          sources:
          - configMap:
              name: trust
      - name: voters
        secret:
          secretName: voters
  updateStrategy:
    type: OnDelete
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    paxos.dev/applied-hash: b743077ec869cc38
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: everything
    app.kubernetes.io/managed-by: paxos-operator
    app.kubernetes.io/component: proposer
    paxos.dev/cluster: everything
    paxos.dev/role: proposer
  name: everything-proposer
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: everything
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  ordinals:
    start: 1
  podManagementPolicy: Parallel
  replicas: 3
  revisionHistoryLimit: 1
  selector:
    matchLabels:
      paxos.dev/cluster: everything
      paxos.dev/role: proposer
  serviceName: everything-peers
  template:
    metadata:
      annotations:
        example.com/duty: orders
        example.com/note: "costs $5"
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: "tmp,scratch"
        paxos.dev/template-hash: f0507bb73bedef83
      labels:
        app.kubernetes.io/name: paxos-node
        app.kubernetes.io/instance: everything
        app.kubernetes.io/managed-by: paxos-operator
        app.kubernetes.io/component: proposer
        paxos.dev/cluster: everything
        paxos.dev/role: proposer
        paxos.dev/version: "1.2.0-rc.1"
        example.com/role: orderer
        example.com/tier: store
        team: storage
    spec:
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions:
              - key: arch
                operator: In
                values:
                - arm64
        podAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              topologyKey: rack
            weight: 3
      automountServiceAccountToken: false
      containers:
      - args:
        - "--name"
        - "proposer$(POD_NUMBER)"
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.name
        - name: POD_NUMBER
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"
        - name: PAXOS_ROLE
          value: proposer
        - name: PAXOS_LISTEN_ADDRESS
          value: "::"
        - name: PAXOS_ADVERTISE_ADDRESS
          value: "$(POD_NAME).everything-peers"
        - name: PAXOS_ACCEPTORS
          value: "acceptor1=everything-acceptor1-0.everything-peers:7000,acceptor2=everything-acceptor2-0.everything-peers:7000,acceptor3=everything-acceptor3-0.everything-peers:7000,acceptor4=everything-acceptor4-0.everything-peers:7000"
        - name: PAXOS_PREFERRED_LEADERS
          value: "proposer2,proposer1"
        - name: PAXOS_INSECURE
          value: "true"
        - name: PAXOS_HEARTBEAT_MILLISECONDS
          value: "50"
        - name: PAXOS_ELECTION_MINIMUM_MILLISECONDS
          value: "400"
        - name: PAXOS_ELECTION_MAXIMUM_MILLISECONDS
          value: "900"
        - name: PAXOS_JOURNAL_SEGMENT_MEBIBYTES
          value: "128"
        - name: PAXOS_SNAPSHOT_MEBIBYTES
          value: "256"
        - name: PAXOS_QUOTA_MEBIBYTES
          value: "4096"
        - name: PAXOS_QUOTA_COMPACTION
          value: "false"
        - name: PAXOS_AUTO_COMPACTION_MODE
          value: revision
        - name: PAXOS_AUTO_COMPACTION_RETENTION
          value: "10000"
        - name: PAXOS_TRIM_COPIES
          value: "3"
        - name: PAXOS_REPLACE_AFTER_SECONDS
          value: "45"
        - name: PAXOS_WATCH_PROGRESS_NOTIFY_INTERVAL
          value: "5s"
        - name: PAXOS_MAX_TXN_OPS
          value: "256"
        - name: PAXOS_MAX_REQUEST_BYTES
          value: "1048576"
        - name: PAXOS_GOSSIP_PROBE_INTERVAL_MILLISECONDS
          value: "1000"
        - name: PAXOS_GOSSIP_ACK_TIMEOUT_MILLISECONDS
          value: "300"
        - name: PAXOS_GOSSIP_INDIRECT_PROBES
          value: "3"
        - name: PAXOS_GOSSIP_SUSPICION_MULTIPLIER
          value: "5"
        - name: PAXOS_LOG_LEVEL
          value: debug
        - name: PAXOS_LOG_FORMAT
          value: json
        - name: PAXOS_PAGE_SHOW_KEYS
          value: "true"
        - name: PAXOS_PUBLIC_PAGES
          value: "true"
        - name: PAXOS_METRICS_PORT
          value: "9090"
        - name: PAXOS_CLUSTER_NAME
          value: everything
        - name: TZ
          value: UTC
        - name: ROLE
          value: orderer
        image: "registry.example.com/paxos-node:1.2.0-rc.1@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
        imagePullPolicy: Always
        livenessProbe:
          failureThreshold: 3
          httpGet:
            path: "/healthz"
            port: web
            scheme: HTTP
          periodSeconds: 10
          timeoutSeconds: 3
        name: node
        ports:
        - containerPort: 8000
          name: web
          protocol: TCP
        - containerPort: 7000
          name: peer
          protocol: TCP
        - containerPort: 9090
          name: metrics
          protocol: TCP
        readinessProbe:
          failureThreshold: 1
          httpGet:
            path: "/readyz"
            port: web
            scheme: HTTP
          periodSeconds: 2
          timeoutSeconds: 3
        resizePolicy:
        - resourceName: memory
          restartPolicy: RestartContainer
        resources:
          limits:
            cpu: "1"
            memory: "512Mi"
          requests:
            cpu: "50m"
            memory: "100M"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 300
          httpGet:
            path: "/healthz"
            port: web
            scheme: HTTP
          periodSeconds: 2
          timeoutSeconds: 3
        volumeMounts:
        - mountPath: "/tmp"
          name: tmp
        - mountPath: "/etc/ssl/certs"
          name: trust
          readOnly: true
        - mountPath: "/scratch"
          name: scratch
      enableServiceLinks: false
      imagePullSecrets:
      - name: registry
      nodeSelector:
        disk: nvme
        pool: orderers
      priorityClassName: orderers
      securityContext:
        fsGroup: 2000
        fsGroupChangePolicy: OnRootMismatch
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
        supplementalGroups:
        - 7
      serviceAccountName: everything-node
      terminationGracePeriodSeconds: 20
      tolerations:
      - effect: NoSchedule
        key: example.com/store
        operator: Equal
        value: "yes"
      - key: example.com/orderers
        value: "1"
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            paxos.dev/cluster: everything
            paxos.dev/role: proposer
        maxSkew: 1
        topologyKey: example.com/rack
        whenUnsatisfiable: ScheduleAnyway
      - labelSelector:
          matchLabels:
            paxos.dev/cluster: everything
            paxos.dev/role: proposer
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
      volumes:
      - emptyDir:
          sizeLimit: "64Mi"
        name: tmp
      - name: trust
        projected:
          sources:
          - configMap:
              name: trust
      - emptyDir:
          sizeLimit: "1Mi"
        name: scratch
  updateStrategy:
    type: OnDelete
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    paxos.dev/applied-hash: a2d795f9e4503447
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: everything
    app.kubernetes.io/managed-by: paxos-operator
    app.kubernetes.io/component: learner
    paxos.dev/cluster: everything
    paxos.dev/role: learner
  name: everything-learner
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: everything
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  ordinals:
    start: 1
  podManagementPolicy: Parallel
  replicas: 3
  revisionHistoryLimit: 1
  selector:
    matchLabels:
      paxos.dev/cluster: everything
      paxos.dev/role: learner
  serviceName: everything-peers
  template:
    metadata:
      annotations:
        example.com/duty: reads
        example.com/note: "costs $5"
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp
        paxos.dev/account-hash: "59c624a5f248bd1d"
        paxos.dev/template-hash: e6db2c97a320f6fb
      labels:
        app.kubernetes.io/name: paxos-node
        app.kubernetes.io/instance: everything
        app.kubernetes.io/managed-by: paxos-operator
        app.kubernetes.io/component: learner
        paxos.dev/cluster: everything
        paxos.dev/role: learner
        paxos.dev/version: "1.2.0-rc.1"
        example.com/role: reader
        example.com/tier: store
        team: storage
    spec:
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions:
              - key: arch
                operator: In
                values:
                - arm64
              - key: kubernetes.io/hostname
                operator: In
                values:
                - n1
                - n2
                - n3
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: example.com/rack
      automountServiceAccountToken: false
      containers:
      - args:
        - "--name"
        - "learner$(POD_NUMBER)"
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.name
        - name: POD_NUMBER
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"
        - name: PAXOS_ROLE
          value: learner
        - name: PAXOS_LISTEN_ADDRESS
          value: "::"
        - name: PAXOS_ADVERTISE_ADDRESS
          value: "$(POD_NAME).everything-peers"
        - name: PAXOS_DATA
          value: "/data"
        - name: PAXOS_ACCEPTORS
          value: "acceptor1=everything-acceptor1-0.everything-peers:7000,acceptor2=everything-acceptor2-0.everything-peers:7000,acceptor3=everything-acceptor3-0.everything-peers:7000,acceptor4=everything-acceptor4-0.everything-peers:7000"
        - name: PAXOS_INSECURE
          value: "true"
        - name: PAXOS_HEARTBEAT_MILLISECONDS
          value: "50"
        - name: PAXOS_ELECTION_MINIMUM_MILLISECONDS
          value: "400"
        - name: PAXOS_ELECTION_MAXIMUM_MILLISECONDS
          value: "900"
        - name: PAXOS_JOURNAL_SEGMENT_MEBIBYTES
          value: "128"
        - name: PAXOS_SNAPSHOT_MEBIBYTES
          value: "256"
        - name: PAXOS_QUOTA_MEBIBYTES
          value: "4096"
        - name: PAXOS_QUOTA_COMPACTION
          value: "false"
        - name: PAXOS_AUTO_COMPACTION_MODE
          value: revision
        - name: PAXOS_AUTO_COMPACTION_RETENTION
          value: "10000"
        - name: PAXOS_TRIM_COPIES
          value: "3"
        - name: PAXOS_REPLACE_AFTER_SECONDS
          value: "45"
        - name: PAXOS_WATCH_PROGRESS_NOTIFY_INTERVAL
          value: "5s"
        - name: PAXOS_MAX_TXN_OPS
          value: "256"
        - name: PAXOS_MAX_REQUEST_BYTES
          value: "1048576"
        - name: PAXOS_GOSSIP_PROBE_INTERVAL_MILLISECONDS
          value: "1000"
        - name: PAXOS_GOSSIP_ACK_TIMEOUT_MILLISECONDS
          value: "300"
        - name: PAXOS_GOSSIP_INDIRECT_PROBES
          value: "3"
        - name: PAXOS_GOSSIP_SUSPICION_MULTIPLIER
          value: "5"
        - name: PAXOS_LOG_LEVEL
          value: debug
        - name: PAXOS_LOG_FORMAT
          value: json
        - name: PAXOS_PAGE_SHOW_KEYS
          value: "true"
        - name: PAXOS_PUBLIC_PAGES
          value: "true"
        - name: PAXOS_METRICS_PORT
          value: "9090"
        - name: PAXOS_CLUSTER_NAME
          value: everything
        - name: PAXOS_ARCHIVE
          value: "s3://backups/orders?endpoint=https://s3.example.com:9000&region=eu-west-1&addressing=virtual"
        - name: PAXOS_ARCHIVE_INTERVAL
          value: "5s"
        - name: PAXOS_ARCHIVE_KEEP
          value: "36h"
        - name: PAXOS_BEGIN_FROM
          value: "s3://old/orders?endpoint=http://old.example.com&region=eu-north-1&addressing=path#cluster=00000000000000aa,timeline=0000000b,at=2026-12-18 14:05:00 +01:00"
        - name: PAXOS_BEGIN_ALLOW_EMPTY
          value: "true"
        - name: PAXOS_ARCHIVE_KEY_FILE
          value: "/etc/paxos/archive-key-file/keys"
        - name: PAXOS_ARCHIVE_CREDENTIALS
          value: "/etc/paxos/archive-credentials"
        - name: PAXOS_ARCHIVE_CA_FILE
          value: "/etc/paxos/archive-ca-file/ca.crt"
        - name: PAXOS_BEGIN_KEY_FILE
          value: "/etc/paxos/begin-key-file/keys"
        - name: PAXOS_BEGIN_CREDENTIALS
          value: "/etc/paxos/begin-credentials"
        - name: PAXOS_BEGIN_CA_FILE
          value: "/etc/paxos/begin-ca-file/ca.crt"
        - name: PAXOS_REPLICA_OF
          value: "https://etcd1:2379,https://etcd2:2379"
        - name: TZ
          value: UTC
        - name: ROLE
          value: reader
        image: "registry.example.com/paxos-node:1.2.0-rc.1@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
        imagePullPolicy: Always
        livenessProbe:
          failureThreshold: 3
          httpGet:
            path: "/healthz"
            port: web
            scheme: HTTP
          periodSeconds: 10
          timeoutSeconds: 3
        name: node
        ports:
        - containerPort: 8000
          name: web
          protocol: TCP
        - containerPort: 7000
          name: peer
          protocol: TCP
        - containerPort: 9090
          name: metrics
          protocol: TCP
        readinessProbe:
          failureThreshold: 1
          httpGet:
            path: "/readyz"
            port: web
            scheme: HTTP
          periodSeconds: 2
          timeoutSeconds: 3
        resizePolicy:
        - resourceName: memory
          restartPolicy: RestartContainer
        resources:
          limits:
            cpu: "2"
            memory: "4Gi"
          requests:
            cpu: "200m"
            memory: "1Gi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 300
          httpGet:
            path: "/healthz"
            port: web
            scheme: HTTP
          periodSeconds: 2
          timeoutSeconds: 3
        volumeMounts:
        - mountPath: "/tmp"
          name: tmp
        - mountPath: "/data"
          name: data
        - mountPath: "/etc/ssl/certs"
          name: trust
          readOnly: true
        - mountPath: "/readers"
          name: readers
        - mountPath: "/etc/paxos/archive-key-file"
          name: paxos-archive-key-file
        - mountPath: "/etc/paxos/archive-credentials"
          name: paxos-archive-credentials
        - mountPath: "/etc/paxos/archive-ca-file"
          name: paxos-archive-ca-file
        - mountPath: "/etc/paxos/begin-key-file"
          name: paxos-begin-key-file
        - mountPath: "/etc/paxos/begin-credentials"
          name: paxos-begin-credentials
        - mountPath: "/etc/paxos/begin-ca-file"
          name: paxos-begin-ca-file
      enableServiceLinks: false
      imagePullSecrets:
      - name: registry
      nodeSelector:
        disk: nvme
        pool: readers
      priorityClassName: readers
      securityContext:
        fsGroup: 2000
        fsGroupChangePolicy: OnRootMismatch
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
        sysctls:
        - name: net.core.somaxconn
          value: "1024"
      serviceAccountName: everything-learner
      terminationGracePeriodSeconds: 20
      tolerations:
      - effect: NoSchedule
        key: example.com/store
        operator: Equal
        value: "yes"
      - key: example.com/readers
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            paxos.dev/cluster: everything
            paxos.dev/role: learner
        maxSkew: 1
        topologyKey: example.com/rack
        whenUnsatisfiable: ScheduleAnyway
      - labelSelector:
          matchLabels:
            paxos.dev/cluster: everything
            paxos.dev/role: learner
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
      volumes:
      - emptyDir:
          sizeLimit: "64Mi"
        name: tmp
      - name: trust
        projected:
          sources:
          - configMap:
              name: trust
      - configMap:
          items:
          - key: a
            mode: 288
            path: b
          name: readers
        name: readers
      - name: paxos-archive-key-file
        projected:
          defaultMode: 288
          sources:
          - secret:
              name: orders-key
              optional: true
      - name: paxos-archive-credentials
        projected:
          defaultMode: 288
          sources:
          - secret:
              name: orders-s3
              optional: true
      - name: paxos-archive-ca-file
        projected:
          defaultMode: 288
          sources:
          - secret:
              items:
              - key: ca.crt
                path: ca.crt
              name: s3-ca
              optional: true
      - name: paxos-begin-key-file
        projected:
          defaultMode: 288
          sources:
          - secret:
              name: orders-key
              optional: true
      - name: paxos-begin-credentials
        projected:
          defaultMode: 288
          sources:
          - secret:
              name: old-s3
              optional: true
      - name: paxos-begin-ca-file
        projected:
          defaultMode: 288
          sources:
          - secret:
              items:
              - key: ca.crt
                path: ca.crt
              name: old-ca
              optional: true
  updateStrategy:
    type: OnDelete
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: "1Gi"
      storageClassName: large
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    paxos.dev/applied-hash: "3b32df02d4be808e"
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: everything
    app.kubernetes.io/managed-by: paxos-operator
    app.kubernetes.io/component: client
    paxos.dev/cluster: everything
    paxos.dev/role: client
  name: everything-client
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: everything
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  ordinals:
    start: 1
  podManagementPolicy: Parallel
  replicas: 4
  revisionHistoryLimit: 1
  selector:
    matchLabels:
      paxos.dev/cluster: everything
      paxos.dev/role: client
  serviceName: everything-peers
  template:
    metadata:
      annotations:
        example.com/duty: opens
        example.com/note: "costs $5"
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp
        paxos.dev/template-hash: "72a3afaa9117e0ab"
      labels:
        app.kubernetes.io/name: paxos-node
        app.kubernetes.io/instance: everything
        app.kubernetes.io/managed-by: paxos-operator
        app.kubernetes.io/component: client
        paxos.dev/cluster: everything
        paxos.dev/role: client
        paxos.dev/version: "1.2.0-rc.1"
        example.com/role: door
        example.com/tier: store
        team: storage
    spec:
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - preference:
              matchExpressions:
              - key: edge
                operator: Exists
            weight: 1
      automountServiceAccountToken: false
      containers:
      - args:
        - "--name"
        - "client$(POD_NUMBER)"
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.name
        - name: POD_NUMBER
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
        - name: PAXOS_ROLE
          value: client
        - name: PAXOS_LISTEN_ADDRESS
          value: "::"
        - name: PAXOS_ADVERTISE_ADDRESS
          value: "$(POD_NAME).everything-peers.$(POD_NAMESPACE).svc"
        - name: PAXOS_ACCEPTORS
          value: "acceptor1=everything-acceptor1-0.everything-peers:7000,acceptor2=everything-acceptor2-0.everything-peers:7000,acceptor3=everything-acceptor3-0.everything-peers:7000,acceptor4=everything-acceptor4-0.everything-peers:7000"
        - name: PAXOS_INSECURE
          value: "true"
        - name: PAXOS_HEARTBEAT_MILLISECONDS
          value: "50"
        - name: PAXOS_ELECTION_MINIMUM_MILLISECONDS
          value: "400"
        - name: PAXOS_ELECTION_MAXIMUM_MILLISECONDS
          value: "900"
        - name: PAXOS_JOURNAL_SEGMENT_MEBIBYTES
          value: "128"
        - name: PAXOS_SNAPSHOT_MEBIBYTES
          value: "256"
        - name: PAXOS_QUOTA_MEBIBYTES
          value: "4096"
        - name: PAXOS_QUOTA_COMPACTION
          value: "false"
        - name: PAXOS_AUTO_COMPACTION_MODE
          value: revision
        - name: PAXOS_AUTO_COMPACTION_RETENTION
          value: "10000"
        - name: PAXOS_TRIM_COPIES
          value: "3"
        - name: PAXOS_REPLACE_AFTER_SECONDS
          value: "45"
        - name: PAXOS_WATCH_PROGRESS_NOTIFY_INTERVAL
          value: "5s"
        - name: PAXOS_MAX_TXN_OPS
          value: "256"
        - name: PAXOS_MAX_REQUEST_BYTES
          value: "1048576"
        - name: PAXOS_GOSSIP_PROBE_INTERVAL_MILLISECONDS
          value: "1000"
        - name: PAXOS_GOSSIP_ACK_TIMEOUT_MILLISECONDS
          value: "300"
        - name: PAXOS_GOSSIP_INDIRECT_PROBES
          value: "3"
        - name: PAXOS_GOSSIP_SUSPICION_MULTIPLIER
          value: "5"
        - name: PAXOS_LOG_LEVEL
          value: debug
        - name: PAXOS_LOG_FORMAT
          value: json
        - name: PAXOS_PAGE_SHOW_KEYS
          value: "true"
        - name: PAXOS_PUBLIC_PAGES
          value: "true"
        - name: PAXOS_METRICS_PORT
          value: "9090"
        - name: PAXOS_CLUSTER_NAME
          value: everything
        - name: PAXOS_REPLICA_OF
          value: "https://etcd1:2379,https://etcd2:2379"
        - name: PAXOS_REPLICA_USER
          value: copier
        - name: PAXOS_REPLICA_CA_FILE
          value: "/etc/paxos/replica/etcd-ca/ca.crt"
        - name: PAXOS_REPLICA_CERT_FILE
          value: "/etc/paxos/replica/etcd-client/tls.crt"
        - name: PAXOS_REPLICA_KEY_FILE
          value: "/etc/paxos/replica/etcd-client/tls.key"
        - name: PAXOS_REPLICA_PASSWORD_FILE
          value: "/etc/paxos/replica/etcd-user/phrase"
        - name: TZ
          value: UTC
        - name: ROLE
          valueFrom:
            configMapKeyRef:
              key: door
              name: roles
              optional: true
        image: "registry.example.com/paxos-node:1.2.0-rc.1@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
        imagePullPolicy: Always
        lifecycle:
          preStop:
            sleep:
              seconds: 15
        livenessProbe:
          failureThreshold: 3
          httpGet:
            path: "/healthz"
            port: web
            scheme: HTTP
          periodSeconds: 10
          timeoutSeconds: 3
        name: node
        ports:
        - containerPort: 8000
          name: web
          protocol: TCP
        - containerPort: 7000
          name: peer
          protocol: TCP
        - containerPort: 9090
          name: metrics
          protocol: TCP
        - containerPort: 6001
          name: client
          protocol: TCP
        readinessProbe:
          failureThreshold: 1
          httpGet:
            path: "/readyz"
            port: web
            scheme: HTTP
          periodSeconds: 2
          timeoutSeconds: 3
        resizePolicy:
        - resourceName: memory
          restartPolicy: RestartContainer
        resources:
          limits:
            cpu: "1"
            memory: "1000000001"
          requests:
            cpu: "150m"
            memory: "200Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 300
          httpGet:
            path: "/healthz"
            port: web
            scheme: HTTP
          periodSeconds: 2
          timeoutSeconds: 3
        volumeMounts:
        - mountPath: "/tmp"
          name: tmp
        - mountPath: "/etc/ssl/certs"
          name: trust
          readOnly: true
        - mountPath: "/doors"
          name: doors
        - mountPath: "/etc/paxos/replica/etcd-ca"
          name: paxos-replica-1
          readOnly: true
        - mountPath: "/etc/paxos/replica/etcd-client"
          name: paxos-replica-2
          readOnly: true
        - mountPath: "/etc/paxos/replica/etcd-user"
          name: paxos-replica-3
          readOnly: true
      enableServiceLinks: false
      imagePullSecrets:
      - name: registry
      nodeSelector:
        disk: nvme
        pool: doors
      priorityClassName: doors
      securityContext:
        fsGroup: 2000
        fsGroupChangePolicy: OnRootMismatch
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: everything-node
      terminationGracePeriodSeconds: 35
      tolerations:
      - effect: NoSchedule
        key: example.com/store
        operator: Equal
        value: "yes"
      - key: example.com/doors
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            paxos.dev/cluster: everything
            paxos.dev/role: client
        maxSkew: 1
        topologyKey: example.com/rack
        whenUnsatisfiable: ScheduleAnyway
      - labelSelector:
          matchLabels:
            paxos.dev/cluster: everything
            paxos.dev/role: client
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
      volumes:
      - emptyDir:
          sizeLimit: "64Mi"
        name: tmp
      - name: trust
        projected:
          sources:
          - configMap:
              name: trust
      - name: doors
        persistentVolumeClaim:
          claimName: doors
      - name: paxos-replica-1
        projected:
          defaultMode: 288
          sources:
          - secret:
              items:
              - key: ca.crt
                path: ca.crt
              name: etcd-ca
              optional: true
      - name: paxos-replica-2
        projected:
          defaultMode: 288
          sources:
          - secret:
              items:
              - key: tls.crt
                path: tls.crt
              - key: tls.key
                path: tls.key
              name: etcd-client
              optional: true
      - name: paxos-replica-3
        projected:
          defaultMode: 288
          sources:
          - secret:
              items:
              - key: phrase
                path: phrase
              name: etcd-user
              optional: true
  updateStrategy:
    type: OnDelete
