# An etcd that starts with the last state of the PaxosCluster "orders". docs/operate/migrate-from-etcd.md has the steps.
# Applying it changes nothing, because it has no replicas. Scaling it up retires that cluster.
apiVersion: v1
kind: Service
metadata:
  name: etcd-headless
spec:
  selector: {app: etcd}
  clusterIP: None
  publishNotReadyAddresses: true
---
# The members talk without certificates, so nobody else may reach their peer port.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: etcd
spec:
  podSelector:
    matchLabels: {app: etcd}
  ingress:
  - ports: [{port: 2379}]
  - ports: [{port: 2380}]
    from:
    - podSelector:
        matchLabels: {app: etcd}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: etcd
spec:
  replicas: 0
  serviceName: etcd-headless
  # No member is ready before another one runs.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: etcd}
  template:
    metadata:
      labels: {app: etcd}
    spec:
      automountServiceAccountToken: false
      # The Service "etcd" would otherwise set variables that etcd takes for its flags.
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        fsGroup: 1000
        seccompProfile: {type: RuntimeDefault}
      # Only for the first start. They fail on a volume that has data, so remove them once etcd serves.
      initContainers:
      # An image that cannot be pulled must not be noticed only after the writes have stopped.
      - name: check
        image: &etcd etcd:3
        command: [etcd, --version]
        securityContext: &restricted
          allowPrivilegeEscalation: false
          capabilities: {drop: [ALL]}
      # The first pod fences the store. That no longer changes then, so all members get the same state.
      - name: retire
        image: paxos-etcd:0.9.0
        command: [paxosctl, replica, retire, /last/etcd.db, --yes, "--endpoints=https://etcd.$(NAMESPACE).svc:2379"]
        env:
        - name: NAMESPACE
          valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
        - name: ETCDCTL_USER
          value: root
        - name: ETCDCTL_PASSWORD
          valueFrom: {secretKeyRef: {name: orders-root, key: password}}
        - name: ETCDCTL_CACERT
          value: /tls/ca.crt
        volumeMounts:
        - {name: last, mountPath: /last}
        - {name: tls, mountPath: /tls, readOnly: true}
        securityContext: *restricted
      # The image of etcd 3.4 has this command in etcdctl.
      - name: restore
        image: *etcd
        command: [etcdutl, snapshot, restore, /last/etcd.db]
        args:
        - --data-dir=/data/etcd
        - --name=$(NAME)
        - --initial-advertise-peer-urls=http://$(NAME).$(PEERS)
        - --initial-cluster=etcd-0=http://etcd-0.$(PEERS),etcd-1=http://etcd-1.$(PEERS),etcd-2=http://etcd-2.$(PEERS)
        env:
        - &name
          name: NAME
          valueFrom: {fieldRef: {fieldPath: metadata.name}}
        - name: PEERS
          value: etcd-headless:2380
        volumeMounts:
        - {name: last, mountPath: /last}
        - {name: data, mountPath: /data}
        securityContext: *restricted
      containers:
      - name: etcd
        image: *etcd
        command: [etcd]
        args:
        - --data-dir=/data/etcd
        - --name=$(NAME)
        # A member that has lost its volume must not found an empty cluster.
        - --initial-cluster-state=existing
        - --cert-file=/tls/tls.crt
        - --key-file=/tls/tls.key
        - --listen-client-urls=https://0.0.0.0:2379
        - --listen-peer-urls=http://0.0.0.0:2380
        - --advertise-client-urls=https://$(NAME).etcd-headless:2379
        env:
        - *name
        ports:
        # The way in has given the Service "etcd" this name as its target.
        - {name: client, containerPort: 2379}
        readinessProbe:
          httpGet: {path: /health, port: client, scheme: HTTPS}
          periodSeconds: 2
          timeoutSeconds: 5
        volumeMounts:
        - {name: data, mountPath: /data}
        - {name: tls, mountPath: /tls, readOnly: true}
        securityContext: *restricted
      volumes:
      - {name: last, emptyDir: {}}
      - {name: tls, secret: {secretName: etcd-tls}}
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 2Gi}
