# Made of charts/paxos-operator; do not edit. UPDATE_GOLDEN=1 makes it anew.
---
# Source: paxos-operator/templates/rbac.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: paxos-operator
  namespace: paxos-system
  labels:
    app.kubernetes.io/name: paxos-operator
    app.kubernetes.io/instance: paxos-operator
    app.kubernetes.io/version: "0.9.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: paxos-operator-0.9.0
---
# Source: paxos-operator/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: paxos-system:paxos-operator
  labels:
    app.kubernetes.io/name: paxos-operator
    app.kubernetes.io/instance: paxos-operator
    app.kubernetes.io/version: "0.9.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: paxos-operator-0.9.0
rules:
  - apiGroups: [paxos.dev]
    resources: [paxosclusters]
    verbs: [get, list, watch]
  - apiGroups: [paxos.dev]
    resources: [paxosclusters/status]
    verbs: [get, patch]
  # Owned objects block the deletion of their owner in the foreground.
  - apiGroups: [paxos.dev]
    resources: [paxosclusters/finalizers]
    verbs: [update]
  # The operator creates a PaxosBackup for each automatic backup.
  - apiGroups: [paxos.dev]
    resources: [paxosbackups]
    verbs: [list, create, patch, delete]
  - apiGroups: [paxos.dev]
    resources: [paxosbackups/status]
    verbs: [patch]
  # The CronJob that verifies an archive.
  - apiGroups: [batch]
    resources: [cronjobs]
    verbs: [get, create, patch, delete]
  # An acceptor's StatefulSet is deleted when the cluster does not need it any more.
  - apiGroups: [apps]
    resources: [statefulsets]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [""]
    resources: [services, serviceaccounts]
    verbs: [get, list, watch, create, patch, delete]
  # The operator deletes no claim. Some API servers, such as OpenShift, ask for that right before a claim may lose its owner, as it must
  # for reclaimPolicy: Retain. All others let whoever may patch a claim give it an owner that is gone, which deletes it too.
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [get, list, watch, create, patch, delete]
  # Rolling updates delete pods, and founding pods get an annotation; nothing is executed in them, and their logs are not read.
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, watch, patch, delete]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [networking.k8s.io]
    resources: [networkpolicies]
    verbs: [get, list, watch, create, patch, delete]
  # For clusters with TLS. They are read by name, and never listed.
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get, create, patch, delete]
  # A user's Secret is copied only into a namespace whose label consents. In a Role this reads that one namespace.
  - apiGroups: [""]
    resources: [namespaces]
    verbs: [get]
  - apiGroups: [cert-manager.io]
    resources: [certificates]
    verbs: [get, create, patch]
  # Events that are alike are counted in one object, which is read first.
  - apiGroups: [""]
    resources: [events]
    verbs: [get, create, patch]
  - apiGroups: [events.k8s.io]
    resources: [events]
    verbs: [create, patch]
---
# Source: paxos-operator/templates/roles-for-people.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: paxos-system:paxos-operator-edit
  labels:
    app.kubernetes.io/name: paxos-operator
    app.kubernetes.io/instance: paxos-operator
    app.kubernetes.io/version: "0.9.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: paxos-operator-0.9.0
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
rules:
- apiGroups: [paxos.dev]
  resources: [paxosclusters, paxosbackups]
  verbs: [get, list, watch, create, update, patch, delete]
- apiGroups: [paxos.dev]
  resources: [paxosclusters/status]
  verbs: [get]
# The operator's lease shows whether a status is current.
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [paxos-operator]
  verbs: [get]
- apiGroups: [paxos.dev]
  resources: [paxosclusters/scale]
  verbs: [get, update, patch]
---
# Source: paxos-operator/templates/roles-for-people.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: paxos-system:paxos-operator-view
  labels:
    app.kubernetes.io/name: paxos-operator
    app.kubernetes.io/instance: paxos-operator
    app.kubernetes.io/version: "0.9.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: paxos-operator-0.9.0
    rbac.authorization.k8s.io/aggregate-to-view: "true"
rules:
- apiGroups: [paxos.dev]
  resources: [paxosclusters, paxosbackups]
  verbs: [get, list, watch]
- apiGroups: [paxos.dev]
  resources: [paxosclusters/status]
  verbs: [get]
# The operator's lease shows whether a status is current.
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [paxos-operator]
  verbs: [get]
---
# Source: paxos-operator/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: paxos-system:paxos-operator
  labels:
    app.kubernetes.io/name: paxos-operator
    app.kubernetes.io/instance: paxos-operator
    app.kubernetes.io/version: "0.9.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: paxos-operator-0.9.0
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: paxos-system:paxos-operator
subjects:
- kind: ServiceAccount
  name: paxos-operator
  namespace: paxos-system
---
# Source: paxos-operator/templates/rbac.yaml
# For the lease in the operator's own namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: paxos-operator-lease
  namespace: paxos-system
  labels:
    app.kubernetes.io/name: paxos-operator
    app.kubernetes.io/instance: paxos-operator
    app.kubernetes.io/version: "0.9.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: paxos-operator-0.9.0
rules:
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [create]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [paxos-operator]
  verbs: [get, update, patch]
---
# Source: paxos-operator/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: paxos-operator-lease
  namespace: paxos-system
  labels:
    app.kubernetes.io/name: paxos-operator
    app.kubernetes.io/instance: paxos-operator
    app.kubernetes.io/version: "0.9.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: paxos-operator-0.9.0
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: paxos-operator-lease
subjects:
- kind: ServiceAccount
  name: paxos-operator
  namespace: paxos-system
---
# Source: paxos-operator/templates/service.yaml
# Gives /livez, /readyz and /metrics a name. The operator offers nothing else.
apiVersion: v1
kind: Service
metadata:
  name: paxos-operator
  namespace: paxos-system
  labels:
    app.kubernetes.io/name: paxos-operator
    app.kubernetes.io/instance: paxos-operator
    app.kubernetes.io/version: "0.9.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: paxos-operator-0.9.0
spec:
  selector:
    app.kubernetes.io/name: paxos-operator
    app.kubernetes.io/instance: paxos-operator
  ports:
  - name: health
    port: 8080
    targetPort: health
    protocol: TCP
---
# Source: paxos-operator/templates/deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: paxos-operator
  namespace: paxos-system
  labels:
    app.kubernetes.io/name: paxos-operator
    app.kubernetes.io/instance: paxos-operator
    app.kubernetes.io/version: "0.9.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: paxos-operator-0.9.0
spec:
  replicas: 2
  # An upgrade needs no room for another pod. The lease keeps two versions from acting at once.
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 0
      maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: paxos-operator
      app.kubernetes.io/instance: paxos-operator
  template:
    metadata:
      labels:
        app.kubernetes.io/name: paxos-operator
        app.kubernetes.io/instance: paxos-operator
        app.kubernetes.io/version: "0.9.0"
        app.kubernetes.io/managed-by: Helm
        helm.sh/chart: paxos-operator-0.9.0
      # The volume has nothing that must be kept, so it does not keep the autoscaler from removing a host.
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp
    spec:
      serviceAccountName: paxos-operator
      enableServiceLinks: false
      # The time that the operator needs to release its lease.
      terminationGracePeriodSeconds: 20
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        seccompProfile:
          type: RuntimeDefault
      containers:
      - name: operator
        image: "paxos-operator:0.9.0"
        imagePullPolicy: IfNotPresent
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: LEASE_NAME
          value: paxos-operator
        - name: POD_USER
          value: Image
        - name: LOG_LEVEL
          value: information
        - name: LOG_FORMAT
          value: json
        ports:
        - name: health
          containerPort: 8080
          protocol: TCP
        livenessProbe:
          httpGet:
            path: /livez
            port: health
          periodSeconds: 20
          timeoutSeconds: 3
        readinessProbe:
          httpGet:
            path: /readyz
            port: health
          periodSeconds: 5
          timeoutSeconds: 3
        resources:
          limits:
            memory: 128Mi
          requests:
            cpu: 20m
            memory: 96Mi
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop: [ALL]
        volumeMounts:
        - name: tmp
          mountPath: /tmp
      volumes:
      - name: tmp
        emptyDir:
          sizeLimit: 64Mi
      # Only a preference, so that one host is enough.
      topologySpreadConstraints:
      - topologyKey: kubernetes.io/hostname
        maxSkew: 1
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: paxos-operator
            app.kubernetes.io/instance: paxos-operator
        matchLabelKeys: [pod-template-hash]
      tolerations:
      # By default a pod stays on a failed host for five minutes. The first toleration that matches counts.
      - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 15}
      - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 15}
---
# Source: paxos-operator/templates/roles-for-people.yaml
# Extends the default roles of Kubernetes: admins and editors may change PaxosClusters and PaxosBackups, viewers may read them.
