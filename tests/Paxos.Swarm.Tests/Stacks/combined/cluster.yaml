apiVersion: paxos.dev/v1alpha1
kind: PaxosCluster
metadata:
  name: orders
spec:
  replicaOf: {endpoints: ["https://etcd1:2379"], caSecret: etcd-ca}
  version: "0.8.0"
  image: {repository: paxos-node}
  layout: Combined
  preferredLeaders: [acceptor2]
  acceptors: {storage: {size: 4Gi}}
  publish: {webFrom: 8001, clientFrom: 6001}
  # Both name one key, which must be mounted once.
  backup: {destination: {s3: {bucket: backups}}, encryptionSecret: key}
  bootstrap: {fromBackup: {destination: {s3: {bucket: backups}}, encryptionSecret: key}}
