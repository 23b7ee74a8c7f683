# A store that only services on its own network reach: three nodes with TLS and users, and no published port. application.yml uses it.
apiVersion: paxos.dev/v1alpha1
kind: PaxosCluster
metadata:
  name: orders
spec:
  version: "0.9.0"
  image:
    repository: paxos-node
  layout: Combined
  acceptors:
    replicas: 3
    storage: {size: 8Gi}
  auth:
    roles:
    - name: checkout
      permissions: [{access: ReadWrite, prefix: /checkout/}]
    users:
    - {name: checkout, roles: [checkout], certificate: true}
