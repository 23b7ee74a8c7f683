# An application of the store in orders.yaml: two tasks that elect a leader. Deploying the store writes the folder orders.tls.
#   docker stack deploy --compose-file swarm/application.yml checkout
version: "3.8"
services:
  worker:
    image: paxos-etcd:0.8.0
    command: [etcdctl, elect, /checkout/leader, worker]
    user: "10001"
    environment:
      ETCDCTL_ENDPOINTS: https://acceptor1:6001,https://acceptor2:6001,https://acceptor3:6001
      ETCDCTL_CACERT: /run/secrets/ca
      ETCDCTL_CERT: /run/secrets/certificate
      ETCDCTL_KEY: /run/secrets/key
    secrets: [ca, certificate, {source: key, uid: "10001", mode: 0400}]
    networks: [store]
    deploy:
      replicas: 2
      endpoint_mode: dnsrr
networks:
  store: {name: orders_nodes, external: true}
secrets:
  ca: {file: orders.tls/clients-ca.crt}
  certificate: {file: orders.tls/users/checkout.crt}
  key: {file: orders.tls/users/checkout.key}
