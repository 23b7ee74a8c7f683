apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations:
    paxos.dev/applied-hash: c2811fe1519797c2
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: minimal
    app.kubernetes.io/managed-by: paxos-operator
    paxos.dev/cluster: minimal
  name: minimal-node
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: minimal
    uid: "11111111-2222-3333-4444-555555555555"
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    paxos.dev/acceptors: "3"
    paxos.dev/defaults: "0.9"
    paxos.dev/applied-hash: "3f7e4e14326844c4"
  labels:
    paxos.dev/cluster: minimal
    paxos.dev/role: acceptor
    paxos.dev/node: acceptor1
    paxos.dev/cluster-id: "00c0ffee00c0ffee"
  name: minimal-acceptor1-g1
  namespace: prod
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: "1Gi"
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    paxos.dev/acceptors: "3"
    paxos.dev/defaults: "0.9"
    paxos.dev/applied-hash: "4aa9beb5fb7d058e"
  labels:
    paxos.dev/cluster: minimal
    paxos.dev/role: acceptor
    paxos.dev/node: acceptor2
    paxos.dev/cluster-id: "00c0ffee00c0ffee"
  name: minimal-acceptor2-g1
  namespace: prod
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: "1Gi"
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    paxos.dev/acceptors: "3"
    paxos.dev/defaults: "0.9"
    paxos.dev/applied-hash: "121206f244d9c0fd"
  labels:
    paxos.dev/cluster: minimal
    paxos.dev/role: acceptor
    paxos.dev/node: acceptor3
    paxos.dev/cluster-id: "00c0ffee00c0ffee"
  name: minimal-acceptor3-g1
  namespace: prod
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: "1Gi"
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    paxos.dev/defaults: "0.9"
    paxos.dev/applied-hash: "4b246ccba1b60ae6"
  labels:
    paxos.dev/cluster: minimal
    paxos.dev/role: learner
    paxos.dev/node: learner1
    paxos.dev/cluster-id: "00c0ffee00c0ffee"
  name: data-minimal-learner-1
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
    paxos.dev/applied-hash: e952d111d5aa2698
  labels:
    paxos.dev/cluster: minimal
    paxos.dev/role: learner
    paxos.dev/node: learner2
    paxos.dev/cluster-id: "00c0ffee00c0ffee"
  name: data-minimal-learner-2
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
    paxos.dev/applied-hash: "0ca06e658fd57064"
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: minimal
    app.kubernetes.io/managed-by: paxos-operator
    paxos.dev/cluster: minimal
  name: minimal-peers
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: minimal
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
    paxos.dev/cluster: minimal
  type: ClusterIP
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    paxos.dev/applied-hash: e86218a360131022
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: minimal
    app.kubernetes.io/managed-by: paxos-operator
    app.kubernetes.io/component: client
    paxos.dev/cluster: minimal
    paxos.dev/role: client
  name: minimal-client
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: minimal
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  ports:
  - appProtocol: tcp
    name: client
    port: 6001
    protocol: TCP
    targetPort: client
  selector:
    paxos.dev/cluster: minimal
    paxos.dev/role: client
  type: ClusterIP
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  annotations:
    paxos.dev/applied-hash: "30a974b8c66e4be9"
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: minimal
    app.kubernetes.io/managed-by: paxos-operator
    paxos.dev/cluster: minimal
  name: minimal-nodes
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: minimal
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          paxos.dev/cluster: minimal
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
      paxos.dev/cluster: minimal
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  annotations:
    paxos.dev/applied-hash: "70819dfe7838ed3b"
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: minimal
    app.kubernetes.io/managed-by: paxos-operator
    paxos.dev/cluster: minimal
  name: minimal-client
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: minimal
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  ingress:
  - ports:
    - port: 6001
      protocol: TCP
  podSelector:
    matchLabels:
      paxos.dev/cluster: minimal
      paxos.dev/role: client
  policyTypes:
  - Ingress
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  annotations:
    paxos.dev/applied-hash: c414fb5fea3a9dc9
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: minimal
    app.kubernetes.io/managed-by: paxos-operator
    app.kubernetes.io/component: acceptor
    paxos.dev/cluster: minimal
    paxos.dev/role: acceptor
  name: minimal-acceptor
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: minimal
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  minAvailable: 2
  selector:
    matchLabels:
      paxos.dev/cluster: minimal
      paxos.dev/role: acceptor
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  annotations:
    paxos.dev/applied-hash: "5748208c2f688cee"
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: minimal
    app.kubernetes.io/managed-by: paxos-operator
    app.kubernetes.io/component: proposer
    paxos.dev/cluster: minimal
    paxos.dev/role: proposer
  name: minimal-proposer
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: minimal
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      paxos.dev/cluster: minimal
      paxos.dev/role: proposer
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  annotations:
    paxos.dev/applied-hash: de8f45345d09cfda
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: minimal
    app.kubernetes.io/managed-by: paxos-operator
    app.kubernetes.io/component: learner
    paxos.dev/cluster: minimal
    paxos.dev/role: learner
  name: minimal-learner
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: minimal
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      paxos.dev/cluster: minimal
      paxos.dev/role: learner
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  annotations:
    paxos.dev/applied-hash: "675121af750471a7"
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: minimal
    app.kubernetes.io/managed-by: paxos-operator
    app.kubernetes.io/component: client
    paxos.dev/cluster: minimal
    paxos.dev/role: client
  name: minimal-client
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: minimal
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      paxos.dev/cluster: minimal
      paxos.dev/role: client
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    paxos.dev/applied-hash: "67a8a26eb3f980a1"
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: minimal
    app.kubernetes.io/managed-by: paxos-operator
    app.kubernetes.io/component: acceptor
    paxos.dev/cluster: minimal
    paxos.dev/role: acceptor
    paxos.dev/node: acceptor1
  name: minimal-acceptor1
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: minimal
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  podManagementPolicy: Parallel
  replicas: 1
  revisionHistoryLimit: 1
  selector:
    matchLabels:
      paxos.dev/cluster: minimal
      paxos.dev/role: acceptor
      paxos.dev/node: acceptor1
  serviceName: minimal-peers
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp
        paxos.dev/template-hash: e612f74e1f220029
      labels:
        app.kubernetes.io/name: paxos-node
        app.kubernetes.io/instance: minimal
        app.kubernetes.io/managed-by: paxos-operator
        app.kubernetes.io/component: acceptor
        paxos.dev/cluster: minimal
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
                  paxos.dev/cluster: minimal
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
          value: "$(POD_NAME).minimal-peers"
        - name: PAXOS_DATA
          value: "/data"
        - name: PAXOS_ACCEPTORS
          value: "acceptor1=minimal-acceptor1-0.minimal-peers:7000,acceptor2=minimal-acceptor2-0.minimal-peers:7000,acceptor3=minimal-acceptor3-0.minimal-peers:7000"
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
          value: minimal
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
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: minimal-node
      terminationGracePeriodSeconds: 20
      volumes:
      - emptyDir:
          sizeLimit: "64Mi"
        name: tmp
      - name: data
        persistentVolumeClaim:
          claimName: minimal-acceptor1-g1
  updateStrategy:
    type: OnDelete
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    paxos.dev/applied-hash: ebb87b6d59155059
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: minimal
    app.kubernetes.io/managed-by: paxos-operator
    app.kubernetes.io/component: acceptor
    paxos.dev/cluster: minimal
    paxos.dev/role: acceptor
    paxos.dev/node: acceptor2
  name: minimal-acceptor2
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: minimal
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  podManagementPolicy: Parallel
  replicas: 1
  revisionHistoryLimit: 1
  selector:
    matchLabels:
      paxos.dev/cluster: minimal
      paxos.dev/role: acceptor
      paxos.dev/node: acceptor2
  serviceName: minimal-peers
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp
        paxos.dev/template-hash: b435472d6d854953
      labels:
        app.kubernetes.io/name: paxos-node
        app.kubernetes.io/instance: minimal
        app.kubernetes.io/managed-by: paxos-operator
        app.kubernetes.io/component: acceptor
        paxos.dev/cluster: minimal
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
                  paxos.dev/cluster: minimal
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
          value: "$(POD_NAME).minimal-peers"
        - name: PAXOS_DATA
          value: "/data"
        - name: PAXOS_ACCEPTORS
          value: "acceptor1=minimal-acceptor1-0.minimal-peers:7000,acceptor2=minimal-acceptor2-0.minimal-peers:7000,acceptor3=minimal-acceptor3-0.minimal-peers:7000"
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
          value: minimal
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
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: minimal-node
      terminationGracePeriodSeconds: 20
      volumes:
      - emptyDir:
          sizeLimit: "64Mi"
        name: tmp
      - name: data
        persistentVolumeClaim:
          claimName: minimal-acceptor2-g1
  updateStrategy:
    type: OnDelete
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    paxos.dev/applied-hash: "02c059664ea5d3dd"
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: minimal
    app.kubernetes.io/managed-by: paxos-operator
    app.kubernetes.io/component: acceptor
    paxos.dev/cluster: minimal
    paxos.dev/role: acceptor
    paxos.dev/node: acceptor3
  name: minimal-acceptor3
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: minimal
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  podManagementPolicy: Parallel
  replicas: 1
  revisionHistoryLimit: 1
  selector:
    matchLabels:
      paxos.dev/cluster: minimal
      paxos.dev/role: acceptor
      paxos.dev/node: acceptor3
  serviceName: minimal-peers
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp
        paxos.dev/template-hash: "67ae94a3805856ee"
      labels:
        app.kubernetes.io/name: paxos-node
        app.kubernetes.io/instance: minimal
        app.kubernetes.io/managed-by: paxos-operator
        app.kubernetes.io/component: acceptor
        paxos.dev/cluster: minimal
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
                  paxos.dev/cluster: minimal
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
          value: "$(POD_NAME).minimal-peers"
        - name: PAXOS_DATA
          value: "/data"
        - name: PAXOS_ACCEPTORS
          value: "acceptor1=minimal-acceptor1-0.minimal-peers:7000,acceptor2=minimal-acceptor2-0.minimal-peers:7000,acceptor3=minimal-acceptor3-0.minimal-peers:7000"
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
          value: minimal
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
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: minimal-node
      terminationGracePeriodSeconds: 20
      volumes:
      - emptyDir:
          sizeLimit: "64Mi"
        name: tmp
      - name: data
        persistentVolumeClaim:
          claimName: minimal-acceptor3-g1
  updateStrategy:
    type: OnDelete
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    paxos.dev/applied-hash: "31049077e1eeedde"
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: minimal
    app.kubernetes.io/managed-by: paxos-operator
    app.kubernetes.io/component: proposer
    paxos.dev/cluster: minimal
    paxos.dev/role: proposer
  name: minimal-proposer
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: minimal
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  ordinals:
    start: 1
  podManagementPolicy: Parallel
  replicas: 2
  revisionHistoryLimit: 1
  selector:
    matchLabels:
      paxos.dev/cluster: minimal
      paxos.dev/role: proposer
  serviceName: minimal-peers
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp
        paxos.dev/template-hash: fbd6f12aa578d553
      labels:
        app.kubernetes.io/name: paxos-node
        app.kubernetes.io/instance: minimal
        app.kubernetes.io/managed-by: paxos-operator
        app.kubernetes.io/component: proposer
        paxos.dev/cluster: minimal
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
          value: "$(POD_NAME).minimal-peers"
        - name: PAXOS_ACCEPTORS
          value: "acceptor1=minimal-acceptor1-0.minimal-peers:7000,acceptor2=minimal-acceptor2-0.minimal-peers:7000,acceptor3=minimal-acceptor3-0.minimal-peers:7000"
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
          value: minimal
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
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: minimal-node
      terminationGracePeriodSeconds: 20
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            paxos.dev/cluster: minimal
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
    paxos.dev/applied-hash: deb755f1b8183e4d
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: minimal
    app.kubernetes.io/managed-by: paxos-operator
    app.kubernetes.io/component: learner
    paxos.dev/cluster: minimal
    paxos.dev/role: learner
  name: minimal-learner
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: minimal
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  ordinals:
    start: 1
  podManagementPolicy: Parallel
  replicas: 2
  revisionHistoryLimit: 1
  selector:
    matchLabels:
      paxos.dev/cluster: minimal
      paxos.dev/role: learner
  serviceName: minimal-peers
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp
        paxos.dev/template-hash: "47c4f9999d421454"
      labels:
        app.kubernetes.io/name: paxos-node
        app.kubernetes.io/instance: minimal
        app.kubernetes.io/managed-by: paxos-operator
        app.kubernetes.io/component: learner
        paxos.dev/cluster: minimal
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
          value: "$(POD_NAME).minimal-peers"
        - name: PAXOS_DATA
          value: "/data"
        - name: PAXOS_ACCEPTORS
          value: "acceptor1=minimal-acceptor1-0.minimal-peers:7000,acceptor2=minimal-acceptor2-0.minimal-peers:7000,acceptor3=minimal-acceptor3-0.minimal-peers:7000"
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
          value: minimal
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
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: minimal-node
      terminationGracePeriodSeconds: 20
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            paxos.dev/cluster: minimal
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
    paxos.dev/applied-hash: "6d1c9f5422061901"
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: minimal
    app.kubernetes.io/managed-by: paxos-operator
    app.kubernetes.io/component: client
    paxos.dev/cluster: minimal
    paxos.dev/role: client
  name: minimal-client
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: minimal
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  ordinals:
    start: 1
  podManagementPolicy: Parallel
  replicas: 2
  revisionHistoryLimit: 1
  selector:
    matchLabels:
      paxos.dev/cluster: minimal
      paxos.dev/role: client
  serviceName: minimal-peers
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp
        paxos.dev/template-hash: "89b72c668755d073"
      labels:
        app.kubernetes.io/name: paxos-node
        app.kubernetes.io/instance: minimal
        app.kubernetes.io/managed-by: paxos-operator
        app.kubernetes.io/component: client
        paxos.dev/cluster: minimal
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
          value: "$(POD_NAME).minimal-peers.$(POD_NAMESPACE).svc"
        - name: PAXOS_ACCEPTORS
          value: "acceptor1=minimal-acceptor1-0.minimal-peers:7000,acceptor2=minimal-acceptor2-0.minimal-peers:7000,acceptor3=minimal-acceptor3-0.minimal-peers:7000"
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
          value: minimal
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
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: minimal-node
      terminationGracePeriodSeconds: 25
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            paxos.dev/cluster: minimal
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
