# Two applications that may only use their own keys. Create the password first:
#   kubectl create secret generic billing-etcd --from-literal=password=PASSWORD
apiVersion: paxos.dev/v1alpha1
kind: PaxosCluster
metadata:
  name: orders
spec:
  version: "0.9.0"
  image:
    repository: paxos-node
  acceptors:
    storage:
      size: 1Gi
  auth:
    roles:
    - name: billing
      permissions:
      - {access: ReadWrite, prefix: /billing/}
    - name: reports
      permissions:
      - {access: Read, prefix: /billing/}
      - {access: ReadWrite, key: /reports/last-run}
    users:
    - name: billing
      roles: [billing]
      passwordSecret: {name: billing-etcd}
    # Certificate, key and CA are in the Secret orders-user-reports.
    - name: reports
      roles: [reports]
      certificate: true
