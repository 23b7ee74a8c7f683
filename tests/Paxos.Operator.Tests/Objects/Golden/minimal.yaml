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
    paxos.dev/security: "{\"tls\":{\"source\":\"Operator\"},\"auth\":{\"enabled\":true},\"defaultUser\":true}"
    paxos.dev/applied-hash: "841153015978f2ef"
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
    paxos.dev/security: "{\"tls\":{\"source\":\"Operator\"},\"auth\":{\"enabled\":true},\"defaultUser\":true}"
    paxos.dev/applied-hash: bc72bb7c733b4bd4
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
    paxos.dev/security: "{\"tls\":{\"source\":\"Operator\"},\"auth\":{\"enabled\":true},\"defaultUser\":true}"
    paxos.dev/applied-hash: "14336c7c97e4838f"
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
    paxos.dev/security: "{\"tls\":{\"source\":\"Operator\"},\"auth\":{\"enabled\":true},\"defaultUser\":true}"
    paxos.dev/applied-hash: feb4ad3faee9102a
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
    paxos.dev/security: "{\"tls\":{\"source\":\"Operator\"},\"auth\":{\"enabled\":true},\"defaultUser\":true}"
    paxos.dev/applied-hash: fb59103b39de1769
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
apiVersion: v1
kind: Service
metadata:
  annotations:
    paxos.dev/applied-hash: "515eb246ff7754a9"
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: minimal
    app.kubernetes.io/managed-by: paxos-operator
    paxos.dev/cluster: minimal
  name: minimal-client-1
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
    statefulset.kubernetes.io/pod-name: minimal-client-1
  type: ClusterIP
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    paxos.dev/applied-hash: b1e8f07103e44e1d
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: minimal
    app.kubernetes.io/managed-by: paxos-operator
    paxos.dev/cluster: minimal
  name: minimal-client-2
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
    statefulset.kubernetes.io/pod-name: minimal-client-2
  type: ClusterIP
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  annotations:
    paxos.dev/applied-hash: "01e48e353c980595"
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
        matchExpressions:
        - key: kubernetes.io/metadata.name
          operator: Exists
    ports:
    - port: 9090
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
    paxos.dev/applied-hash: "79bcbbb98b5c5998"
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
  - from:
    - podSelector:
        matchLabels:
          paxos.dev/cluster: minimal
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: paxos-operator
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: prod
    ports:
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
    paxos.dev/applied-hash: "2733c6199727b586"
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
        paxos.dev/template-hash: "85f3b1ddfc07f84e"
        paxos.dev/join-only: "false"
      labels:
        app.kubernetes.io/name: paxos-node
        app.kubernetes.io/instance: minimal
        app.kubernetes.io/managed-by: paxos-operator
        app.kubernetes.io/component: acceptor
        paxos.dev/cluster: minimal
        paxos.dev/role: acceptor
        paxos.dev/node: acceptor1
        paxos.dev/version: "0.9.0"
        paxos.dev/tls: enabled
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
        - name: PAXOS_METRICS_PORT
          value: "9090"
        - name: PAXOS_JOIN_ONLY
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: "metadata.annotations['paxos.dev/join-only']"
        - name: PAXOS_CLUSTER_NAME
          value: minimal
        - name: PAXOS_PEER_CERT_FILE
          value: "/etc/paxos/tls/acceptor1.crt"
        - name: PAXOS_PEER_KEY_FILE
          value: "/etc/paxos/tls/acceptor1.key"
        - name: PAXOS_PEER_TRUSTED_CA_FILE
          value: "/etc/paxos/tls/nodes-ca.crt"
        - name: PAXOS_CERT_FILE
          value: "/etc/paxos/tls/server.crt"
        - name: PAXOS_KEY_FILE
          value: "/etc/paxos/tls/server.key"
        - name: PAXOS_TRUSTED_CA_FILE
          value: "/etc/paxos/tls/clients-ca.crt"
        - name: PAXOS_WEB_PASSWORD_FILE
          value: "/etc/paxos/tls/password"
        image: "paxos-node:0.9.0"
        imagePullPolicy: IfNotPresent
        livenessProbe:
          failureThreshold: 3
          httpGet:
            path: "/healthz"
            port: web
            scheme: HTTPS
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
            scheme: HTTPS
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
            scheme: HTTPS
          periodSeconds: 2
          timeoutSeconds: 3
        volumeMounts:
        - mountPath: "/tmp"
          name: tmp
        - mountPath: "/data"
          name: data
        - mountPath: "/etc/paxos/tls"
          name: paxos-tls
          readOnly: true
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
      - name: paxos-tls
        projected:
          defaultMode: 288
          sources:
          - secret:
              name: minimal-trust
          - secret:
              name: minimal-web
          - secret:
              name: minimal-acceptor1-tls
  updateStrategy:
    type: OnDelete
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    paxos.dev/applied-hash: "68dcf4377e31f232"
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
        paxos.dev/template-hash: "79967c073a95e0f9"
        paxos.dev/join-only: "false"
      labels:
        app.kubernetes.io/name: paxos-node
        app.kubernetes.io/instance: minimal
        app.kubernetes.io/managed-by: paxos-operator
        app.kubernetes.io/component: acceptor
        paxos.dev/cluster: minimal
        paxos.dev/role: acceptor
        paxos.dev/node: acceptor2
        paxos.dev/version: "0.9.0"
        paxos.dev/tls: enabled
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
        - name: PAXOS_METRICS_PORT
          value: "9090"
        - name: PAXOS_JOIN_ONLY
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: "metadata.annotations['paxos.dev/join-only']"
        - name: PAXOS_CLUSTER_NAME
          value: minimal
        - name: PAXOS_PEER_CERT_FILE
          value: "/etc/paxos/tls/acceptor2.crt"
        - name: PAXOS_PEER_KEY_FILE
          value: "/etc/paxos/tls/acceptor2.key"
        - name: PAXOS_PEER_TRUSTED_CA_FILE
          value: "/etc/paxos/tls/nodes-ca.crt"
        - name: PAXOS_CERT_FILE
          value: "/etc/paxos/tls/server.crt"
        - name: PAXOS_KEY_FILE
          value: "/etc/paxos/tls/server.key"
        - name: PAXOS_TRUSTED_CA_FILE
          value: "/etc/paxos/tls/clients-ca.crt"
        - name: PAXOS_WEB_PASSWORD_FILE
          value: "/etc/paxos/tls/password"
        image: "paxos-node:0.9.0"
        imagePullPolicy: IfNotPresent
        livenessProbe:
          failureThreshold: 3
          httpGet:
            path: "/healthz"
            port: web
            scheme: HTTPS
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
            scheme: HTTPS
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
            scheme: HTTPS
          periodSeconds: 2
          timeoutSeconds: 3
        volumeMounts:
        - mountPath: "/tmp"
          name: tmp
        - mountPath: "/data"
          name: data
        - mountPath: "/etc/paxos/tls"
          name: paxos-tls
          readOnly: true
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
      - name: paxos-tls
        projected:
          defaultMode: 288
          sources:
          - secret:
              name: minimal-trust
          - secret:
              name: minimal-web
          - secret:
              name: minimal-acceptor2-tls
  updateStrategy:
    type: OnDelete
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    paxos.dev/applied-hash: "0611f4fcb557a31a"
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
        paxos.dev/template-hash: "38d38a2a575fc814"
        paxos.dev/join-only: "false"
      labels:
        app.kubernetes.io/name: paxos-node
        app.kubernetes.io/instance: minimal
        app.kubernetes.io/managed-by: paxos-operator
        app.kubernetes.io/component: acceptor
        paxos.dev/cluster: minimal
        paxos.dev/role: acceptor
        paxos.dev/node: acceptor3
        paxos.dev/version: "0.9.0"
        paxos.dev/tls: enabled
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
        - name: PAXOS_METRICS_PORT
          value: "9090"
        - name: PAXOS_JOIN_ONLY
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: "metadata.annotations['paxos.dev/join-only']"
        - name: PAXOS_CLUSTER_NAME
          value: minimal
        - name: PAXOS_PEER_CERT_FILE
          value: "/etc/paxos/tls/acceptor3.crt"
        - name: PAXOS_PEER_KEY_FILE
          value: "/etc/paxos/tls/acceptor3.key"
        - name: PAXOS_PEER_TRUSTED_CA_FILE
          value: "/etc/paxos/tls/nodes-ca.crt"
        - name: PAXOS_CERT_FILE
          value: "/etc/paxos/tls/server.crt"
        - name: PAXOS_KEY_FILE
          value: "/etc/paxos/tls/server.key"
        - name: PAXOS_TRUSTED_CA_FILE
          value: "/etc/paxos/tls/clients-ca.crt"
        - name: PAXOS_WEB_PASSWORD_FILE
          value: "/etc/paxos/tls/password"
        image: "paxos-node:0.9.0"
        imagePullPolicy: IfNotPresent
        livenessProbe:
          failureThreshold: 3
          httpGet:
            path: "/healthz"
            port: web
            scheme: HTTPS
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
            scheme: HTTPS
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
            scheme: HTTPS
          periodSeconds: 2
          timeoutSeconds: 3
        volumeMounts:
        - mountPath: "/tmp"
          name: tmp
        - mountPath: "/data"
          name: data
        - mountPath: "/etc/paxos/tls"
          name: paxos-tls
          readOnly: true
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
      - name: paxos-tls
        projected:
          defaultMode: 288
          sources:
          - secret:
              name: minimal-trust
          - secret:
              name: minimal-web
          - secret:
              name: minimal-acceptor3-tls
  updateStrategy:
    type: OnDelete
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    paxos.dev/applied-hash: "3e558528e94f671b"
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
        paxos.dev/template-hash: "2e8abcd0ec461424"
      labels:
        app.kubernetes.io/name: paxos-node
        app.kubernetes.io/instance: minimal
        app.kubernetes.io/managed-by: paxos-operator
        app.kubernetes.io/component: proposer
        paxos.dev/cluster: minimal
        paxos.dev/role: proposer
        paxos.dev/version: "0.9.0"
        paxos.dev/tls: enabled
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
        - name: PAXOS_METRICS_PORT
          value: "9090"
        - name: PAXOS_CLUSTER_NAME
          value: minimal
        - name: PAXOS_PEER_CERT_FILE
          value: "/etc/paxos/tls/proposer$(POD_NUMBER).crt"
        - name: PAXOS_PEER_KEY_FILE
          value: "/etc/paxos/tls/proposer$(POD_NUMBER).key"
        - name: PAXOS_PEER_TRUSTED_CA_FILE
          value: "/etc/paxos/tls/nodes-ca.crt"
        - name: PAXOS_CERT_FILE
          value: "/etc/paxos/tls/server.crt"
        - name: PAXOS_KEY_FILE
          value: "/etc/paxos/tls/server.key"
        - name: PAXOS_TRUSTED_CA_FILE
          value: "/etc/paxos/tls/clients-ca.crt"
        - name: PAXOS_WEB_PASSWORD_FILE
          value: "/etc/paxos/tls/password"
        image: "paxos-node:0.9.0"
        imagePullPolicy: IfNotPresent
        livenessProbe:
          failureThreshold: 3
          httpGet:
            path: "/healthz"
            port: web
            scheme: HTTPS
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
            scheme: HTTPS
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
            scheme: HTTPS
          periodSeconds: 2
          timeoutSeconds: 3
        volumeMounts:
        - mountPath: "/tmp"
          name: tmp
        - mountPath: "/etc/paxos/tls"
          name: paxos-tls
          readOnly: true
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
      - name: paxos-tls
        projected:
          defaultMode: 288
          sources:
          - secret:
              name: minimal-trust
          - secret:
              name: minimal-web
          - secret:
              name: minimal-proposer-tls
  updateStrategy:
    type: OnDelete
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    paxos.dev/applied-hash: "346c09d0147d5dfb"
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
        paxos.dev/template-hash: "3c3c73b9938c21aa"
      labels:
        app.kubernetes.io/name: paxos-node
        app.kubernetes.io/instance: minimal
        app.kubernetes.io/managed-by: paxos-operator
        app.kubernetes.io/component: learner
        paxos.dev/cluster: minimal
        paxos.dev/role: learner
        paxos.dev/version: "0.9.0"
        paxos.dev/tls: enabled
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
        - name: PAXOS_METRICS_PORT
          value: "9090"
        - name: PAXOS_CLUSTER_NAME
          value: minimal
        - name: PAXOS_PEER_CERT_FILE
          value: "/etc/paxos/tls/learner$(POD_NUMBER).crt"
        - name: PAXOS_PEER_KEY_FILE
          value: "/etc/paxos/tls/learner$(POD_NUMBER).key"
        - name: PAXOS_PEER_TRUSTED_CA_FILE
          value: "/etc/paxos/tls/nodes-ca.crt"
        - name: PAXOS_CERT_FILE
          value: "/etc/paxos/tls/server.crt"
        - name: PAXOS_KEY_FILE
          value: "/etc/paxos/tls/server.key"
        - name: PAXOS_TRUSTED_CA_FILE
          value: "/etc/paxos/tls/clients-ca.crt"
        - name: PAXOS_WEB_PASSWORD_FILE
          value: "/etc/paxos/tls/password"
        image: "paxos-node:0.9.0"
        imagePullPolicy: IfNotPresent
        livenessProbe:
          failureThreshold: 3
          httpGet:
            path: "/healthz"
            port: web
            scheme: HTTPS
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
            scheme: HTTPS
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
            scheme: HTTPS
          periodSeconds: 2
          timeoutSeconds: 3
        volumeMounts:
        - mountPath: "/tmp"
          name: tmp
        - mountPath: "/data"
          name: data
        - mountPath: "/etc/paxos/tls"
          name: paxos-tls
          readOnly: true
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
      - name: paxos-tls
        projected:
          defaultMode: 288
          sources:
          - secret:
              name: minimal-trust
          - secret:
              name: minimal-web
          - secret:
              name: minimal-learner-tls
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
    paxos.dev/applied-hash: eb3e6709e065eab6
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
        paxos.dev/initial-root: minimal-root
        paxos.dev/template-hash: d61ff517e0447ef7
      labels:
        app.kubernetes.io/name: paxos-node
        app.kubernetes.io/instance: minimal
        app.kubernetes.io/managed-by: paxos-operator
        app.kubernetes.io/component: client
        paxos.dev/cluster: minimal
        paxos.dev/role: client
        paxos.dev/version: "0.9.0"
        paxos.dev/tls: enabled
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
        - name: PAXOS_METRICS_PORT
          value: "9090"
        - name: PAXOS_CLUSTER_NAME
          value: minimal
        - name: PAXOS_PEER_CERT_FILE
          value: "/etc/paxos/tls/client$(POD_NUMBER).crt"
        - name: PAXOS_PEER_KEY_FILE
          value: "/etc/paxos/tls/client$(POD_NUMBER).key"
        - name: PAXOS_PEER_TRUSTED_CA_FILE
          value: "/etc/paxos/tls/nodes-ca.crt"
        - name: PAXOS_CERT_FILE
          value: "/etc/paxos/tls/server.crt"
        - name: PAXOS_KEY_FILE
          value: "/etc/paxos/tls/server.key"
        - name: PAXOS_TRUSTED_CA_FILE
          value: "/etc/paxos/tls/clients-ca.crt"
        - name: PAXOS_WEB_PASSWORD_FILE
          value: "/etc/paxos/tls/password"
        - name: PAXOS_CLIENT_CERT_AUTH
          value: "true"
        - name: PAXOS_CLIENT_CERT_OPTIONAL
          value: "true"
        - name: PAXOS_INITIAL_ROOT_PASSWORD_FILE
          value: "/etc/paxos/root/password"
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
            scheme: HTTPS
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
            scheme: HTTPS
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
            scheme: HTTPS
          periodSeconds: 2
          timeoutSeconds: 3
        volumeMounts:
        - mountPath: "/tmp"
          name: tmp
        - mountPath: "/etc/paxos/tls"
          name: paxos-tls
          readOnly: true
        - mountPath: "/etc/paxos/root"
          name: paxos-root
          readOnly: true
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
      - name: paxos-tls
        projected:
          defaultMode: 288
          sources:
          - secret:
              name: minimal-trust
          - secret:
              name: minimal-web
          - secret:
              name: minimal-client-tls
      - name: paxos-root
        projected:
          defaultMode: 288
          sources:
          - secret:
              items:
              - key: password
                path: password
              name: minimal-root
  updateStrategy:
    type: OnDelete
