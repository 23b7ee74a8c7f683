apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations:
    paxos.dev/applied-hash: f7b5e0ebf11c2dab
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: paxos
    app.kubernetes.io/managed-by: paxos-operator
    paxos.dev/cluster: paxos
  name: paxos-node
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: paxos
    uid: "11111111-2222-3333-4444-555555555555"
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    paxos.dev/acceptors: "3"
    paxos.dev/defaults: "0.9"
    paxos.dev/applied-hash: dd5e2bcfe97fe5ed
  labels:
    paxos.dev/cluster: paxos
    paxos.dev/role: acceptor
    paxos.dev/node: acceptor1
    paxos.dev/cluster-id: "00c0ffee00c0ffee"
  name: paxos-acceptor1-g1
  namespace: prod
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: "10Gi"
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    paxos.dev/acceptors: "3"
    paxos.dev/defaults: "0.9"
    paxos.dev/applied-hash: "64310e677381eb56"
  labels:
    paxos.dev/cluster: paxos
    paxos.dev/role: acceptor
    paxos.dev/node: acceptor2
    paxos.dev/cluster-id: "00c0ffee00c0ffee"
  name: paxos-acceptor2-g1
  namespace: prod
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: "10Gi"
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    paxos.dev/acceptors: "3"
    paxos.dev/defaults: "0.9"
    paxos.dev/applied-hash: "86f8ba8aa9853c5f"
  labels:
    paxos.dev/cluster: paxos
    paxos.dev/role: acceptor
    paxos.dev/node: acceptor3
    paxos.dev/cluster-id: "00c0ffee00c0ffee"
  name: paxos-acceptor3-g1
  namespace: prod
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: "10Gi"
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    paxos.dev/defaults: "0.9"
    paxos.dev/applied-hash: "7a2334308c2b2969"
  labels:
    paxos.dev/cluster: paxos
    paxos.dev/role: learner
    paxos.dev/node: learner1
    paxos.dev/cluster-id: "00c0ffee00c0ffee"
  name: data-paxos-learner-1
  namespace: prod
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: "10Gi"
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    paxos.dev/defaults: "0.9"
    paxos.dev/applied-hash: dabcea9231a9ceac
  labels:
    paxos.dev/cluster: paxos
    paxos.dev/role: learner
    paxos.dev/node: learner2
    paxos.dev/cluster-id: "00c0ffee00c0ffee"
  name: data-paxos-learner-2
  namespace: prod
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: "10Gi"
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    paxos.dev/applied-hash: b1e0c77d681e710b
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: paxos
    app.kubernetes.io/managed-by: paxos-operator
    paxos.dev/cluster: paxos
  name: paxos-peers
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: paxos
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  clusterIP: None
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
    paxos.dev/cluster: paxos
  type: ClusterIP
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    paxos.dev/applied-hash: "46c8cfcf4a82964f"
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: paxos
    app.kubernetes.io/managed-by: paxos-operator
    app.kubernetes.io/component: client
    paxos.dev/cluster: paxos
    paxos.dev/role: client
  name: paxos-client
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: paxos
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  ports:
  - appProtocol: tcp
    name: client
    port: 6001
    protocol: TCP
    targetPort: client
  selector:
    paxos.dev/cluster: paxos
    paxos.dev/role: client
  type: ClusterIP
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  annotations:
    paxos.dev/applied-hash: "06701e54abb5899d"
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: paxos
    app.kubernetes.io/managed-by: paxos-operator
    paxos.dev/cluster: paxos
  name: paxos-nodes
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: paxos
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          paxos.dev/cluster: paxos
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: paxos-operator
    ports:
    - port: 7000
      protocol: TCP
    - port: 8000
      protocol: TCP
  - from:
    - namespaceSelector:
        matchLabels:
          paxos.dev/scrape: "true"
    ports:
    - port: 8000
      protocol: TCP
  podSelector:
    matchLabels:
      paxos.dev/cluster: paxos
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  annotations:
    paxos.dev/applied-hash: c28b39c3de035d1a
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: paxos
    app.kubernetes.io/managed-by: paxos-operator
    paxos.dev/cluster: paxos
  name: paxos-client
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: paxos
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  ingress:
  - ports:
    - port: 6001
      protocol: TCP
  podSelector:
    matchLabels:
      paxos.dev/cluster: paxos
      paxos.dev/role: client
  policyTypes:
  - Ingress
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  annotations:
    paxos.dev/applied-hash: "266ee2830aba63a0"
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: paxos
    app.kubernetes.io/managed-by: paxos-operator
    app.kubernetes.io/component: acceptor
    paxos.dev/cluster: paxos
    paxos.dev/role: acceptor
  name: paxos-acceptor
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: paxos
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  minAvailable: 2
  selector:
    matchLabels:
      paxos.dev/cluster: paxos
      paxos.dev/role: acceptor
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  annotations:
    paxos.dev/applied-hash: cd6ef687301895d1
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: paxos
    app.kubernetes.io/managed-by: paxos-operator
    app.kubernetes.io/component: proposer
    paxos.dev/cluster: paxos
    paxos.dev/role: proposer
  name: paxos-proposer
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: paxos
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      paxos.dev/cluster: paxos
      paxos.dev/role: proposer
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  annotations:
    paxos.dev/applied-hash: cf3d6c743fa1fef2
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: paxos
    app.kubernetes.io/managed-by: paxos-operator
    app.kubernetes.io/component: learner
    paxos.dev/cluster: paxos
    paxos.dev/role: learner
  name: paxos-learner
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: paxos
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      paxos.dev/cluster: paxos
      paxos.dev/role: learner
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  annotations:
    paxos.dev/applied-hash: "25cbed88bf2aa5dc"
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: paxos
    app.kubernetes.io/managed-by: paxos-operator
    app.kubernetes.io/component: client
    paxos.dev/cluster: paxos
    paxos.dev/role: client
  name: paxos-client
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: paxos
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      paxos.dev/cluster: paxos
      paxos.dev/role: client
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    paxos.dev/applied-hash: "2a191dbbe6b975f0"
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: paxos
    app.kubernetes.io/managed-by: paxos-operator
    app.kubernetes.io/component: acceptor
    paxos.dev/cluster: paxos
    paxos.dev/role: acceptor
    paxos.dev/node: acceptor1
  name: paxos-acceptor1
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: paxos
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  podManagementPolicy: Parallel
  replicas: 1
  revisionHistoryLimit: 1
  selector:
    matchLabels:
      paxos.dev/cluster: paxos
      paxos.dev/role: acceptor
      paxos.dev/node: acceptor1
  serviceName: paxos-peers
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp
        paxos.dev/template-hash: bb2323b620e620e2
      labels:
        app.kubernetes.io/name: paxos-node
        app.kubernetes.io/instance: paxos
        app.kubernetes.io/managed-by: paxos-operator
        app.kubernetes.io/component: acceptor
        paxos.dev/cluster: paxos
        paxos.dev/role: acceptor
        paxos.dev/node: acceptor1
        paxos.dev/version: "0.9.0"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  paxos.dev/cluster: paxos
                  paxos.dev/role: acceptor
              topologyKey: kubernetes.io/hostname
            weight: 100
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
          value: "$(POD_NAME).paxos-peers"
        - name: PAXOS_DATA
          value: "/data"
        - name: PAXOS_ACCEPTORS
          value: "acceptor1=paxos-acceptor1-0.paxos-peers:7000,acceptor2=paxos-acceptor2-0.paxos-peers:7000,acceptor3=paxos-acceptor3-0.paxos-peers:7000"
        - name: PAXOS_HEARTBEAT_MILLISECONDS
          value: "100"
        - name: PAXOS_ELECTION_MINIMUM_MILLISECONDS
          value: "500"
        - name: PAXOS_ELECTION_MAXIMUM_MILLISECONDS
          value: "1000"
        - name: PAXOS_JOURNAL_SEGMENT_MEBIBYTES
          value: "64"
        - name: PAXOS_SNAPSHOT_MEBIBYTES
          value: "64"
        - name: PAXOS_QUOTA_MEBIBYTES
          value: "256"
        - name: PAXOS_QUOTA_COMPACTION
          value: "true"
        - name: PAXOS_AUTO_COMPACTION_MODE
          value: periodic
        - name: PAXOS_AUTO_COMPACTION_RETENTION
          value: "1h"
        - name: PAXOS_GOSSIP_PROBE_INTERVAL_MILLISECONDS
          value: "500"
        - name: PAXOS_GOSSIP_ACK_TIMEOUT_MILLISECONDS
          value: "200"
        - name: PAXOS_GOSSIP_INDIRECT_PROBES
          value: "2"
        - name: PAXOS_GOSSIP_SUSPICION_MULTIPLIER
          value: "4"
        - name: PAXOS_LOG_LEVEL
          value: information
        - name: PAXOS_LOG_FORMAT
          value: text
        - name: PAXOS_CLUSTER_NAME
          value: paxos
        image: "paxos-node:0.9.0"
        imagePullPolicy: IfNotPresent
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
            memory: "512Mi"
          requests:
            cpu: "100m"
            memory: "128Mi"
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
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: paxos-node
      terminationGracePeriodSeconds: 20
      volumes:
      - emptyDir:
          sizeLimit: "64Mi"
        name: tmp
      - name: data
        persistentVolumeClaim:
          claimName: paxos-acceptor1-g1
  updateStrategy:
    type: OnDelete
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    paxos.dev/applied-hash: "27c1564d167f19b3"
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: paxos
    app.kubernetes.io/managed-by: paxos-operator
    app.kubernetes.io/component: acceptor
    paxos.dev/cluster: paxos
    paxos.dev/role: acceptor
    paxos.dev/node: acceptor2
  name: paxos-acceptor2
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: paxos
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  podManagementPolicy: Parallel
  replicas: 1
  revisionHistoryLimit: 1
  selector:
    matchLabels:
      paxos.dev/cluster: paxos
      paxos.dev/role: acceptor
      paxos.dev/node: acceptor2
  serviceName: paxos-peers
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp
        paxos.dev/template-hash: fae997662001deb7
      labels:
        app.kubernetes.io/name: paxos-node
        app.kubernetes.io/instance: paxos
        app.kubernetes.io/managed-by: paxos-operator
        app.kubernetes.io/component: acceptor
        paxos.dev/cluster: paxos
        paxos.dev/role: acceptor
        paxos.dev/node: acceptor2
        paxos.dev/version: "0.9.0"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  paxos.dev/cluster: paxos
                  paxos.dev/role: acceptor
              topologyKey: kubernetes.io/hostname
            weight: 100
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
          value: "$(POD_NAME).paxos-peers"
        - name: PAXOS_DATA
          value: "/data"
        - name: PAXOS_ACCEPTORS
          value: "acceptor1=paxos-acceptor1-0.paxos-peers:7000,acceptor2=paxos-acceptor2-0.paxos-peers:7000,acceptor3=paxos-acceptor3-0.paxos-peers:7000"
        - name: PAXOS_HEARTBEAT_MILLISECONDS
          value: "100"
        - name: PAXOS_ELECTION_MINIMUM_MILLISECONDS
          value: "500"
        - name: PAXOS_ELECTION_MAXIMUM_MILLISECONDS
          value: "1000"
        - name: PAXOS_JOURNAL_SEGMENT_MEBIBYTES
          value: "64"
        - name: PAXOS_SNAPSHOT_MEBIBYTES
          value: "64"
        - name: PAXOS_QUOTA_MEBIBYTES
          value: "256"
        - name: PAXOS_QUOTA_COMPACTION
          value: "true"
        - name: PAXOS_AUTO_COMPACTION_MODE
          value: periodic
        - name: PAXOS_AUTO_COMPACTION_RETENTION
          value: "1h"
        - name: PAXOS_GOSSIP_PROBE_INTERVAL_MILLISECONDS
          value: "500"
        - name: PAXOS_GOSSIP_ACK_TIMEOUT_MILLISECONDS
          value: "200"
        - name: PAXOS_GOSSIP_INDIRECT_PROBES
          value: "2"
        - name: PAXOS_GOSSIP_SUSPICION_MULTIPLIER
          value: "4"
        - name: PAXOS_LOG_LEVEL
          value: information
        - name: PAXOS_LOG_FORMAT
          value: text
        - name: PAXOS_CLUSTER_NAME
          value: paxos
        image: "paxos-node:0.9.0"
        imagePullPolicy: IfNotPresent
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
            memory: "512Mi"
          requests:
            cpu: "100m"
            memory: "128Mi"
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
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: paxos-node
      terminationGracePeriodSeconds: 20
      volumes:
      - emptyDir:
          sizeLimit: "64Mi"
        name: tmp
      - name: data
        persistentVolumeClaim:
          claimName: paxos-acceptor2-g1
  updateStrategy:
    type: OnDelete
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    paxos.dev/applied-hash: fded0b9b35ad8315
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: paxos
    app.kubernetes.io/managed-by: paxos-operator
    app.kubernetes.io/component: acceptor
    paxos.dev/cluster: paxos
    paxos.dev/role: acceptor
    paxos.dev/node: acceptor3
  name: paxos-acceptor3
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: paxos
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  podManagementPolicy: Parallel
  replicas: 1
  revisionHistoryLimit: 1
  selector:
    matchLabels:
      paxos.dev/cluster: paxos
      paxos.dev/role: acceptor
      paxos.dev/node: acceptor3
  serviceName: paxos-peers
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp
        paxos.dev/template-hash: dfc87e39b7eaba54
      labels:
        app.kubernetes.io/name: paxos-node
        app.kubernetes.io/instance: paxos
        app.kubernetes.io/managed-by: paxos-operator
        app.kubernetes.io/component: acceptor
        paxos.dev/cluster: paxos
        paxos.dev/role: acceptor
        paxos.dev/node: acceptor3
        paxos.dev/version: "0.9.0"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  paxos.dev/cluster: paxos
                  paxos.dev/role: acceptor
              topologyKey: kubernetes.io/hostname
            weight: 100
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
          value: "$(POD_NAME).paxos-peers"
        - name: PAXOS_DATA
          value: "/data"
        - name: PAXOS_ACCEPTORS
          value: "acceptor1=paxos-acceptor1-0.paxos-peers:7000,acceptor2=paxos-acceptor2-0.paxos-peers:7000,acceptor3=paxos-acceptor3-0.paxos-peers:7000"
        - name: PAXOS_HEARTBEAT_MILLISECONDS
          value: "100"
        - name: PAXOS_ELECTION_MINIMUM_MILLISECONDS
          value: "500"
        - name: PAXOS_ELECTION_MAXIMUM_MILLISECONDS
          value: "1000"
        - name: PAXOS_JOURNAL_SEGMENT_MEBIBYTES
          value: "64"
        - name: PAXOS_SNAPSHOT_MEBIBYTES
          value: "64"
        - name: PAXOS_QUOTA_MEBIBYTES
          value: "256"
        - name: PAXOS_QUOTA_COMPACTION
          value: "true"
        - name: PAXOS_AUTO_COMPACTION_MODE
          value: periodic
        - name: PAXOS_AUTO_COMPACTION_RETENTION
          value: "1h"
        - name: PAXOS_GOSSIP_PROBE_INTERVAL_MILLISECONDS
          value: "500"
        - name: PAXOS_GOSSIP_ACK_TIMEOUT_MILLISECONDS
          value: "200"
        - name: PAXOS_GOSSIP_INDIRECT_PROBES
          value: "2"
        - name: PAXOS_GOSSIP_SUSPICION_MULTIPLIER
          value: "4"
        - name: PAXOS_LOG_LEVEL
          value: information
        - name: PAXOS_LOG_FORMAT
          value: text
        - name: PAXOS_CLUSTER_NAME
          value: paxos
        image: "paxos-node:0.9.0"
        imagePullPolicy: IfNotPresent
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
            memory: "512Mi"
          requests:
            cpu: "100m"
            memory: "128Mi"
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
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: paxos-node
      terminationGracePeriodSeconds: 20
      volumes:
      - emptyDir:
          sizeLimit: "64Mi"
        name: tmp
      - name: data
        persistentVolumeClaim:
          claimName: paxos-acceptor3-g1
  updateStrategy:
    type: OnDelete
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    paxos.dev/applied-hash: d11248fbb9e475c7
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: paxos
    app.kubernetes.io/managed-by: paxos-operator
    app.kubernetes.io/component: proposer
    paxos.dev/cluster: paxos
    paxos.dev/role: proposer
  name: paxos-proposer
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: paxos
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  ordinals:
    start: 1
  podManagementPolicy: Parallel
  replicas: 3
  revisionHistoryLimit: 1
  selector:
    matchLabels:
      paxos.dev/cluster: paxos
      paxos.dev/role: proposer
  serviceName: paxos-peers
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp
        paxos.dev/template-hash: "078a42ed762d1a8f"
      labels:
        app.kubernetes.io/name: paxos-node
        app.kubernetes.io/instance: paxos
        app.kubernetes.io/managed-by: paxos-operator
        app.kubernetes.io/component: proposer
        paxos.dev/cluster: paxos
        paxos.dev/role: proposer
        paxos.dev/version: "0.9.0"
    spec:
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
          value: "$(POD_NAME).paxos-peers"
        - name: PAXOS_ACCEPTORS
          value: "acceptor1=paxos-acceptor1-0.paxos-peers:7000,acceptor2=paxos-acceptor2-0.paxos-peers:7000,acceptor3=paxos-acceptor3-0.paxos-peers:7000"
        - name: PAXOS_HEARTBEAT_MILLISECONDS
          value: "100"
        - name: PAXOS_ELECTION_MINIMUM_MILLISECONDS
          value: "500"
        - name: PAXOS_ELECTION_MAXIMUM_MILLISECONDS
          value: "1000"
        - name: PAXOS_JOURNAL_SEGMENT_MEBIBYTES
          value: "64"
        - name: PAXOS_SNAPSHOT_MEBIBYTES
          value: "64"
        - name: PAXOS_QUOTA_MEBIBYTES
          value: "256"
        - name: PAXOS_QUOTA_COMPACTION
          value: "true"
        - name: PAXOS_AUTO_COMPACTION_MODE
          value: periodic
        - name: PAXOS_AUTO_COMPACTION_RETENTION
          value: "1h"
        - name: PAXOS_GOSSIP_PROBE_INTERVAL_MILLISECONDS
          value: "500"
        - name: PAXOS_GOSSIP_ACK_TIMEOUT_MILLISECONDS
          value: "200"
        - name: PAXOS_GOSSIP_INDIRECT_PROBES
          value: "2"
        - name: PAXOS_GOSSIP_SUSPICION_MULTIPLIER
          value: "4"
        - name: PAXOS_LOG_LEVEL
          value: information
        - name: PAXOS_LOG_FORMAT
          value: text
        - name: PAXOS_CLUSTER_NAME
          value: paxos
        image: "paxos-node:0.9.0"
        imagePullPolicy: IfNotPresent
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
            memory: "512Mi"
          requests:
            cpu: "100m"
            memory: "128Mi"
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
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: paxos-node
      terminationGracePeriodSeconds: 20
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            paxos.dev/cluster: paxos
            paxos.dev/role: proposer
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - emptyDir:
          sizeLimit: "64Mi"
        name: tmp
  updateStrategy:
    type: OnDelete
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    paxos.dev/applied-hash: "7f76bc34e4d41074"
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: paxos
    app.kubernetes.io/managed-by: paxos-operator
    app.kubernetes.io/component: learner
    paxos.dev/cluster: paxos
    paxos.dev/role: learner
  name: paxos-learner
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: paxos
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  ordinals:
    start: 1
  podManagementPolicy: Parallel
  replicas: 2
  revisionHistoryLimit: 1
  selector:
    matchLabels:
      paxos.dev/cluster: paxos
      paxos.dev/role: learner
  serviceName: paxos-peers
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp
        paxos.dev/template-hash: e714b8dfb16cb6e1
      labels:
        app.kubernetes.io/name: paxos-node
        app.kubernetes.io/instance: paxos
        app.kubernetes.io/managed-by: paxos-operator
        app.kubernetes.io/component: learner
        paxos.dev/cluster: paxos
        paxos.dev/role: learner
        paxos.dev/version: "0.9.0"
    spec:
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
          value: "$(POD_NAME).paxos-peers"
        - name: PAXOS_DATA
          value: "/data"
        - name: PAXOS_ACCEPTORS
          value: "acceptor1=paxos-acceptor1-0.paxos-peers:7000,acceptor2=paxos-acceptor2-0.paxos-peers:7000,acceptor3=paxos-acceptor3-0.paxos-peers:7000"
        - name: PAXOS_HEARTBEAT_MILLISECONDS
          value: "100"
        - name: PAXOS_ELECTION_MINIMUM_MILLISECONDS
          value: "500"
        - name: PAXOS_ELECTION_MAXIMUM_MILLISECONDS
          value: "1000"
        - name: PAXOS_JOURNAL_SEGMENT_MEBIBYTES
          value: "64"
        - name: PAXOS_SNAPSHOT_MEBIBYTES
          value: "64"
        - name: PAXOS_QUOTA_MEBIBYTES
          value: "256"
        - name: PAXOS_QUOTA_COMPACTION
          value: "true"
        - name: PAXOS_AUTO_COMPACTION_MODE
          value: periodic
        - name: PAXOS_AUTO_COMPACTION_RETENTION
          value: "1h"
        - name: PAXOS_GOSSIP_PROBE_INTERVAL_MILLISECONDS
          value: "500"
        - name: PAXOS_GOSSIP_ACK_TIMEOUT_MILLISECONDS
          value: "200"
        - name: PAXOS_GOSSIP_INDIRECT_PROBES
          value: "2"
        - name: PAXOS_GOSSIP_SUSPICION_MULTIPLIER
          value: "4"
        - name: PAXOS_LOG_LEVEL
          value: information
        - name: PAXOS_LOG_FORMAT
          value: text
        - name: PAXOS_CLUSTER_NAME
          value: paxos
        image: "paxos-node:0.9.0"
        imagePullPolicy: IfNotPresent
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
            memory: "1Gi"
          requests:
            cpu: "100m"
            memory: "128Mi"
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
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: paxos-node
      terminationGracePeriodSeconds: 20
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            paxos.dev/cluster: paxos
            paxos.dev/role: learner
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - emptyDir:
          sizeLimit: "64Mi"
        name: tmp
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
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    paxos.dev/applied-hash: d79162dad01f4fca
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: paxos
    app.kubernetes.io/managed-by: paxos-operator
    app.kubernetes.io/component: client
    paxos.dev/cluster: paxos
    paxos.dev/role: client
  name: paxos-client
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: paxos
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  ordinals:
    start: 1
  podManagementPolicy: Parallel
  replicas: 2
  revisionHistoryLimit: 1
  selector:
    matchLabels:
      paxos.dev/cluster: paxos
      paxos.dev/role: client
  serviceName: paxos-peers
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp
        paxos.dev/template-hash: "5569d2005dad459c"
      labels:
        app.kubernetes.io/name: paxos-node
        app.kubernetes.io/instance: paxos
        app.kubernetes.io/managed-by: paxos-operator
        app.kubernetes.io/component: client
        paxos.dev/cluster: paxos
        paxos.dev/role: client
        paxos.dev/version: "0.9.0"
    spec:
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
          value: "$(POD_NAME).paxos-peers.$(POD_NAMESPACE).svc"
        - name: PAXOS_ACCEPTORS
          value: "acceptor1=paxos-acceptor1-0.paxos-peers:7000,acceptor2=paxos-acceptor2-0.paxos-peers:7000,acceptor3=paxos-acceptor3-0.paxos-peers:7000"
        - name: PAXOS_HEARTBEAT_MILLISECONDS
          value: "100"
        - name: PAXOS_ELECTION_MINIMUM_MILLISECONDS
          value: "500"
        - name: PAXOS_ELECTION_MAXIMUM_MILLISECONDS
          value: "1000"
        - name: PAXOS_JOURNAL_SEGMENT_MEBIBYTES
          value: "64"
        - name: PAXOS_SNAPSHOT_MEBIBYTES
          value: "64"
        - name: PAXOS_QUOTA_MEBIBYTES
          value: "256"
        - name: PAXOS_QUOTA_COMPACTION
          value: "true"
        - name: PAXOS_AUTO_COMPACTION_MODE
          value: periodic
        - name: PAXOS_AUTO_COMPACTION_RETENTION
          value: "1h"
        - name: PAXOS_GOSSIP_PROBE_INTERVAL_MILLISECONDS
          value: "500"
        - name: PAXOS_GOSSIP_ACK_TIMEOUT_MILLISECONDS
          value: "200"
        - name: PAXOS_GOSSIP_INDIRECT_PROBES
          value: "2"
        - name: PAXOS_GOSSIP_SUSPICION_MULTIPLIER
          value: "4"
        - name: PAXOS_LOG_LEVEL
          value: information
        - name: PAXOS_LOG_FORMAT
          value: text
        - name: PAXOS_CLUSTER_NAME
          value: paxos
        image: "paxos-node:0.9.0"
        imagePullPolicy: IfNotPresent
        lifecycle:
          preStop:
            sleep:
              seconds: 5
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
            memory: "512Mi"
          requests:
            cpu: "100m"
            memory: "128Mi"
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
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: paxos-node
      terminationGracePeriodSeconds: 25
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            paxos.dev/cluster: paxos
            paxos.dev/role: client
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - emptyDir:
          sizeLimit: "64Mi"
        name: tmp
  updateStrategy:
    type: OnDelete
