# The default topology on one host, without Swarm. docs/start/install.md says how to get the images.
#   docker compose up --detach --wait       returns when every node is ready
#   docker compose run --rm paxosctl put colour blue
#   docker compose down                     the data stays in volumes; --volumes deletes it
# Whoever reaches a client port can read and write everything, so the ports are on 127.0.0.1 unless BIND_ADDRESS names another address.
x-node: &node
  image: ${NODE_IMAGE:-paxos-node:0.9.0}
  environment:
    PAXOS_LISTEN_ADDRESS: 0.0.0.0
    # The containers have a network of their own, and only this host reaches their ports.
    PAXOS_INSECURE: "true"
    PAXOS_ACCEPTORS: acceptor1=acceptor1:7000,acceptor2=acceptor2:7000,acceptor3=acceptor3:7000
    PAXOS_AUTO_COMPACTION_RETENTION: 1h
  restart: unless-stopped
  stop_grace_period: 20s
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  # Unlike Swarm, Compose kills no unhealthy container, so the check can be that of readiness.
  healthcheck:
    test: [CMD, /app/paxos-node, --check-ready]
    interval: 5s
  logging:
    driver: json-file
    options: {max-size: 10m, max-file: "5"}

services:
  proposer1:
    <<: *node
    command: --name proposer1 --advertise-address proposer1 --role proposer
    ports: ["${BIND_ADDRESS:-127.0.0.1}:8001:8000"]
    tmpfs: [/data]
  proposer2:
    <<: *node
    command: --name proposer2 --advertise-address proposer2 --role proposer
    ports: ["${BIND_ADDRESS:-127.0.0.1}:8002:8000"]
    tmpfs: [/data]
  proposer3:
    <<: *node
    command: --name proposer3 --advertise-address proposer3 --role proposer
    ports: ["${BIND_ADDRESS:-127.0.0.1}:8003:8000"]
    tmpfs: [/data]
  acceptor1:
    <<: *node
    command: --name acceptor1 --advertise-address acceptor1 --role acceptor --data /data
    ports: ["${BIND_ADDRESS:-127.0.0.1}:8004:8000"]
    volumes: ["acceptor1:/data"]
  acceptor2:
    <<: *node
    command: --name acceptor2 --advertise-address acceptor2 --role acceptor --data /data
    ports: ["${BIND_ADDRESS:-127.0.0.1}:8005:8000"]
    volumes: ["acceptor2:/data"]
  acceptor3:
    <<: *node
    command: --name acceptor3 --advertise-address acceptor3 --role acceptor --data /data
    ports: ["${BIND_ADDRESS:-127.0.0.1}:8006:8000"]
    volumes: ["acceptor3:/data"]
  learner1:
    <<: *node
    command: --name learner1 --advertise-address learner1 --role learner --data /data
    ports: ["${BIND_ADDRESS:-127.0.0.1}:8007:8000"]
    volumes: ["learner1:/data"]
  learner2:
    <<: *node
    command: --name learner2 --advertise-address learner2 --role learner --data /data
    ports: ["${BIND_ADDRESS:-127.0.0.1}:8008:8000"]
    volumes: ["learner2:/data"]
  client1:
    <<: *node
    command: --name client1 --advertise-address client1 --role client
    ports: ["${BIND_ADDRESS:-127.0.0.1}:8009:8000", "${BIND_ADDRESS:-127.0.0.1}:6001:6001"]
    tmpfs: [/data]
  client2:
    <<: *node
    command: --name client2 --advertise-address client2 --role client
    ports: ["${BIND_ADDRESS:-127.0.0.1}:8010:8000", "${BIND_ADDRESS:-127.0.0.1}:6002:6001"]
    tmpfs: [/data]
  paxosctl:
    image: ${TOOLS_IMAGE:-paxos-etcd:0.9.0}
    build: {context: .., dockerfile: node/Dockerfile, target: etcd, args: [SDK, RUNTIME]}
    pull_policy: never
    profiles: [tools]
    entrypoint: [paxosctl]
    environment:
      PAXOS_ENDPOINTS: client1:6001,client2:6001

volumes:
  acceptor1: {}
  acceptor2: {}
  acceptor3: {}
  learner1: {}
  learner2: {}
