apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  annotations:
    paxos.dev/applied-hash: "867cf8d580a5584c"
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: paxos
    app.kubernetes.io/managed-by: paxos-operator
    paxos.dev/cluster: paxos
  name: paxos-acceptor1-issued
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: paxos
    uid: uid-of-cluster
spec:
  secretName: paxos-acceptor1-issued
  issuerRef:
    name: corp-ca
    kind: ClusterIssuer
    group: cert-manager.io
  commonName: acceptor1
  uris:
  - "paxos://paxos/acceptor/acceptor1"
  usages:
  - "digital signature"
  - "server auth"
  - "client auth"
  duration: "2160h0m0s"
  renewBefore: "864h0m0s"
  privateKey:
    algorithm: ECDSA
    size: 256
    rotationPolicy: Always
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  annotations:
    paxos.dev/applied-hash: "510e348231d089f0"
  labels:
    app.kubernetes.io/name: paxos-node
    app.kubernetes.io/instance: paxos
    app.kubernetes.io/managed-by: paxos-operator
    paxos.dev/cluster: paxos
  name: paxos-client-issued
  namespace: prod
  ownerReferences:
  - apiVersion: paxos.dev/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PaxosCluster
    name: paxos
    uid: uid-of-cluster
spec:
  secretName: paxos-client-issued
  issuerRef:
    name: corp-ca
    kind: ClusterIssuer
    group: cert-manager.io
  commonName: paxos-client
  dnsNames:
  - paxos-client
  - paxos-client.prod
  - paxos-client.prod.svc
  - paxos-client.prod.svc.cluster.local
  - paxos-client-1.prod.svc
  - paxos-client-2.prod.svc
  - paxos-client-3.prod.svc
  - paxos-client-4.prod.svc
  - paxos-client-5.prod.svc
  - paxos-client-6.prod.svc
  - paxos-client-7.prod.svc
  - paxos-client-8.prod.svc
  - paxos-client-9.prod.svc
  - orders.example.com
  - paxos-peers
  - "*.paxos-peers.prod"
  - "*.paxos-peers.prod.svc"
  - "*.paxos-peers.prod.svc.cluster.local"
  - localhost
  ipAddresses:
  - "127.0.0.1"
  - "::1"
  usages:
  - "digital signature"
  - "server auth"
  duration: "2160h0m0s"
  renewBefore: "1584h0m0s"
  privateKey:
    algorithm: ECDSA
    size: 256
    rotationPolicy: Always
