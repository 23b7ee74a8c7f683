# An application of the store in orders.yaml: two tasks that elect a leader. Deploying the store writes the folder orders.tls.
#   GENERATION=$(cat swarm/orders.tls/generation) docker stack deploy --compose-file swarm/application.yml checkout
version: "3.8"
services:
  worker:
    image: paxos-etcd:0.9.0
    command: [etcdctl, elect, /checkout/leader, worker]
    user: "10001"
    environment:
      ETCDCTL_ENDPOINTS: https://orders-acceptor1:6001,https://orders-acceptor2:6001,https://orders-acceptor3:6001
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
# A secret cannot change, so renewed files need new names.
secrets:
  ca: {name: "checkout_ca-${GENERATION:-0}", file: orders.tls/clients-ca.crt}
  certificate: {name: "checkout_certificate-${GENERATION:-0}", file: orders.tls/users/checkout.crt}
  key: {name: "checkout_key-${GENERATION:-0}", file: orders.tls/users/checkout.key}
