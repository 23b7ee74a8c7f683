# A store with a user, and an application that needs nothing but that user's Secret, shop-user-checkout.
apiVersion: paxos.dev/v1alpha1
kind: PaxosCluster
metadata:
  name: shop
spec:
  version: "0.9.0"
  image:
    repository: paxos-node
  layout: Combined
  consensus:
    quotaMebibytes: 128
  acceptors:
    resources: {limits: {memory: 512Mi}}
    storage:
      size: 4Gi
  auth:
    roles:
    - name: checkout
      permissions:
      - {access: ReadWrite, prefix: /checkout/}
    users:
    # The operator generates the password.
    - name: checkout
      roles: [checkout]
---
# etcdctl stands for the application. It writes its pod's name as the leader of an election, reads that back and prints it.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: checkout
spec:
  selector:
    matchLabels: {app: checkout}
  template:
    metadata:
      labels: {app: checkout}
    spec:
      automountServiceAccountToken: false
      containers:
      - name: checkout
        image: paxos-etcd:0.9.0
        command: [etcdctl, elect, /checkout/leader, $(POD_NAME)]
        env:
        - name: POD_NAME
          valueFrom: {fieldRef: {fieldPath: metadata.name}}
        # With an address for each node, a dead host costs one timeout. Only the key endpoints follows a switch to another cluster.
        - name: ETCDCTL_ENDPOINTS
          valueFrom: {secretKeyRef: {name: shop-user-checkout, key: node-endpoints}}
        - name: ETCDCTL_USER
          valueFrom: {secretKeyRef: {name: shop-user-checkout, key: username}}
        - name: ETCDCTL_PASSWORD
          valueFrom: {secretKeyRef: {name: shop-user-checkout, key: password}}
        - name: ETCDCTL_CACERT
          value: /etc/store/ca.crt
        volumeMounts:
        - {name: store, mountPath: /etc/store, readOnly: true}
        securityContext:
          runAsNonRoot: true
          runAsUser: 10001
          allowPrivilegeEscalation: false
          capabilities: {drop: [ALL]}
          seccompProfile: {type: RuntimeDefault}
      volumes:
      - name: store
        projected:
          sources:
          - secret: {name: shop-user-checkout}
