apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations:
    paxos.dev/applied-hash: "81e64124a6bff7aa"
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: combined
    app.kubernetes.io/managed-by: paxos-operator
    paxos.dev/cluster: combined
  name: combined-node
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: combined
    uid: "11111111-2222-3333-4444-555555555555"
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    paxos.dev/acceptors: "3"
    paxos.dev/layout: Combined
    paxos.dev/defaults: "0.9"
    paxos.dev/security: "{\"tls\":{\"source\":\"Operator\"},\"auth\":{\"enabled\":true},\"defaultUser\":true}"
    paxos.dev/applied-hash: "5e3446778fb83ed3"
  labels:
    paxos.dev/cluster: combined
    paxos.dev/role: acceptor
    paxos.dev/node: acceptor1
    paxos.dev/cluster-id: "00c0ffee00c0ffee"
  name: combined-acceptor1-g1
  namespace: prod
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: "4Gi"
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    paxos.dev/acceptors: "3"
    paxos.dev/layout: Combined
    paxos.dev/defaults: "0.9"
    paxos.dev/security: "{\"tls\":{\"source\":\"Operator\"},\"auth\":{\"enabled\":true},\"defaultUser\":true}"
    paxos.dev/applied-hash: "506a6124c80f0426"
  labels:
    paxos.dev/cluster: combined
    paxos.dev/role: acceptor
    paxos.dev/node: acceptor2
    paxos.dev/cluster-id: "00c0ffee00c0ffee"
  name: combined-acceptor2-g1
  namespace: prod
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: "4Gi"
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    paxos.dev/acceptors: "3"
    paxos.dev/layout: Combined
    paxos.dev/defaults: "0.9"
    paxos.dev/security: "{\"tls\":{\"source\":\"Operator\"},\"auth\":{\"enabled\":true},\"defaultUser\":true}"
    paxos.dev/applied-hash: "26f1fee6aa148e75"
  labels:
    paxos.dev/cluster: combined
    paxos.dev/role: acceptor
    paxos.dev/node: acceptor3
    paxos.dev/cluster-id: "00c0ffee00c0ffee"
  name: combined-acceptor3-g1
  namespace: prod
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: "4Gi"
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    paxos.dev/applied-hash: "7e5eb8c0baf20d82"
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: combined
    app.kubernetes.io/managed-by: paxos-operator
    paxos.dev/cluster: combined
  name: combined-peers
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: combined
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
    paxos.dev/cluster: combined
  type: ClusterIP
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    paxos.dev/applied-hash: afdee0632fc7144c
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: combined
    app.kubernetes.io/managed-by: paxos-operator
    app.kubernetes.io/component: client
    paxos.dev/cluster: combined
    paxos.dev/role: client
  name: combined-client
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: combined
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  ports:
  - appProtocol: tcp
    name: client
    port: 6001
    protocol: TCP
    targetPort: client
  selector:
    paxos.dev/cluster: combined
    paxos.dev/role: acceptor
  type: ClusterIP
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    paxos.dev/applied-hash: "8afc91d188e25d70"
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: combined
    app.kubernetes.io/managed-by: paxos-operator
    paxos.dev/cluster: combined
  name: combined-client-1
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: combined
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  ports:
  - appProtocol: tcp
    name: client
    port: 6001
    protocol: TCP
    targetPort: client
  selector:
    paxos.dev/cluster: combined
    paxos.dev/role: acceptor
    statefulset.kubernetes.io/pod-name: combined-acceptor1-0
  type: ClusterIP
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    paxos.dev/applied-hash: "10398d63db0a06e7"
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: combined
    app.kubernetes.io/managed-by: paxos-operator
    paxos.dev/cluster: combined
  name: combined-client-2
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: combined
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  ports:
  - appProtocol: tcp
    name: client
    port: 6001
    protocol: TCP
    targetPort: client
  selector:
    paxos.dev/cluster: combined
    paxos.dev/role: acceptor
    statefulset.kubernetes.io/pod-name: combined-acceptor2-0
  type: ClusterIP
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    paxos.dev/applied-hash: "08fcb5185934a08a"
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: combined
    app.kubernetes.io/managed-by: paxos-operator
    paxos.dev/cluster: combined
  name: combined-client-3
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: combined
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  ports:
  - appProtocol: tcp
    name: client
    port: 6001
    protocol: TCP
    targetPort: client
  selector:
    paxos.dev/cluster: combined
    paxos.dev/role: acceptor
    statefulset.kubernetes.io/pod-name: combined-acceptor3-0
  type: ClusterIP
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  annotations:
    paxos.dev/applied-hash: "2ae852c19df30073"
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: combined
    app.kubernetes.io/managed-by: paxos-operator
    paxos.dev/cluster: combined
  name: combined-nodes
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: combined
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          paxos.dev/cluster: combined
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
      paxos.dev/cluster: combined
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  annotations:
    paxos.dev/applied-hash: b4b8af53816dfce4
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: combined
    app.kubernetes.io/managed-by: paxos-operator
    paxos.dev/cluster: combined
  name: combined-client
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: combined
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          paxos.dev/cluster: combined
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
      paxos.dev/cluster: combined
      paxos.dev/role: acceptor
  policyTypes:
  - Ingress
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  annotations:
    paxos.dev/applied-hash: af1f61a8e371aec4
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: combined
    app.kubernetes.io/managed-by: paxos-operator
    app.kubernetes.io/component: acceptor
    paxos.dev/cluster: combined
    paxos.dev/role: acceptor
  name: combined-acceptor
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: combined
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  minAvailable: 2
  selector:
    matchLabels:
      paxos.dev/cluster: combined
      paxos.dev/role: acceptor
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    paxos.dev/applied-hash: e878b46246581cda
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: combined
    app.kubernetes.io/managed-by: paxos-operator
    app.kubernetes.io/component: acceptor
    paxos.dev/cluster: combined
    paxos.dev/role: acceptor
    paxos.dev/node: acceptor1
  name: combined-acceptor1
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: combined
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  podManagementPolicy: Parallel
  replicas: 1
  revisionHistoryLimit: 1
  selector:
    matchLabels:
      paxos.dev/cluster: combined
      paxos.dev/role: acceptor
      paxos.dev/node: acceptor1
  serviceName: combined-peers
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp
        paxos.dev/initial-root: combined-root
        paxos.dev/template-hash: "07cb994e4051163d"
        paxos.dev/join-only: "false"
      labels:
        app.kubernetes.io/name: paxos-node
        app.kubernetes.io/instance: combined
        app.kubernetes.io/managed-by: paxos-operator
        app.kubernetes.io/component: acceptor
        paxos.dev/cluster: combined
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
                  paxos.dev/cluster: combined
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
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
        - name: PAXOS_ROLE
          value: "proposer,acceptor,learner,client"
        - name: PAXOS_LISTEN_ADDRESS
          value: "::"
        - name: PAXOS_ADVERTISE_ADDRESS
          value: "$(POD_NAME).combined-peers.$(POD_NAMESPACE).svc"
        - name: PAXOS_DATA
          value: "/data"
        - name: PAXOS_ACCEPTORS
          value: "acceptor1=combined-acceptor1-0.combined-peers:7000,acceptor2=combined-acceptor2-0.combined-peers:7000,acceptor3=combined-acceptor3-0.combined-peers:7000"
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
          value: "128"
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
          value: combined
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
      serviceAccountName: combined-node
      terminationGracePeriodSeconds: 25
      volumes:
      - emptyDir:
          sizeLimit: "64Mi"
        name: tmp
      - name: data
        persistentVolumeClaim:
          claimName: combined-acceptor1-g1
      - name: paxos-tls
        projected:
          defaultMode: 288
          sources:
          - secret:
              name: combined-trust
          - secret:
              name: combined-web
          - secret:
              name: combined-acceptor1-tls
      - name: paxos-root
        projected:
          defaultMode: 288
          sources:
          - secret:
              items:
              - key: password
                path: password
              name: combined-root
  updateStrategy:
    type: OnDelete
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    paxos.dev/applied-hash: "8829648537e21dbf"
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: combined
    app.kubernetes.io/managed-by: paxos-operator
    app.kubernetes.io/component: acceptor
    paxos.dev/cluster: combined
    paxos.dev/role: acceptor
    paxos.dev/node: acceptor2
  name: combined-acceptor2
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: combined
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  podManagementPolicy: Parallel
  replicas: 1
  revisionHistoryLimit: 1
  selector:
    matchLabels:
      paxos.dev/cluster: combined
      paxos.dev/role: acceptor
      paxos.dev/node: acceptor2
  serviceName: combined-peers
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp
        paxos.dev/initial-root: combined-root
        paxos.dev/template-hash: "2b04e3ae53ee3544"
        paxos.dev/join-only: "false"
      labels:
        app.kubernetes.io/name: paxos-node
        app.kubernetes.io/instance: combined
        app.kubernetes.io/managed-by: paxos-operator
        app.kubernetes.io/component: acceptor
        paxos.dev/cluster: combined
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
                  paxos.dev/cluster: combined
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
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
        - name: PAXOS_ROLE
          value: "proposer,acceptor,learner,client"
        - name: PAXOS_LISTEN_ADDRESS
          value: "::"
        - name: PAXOS_ADVERTISE_ADDRESS
          value: "$(POD_NAME).combined-peers.$(POD_NAMESPACE).svc"
        - name: PAXOS_DATA
          value: "/data"
        - name: PAXOS_ACCEPTORS
          value: "acceptor1=combined-acceptor1-0.combined-peers:7000,acceptor2=combined-acceptor2-0.combined-peers:7000,acceptor3=combined-acceptor3-0.combined-peers:7000"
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
          value: "128"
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
          value: combined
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
      serviceAccountName: combined-node
      terminationGracePeriodSeconds: 25
      volumes:
      - emptyDir:
          sizeLimit: "64Mi"
        name: tmp
      - name: data
        persistentVolumeClaim:
          claimName: combined-acceptor2-g1
      - name: paxos-tls
        projected:
          defaultMode: 288
          sources:
          - secret:
              name: combined-trust
          - secret:
              name: combined-web
          - secret:
              name: combined-acceptor2-tls
      - name: paxos-root
        projected:
          defaultMode: 288
          sources:
          - secret:
              items:
              - key: password
                path: password
              name: combined-root
  updateStrategy:
    type: OnDelete
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    paxos.dev/applied-hash: efb6282b9eb8f57d
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: combined
    app.kubernetes.io/managed-by: paxos-operator
    app.kubernetes.io/component: acceptor
    paxos.dev/cluster: combined
    paxos.dev/role: acceptor
    paxos.dev/node: acceptor3
  name: combined-acceptor3
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: combined
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  podManagementPolicy: Parallel
  replicas: 1
  revisionHistoryLimit: 1
  selector:
    matchLabels:
      paxos.dev/cluster: combined
      paxos.dev/role: acceptor
      paxos.dev/node: acceptor3
  serviceName: combined-peers
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp
        paxos.dev/initial-root: combined-root
        paxos.dev/template-hash: "26c59992287b03ff"
        paxos.dev/join-only: "false"
      labels:
        app.kubernetes.io/name: paxos-node
        app.kubernetes.io/instance: combined
        app.kubernetes.io/managed-by: paxos-operator
        app.kubernetes.io/component: acceptor
        paxos.dev/cluster: combined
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
                  paxos.dev/cluster: combined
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
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
        - name: PAXOS_ROLE
          value: "proposer,acceptor,learner,client"
        - name: PAXOS_LISTEN_ADDRESS
          value: "::"
        - name: PAXOS_ADVERTISE_ADDRESS
          value: "$(POD_NAME).combined-peers.$(POD_NAMESPACE).svc"
        - name: PAXOS_DATA
          value: "/data"
        - name: PAXOS_ACCEPTORS
          value: "acceptor1=combined-acceptor1-0.combined-peers:7000,acceptor2=combined-acceptor2-0.combined-peers:7000,acceptor3=combined-acceptor3-0.combined-peers:7000"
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
          value: "128"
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
          value: combined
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
      serviceAccountName: combined-node
      terminationGracePeriodSeconds: 25
      volumes:
      - emptyDir:
          sizeLimit: "64Mi"
        name: tmp
      - name: data
        persistentVolumeClaim:
          claimName: combined-acceptor3-g1
      - name: paxos-tls
        projected:
          defaultMode: 288
          sources:
          - secret:
              name: combined-trust
          - secret:
              name: combined-web
          - secret:
              name: combined-acceptor3-tls
      - name: paxos-root
        projected:
          defaultMode: 288
          sources:
          - secret:
              items:
              - key: password
                path: password
              name: combined-root
  updateStrategy:
    type: OnDelete
