# The PaxosCluster 'single' as a stack: docker stack deploy --compose-file FILE single
# Made by 'paxosctl swarm generate'. Change the resource and regenerate it; changes made here are lost.
version: "3.8"
services:
  proposer1:
    image: "registry.example.com:5000/store/paxos-node:0.8.0"
    hostname: proposer1
    command:
    - "--name"
    - proposer1
    environment:
      PAXOS_ROLE: proposer
      PAXOS_LISTEN_ADDRESS: "0.0.0.0"
      PAXOS_ADVERTISE_ADDRESS: proposer1
      PAXOS_ACCEPTORS: "acceptor1=acceptor1:7000"
      PAXOS_HEARTBEAT_MILLISECONDS: "100"
      PAXOS_ELECTION_MINIMUM_MILLISECONDS: "500"
      PAXOS_ELECTION_MAXIMUM_MILLISECONDS: "1000"
      PAXOS_JOURNAL_SEGMENT_MEBIBYTES: "64"
      PAXOS_SNAPSHOT_MEBIBYTES: "64"
      PAXOS_QUOTA_MEBIBYTES: "2048"
      PAXOS_QUOTA_COMPACTION: "true"
      PAXOS_AUTO_COMPACTION_MODE: periodic
      PAXOS_AUTO_COMPACTION_RETENTION: "1h"
      PAXOS_TRIM_COPIES: "1"
      PAXOS_GOSSIP_PROBE_INTERVAL_MILLISECONDS: "500"
      PAXOS_GOSSIP_ACK_TIMEOUT_MILLISECONDS: "200"
      PAXOS_GOSSIP_INDIRECT_PROBES: "2"
      PAXOS_GOSSIP_SUSPICION_MULTIPLIER: "4"
      PAXOS_LOG_LEVEL: information
      PAXOS_LOG_FORMAT: text
    networks:
    - nodes
    read_only: true
    cap_drop:
    - ALL
    healthcheck:
      test:
      - CMD
      - "/app/paxos-node"
      - "--check-live"
      interval: "10s"
      timeout: "5s"
      retries: 3
      start_period: "300s"
    stop_grace_period: "20s"
    logging:
      driver: json-file
      options:
        max-size: "10m"
        max-file: "5"
    labels:
      paxos.dev/cluster: single
      paxos.dev/role: proposer
      paxos.dev/node: proposer1
      paxos.dev/version: "0.8.0"
    deploy:
      mode: replicated
      replicas: 1
      endpoint_mode: dnsrr
      labels:
        paxos.dev/cluster: single
        paxos.dev/role: proposer
        paxos.dev/node: proposer1
        paxos.dev/version: "0.8.0"
      resources:
        reservations:
          cpus: "0.1"
          memory: "128M"
      restart_policy:
        condition: any
        delay: "1s"
      update_config:
        parallelism: 1
        order: stop-first
        failure_action: pause
        monitor: "30s"
      rollback_config:
        parallelism: 1
        order: stop-first
        failure_action: pause
        monitor: "30s"
  acceptor1:
    image: "registry.example.com:5000/store/paxos-node:0.8.0"
    hostname: acceptor1
    command:
    - "--name"
    - acceptor1
    environment:
      PAXOS_ROLE: acceptor
      PAXOS_LISTEN_ADDRESS: "0.0.0.0"
      PAXOS_ADVERTISE_ADDRESS: acceptor1
      PAXOS_DATA: "/data"
      PAXOS_ACCEPTORS: "acceptor1=acceptor1:7000"
      PAXOS_HEARTBEAT_MILLISECONDS: "100"
      PAXOS_ELECTION_MINIMUM_MILLISECONDS: "500"
      PAXOS_ELECTION_MAXIMUM_MILLISECONDS: "1000"
      PAXOS_JOURNAL_SEGMENT_MEBIBYTES: "64"
      PAXOS_SNAPSHOT_MEBIBYTES: "64"
      PAXOS_QUOTA_MEBIBYTES: "2048"
      PAXOS_QUOTA_COMPACTION: "true"
      PAXOS_AUTO_COMPACTION_MODE: periodic
      PAXOS_AUTO_COMPACTION_RETENTION: "1h"
      PAXOS_TRIM_COPIES: "1"
      PAXOS_GOSSIP_PROBE_INTERVAL_MILLISECONDS: "500"
      PAXOS_GOSSIP_ACK_TIMEOUT_MILLISECONDS: "200"
      PAXOS_GOSSIP_INDIRECT_PROBES: "2"
      PAXOS_GOSSIP_SUSPICION_MULTIPLIER: "4"
      PAXOS_LOG_LEVEL: information
      PAXOS_LOG_FORMAT: text
    networks:
    - nodes
    volumes:
    - type: volume
      source: acceptor1
      target: "/data"
    read_only: true
    cap_drop:
    - ALL
    healthcheck:
      test:
      - CMD
      - "/app/paxos-node"
      - "--check-live"
      interval: "10s"
      timeout: "5s"
      retries: 3
      start_period: "300s"
    stop_grace_period: "20s"
    logging:
      driver: json-file
      options:
        max-size: "10m"
        max-file: "5"
    labels:
      paxos.dev/cluster: single
      paxos.dev/role: acceptor
      paxos.dev/node: acceptor1
      paxos.dev/version: "0.8.0"
    deploy:
      mode: replicated
      replicas: 1
      endpoint_mode: dnsrr
      labels:
        paxos.dev/cluster: single
        paxos.dev/role: acceptor
        paxos.dev/node: acceptor1
        paxos.dev/version: "0.8.0"
      placement:
        constraints:
        - "node.labels.single.acceptor1 == true"
      resources:
        reservations:
          cpus: "0.1"
          memory: "128M"
      restart_policy:
        condition: any
        delay: "1s"
      update_config:
        parallelism: 1
        order: stop-first
        failure_action: pause
        monitor: "30s"
      rollback_config:
        parallelism: 1
        order: stop-first
        failure_action: pause
        monitor: "30s"
  learner1:
    image: "registry.example.com:5000/store/paxos-node:0.8.0"
    hostname: learner1
    command:
    - "--name"
    - learner1
    environment:
      PAXOS_ROLE: learner
      PAXOS_LISTEN_ADDRESS: "0.0.0.0"
      PAXOS_ADVERTISE_ADDRESS: learner1
      PAXOS_DATA: "/data"
      PAXOS_ACCEPTORS: "acceptor1=acceptor1:7000"
      PAXOS_HEARTBEAT_MILLISECONDS: "100"
      PAXOS_ELECTION_MINIMUM_MILLISECONDS: "500"
      PAXOS_ELECTION_MAXIMUM_MILLISECONDS: "1000"
      PAXOS_JOURNAL_SEGMENT_MEBIBYTES: "64"
      PAXOS_SNAPSHOT_MEBIBYTES: "64"
      PAXOS_QUOTA_MEBIBYTES: "2048"
      PAXOS_QUOTA_COMPACTION: "true"
      PAXOS_AUTO_COMPACTION_MODE: periodic
      PAXOS_AUTO_COMPACTION_RETENTION: "1h"
      PAXOS_TRIM_COPIES: "1"
      PAXOS_GOSSIP_PROBE_INTERVAL_MILLISECONDS: "500"
      PAXOS_GOSSIP_ACK_TIMEOUT_MILLISECONDS: "200"
      PAXOS_GOSSIP_INDIRECT_PROBES: "2"
      PAXOS_GOSSIP_SUSPICION_MULTIPLIER: "4"
      PAXOS_LOG_LEVEL: information
      PAXOS_LOG_FORMAT: text
    networks:
    - nodes
    volumes:
    - type: volume
      source: learner1
      target: "/data"
    read_only: true
    cap_drop:
    - ALL
    healthcheck:
      test:
      - CMD
      - "/app/paxos-node"
      - "--check-live"
      interval: "10s"
      timeout: "5s"
      retries: 3
      start_period: "300s"
    stop_grace_period: "20s"
    logging:
      driver: json-file
      options:
        max-size: "10m"
        max-file: "5"
    labels:
      paxos.dev/cluster: single
      paxos.dev/role: learner
      paxos.dev/node: learner1
      paxos.dev/version: "0.8.0"
    deploy:
      mode: replicated
      replicas: 1
      endpoint_mode: dnsrr
      labels:
        paxos.dev/cluster: single
        paxos.dev/role: learner
        paxos.dev/node: learner1
        paxos.dev/version: "0.8.0"
      placement:
        constraints:
        - "node.labels.single.learner1 == true"
      resources:
        reservations:
          cpus: "0.1"
          memory: "128M"
      restart_policy:
        condition: any
        delay: "1s"
      update_config:
        parallelism: 1
        order: stop-first
        failure_action: pause
        monitor: "30s"
      rollback_config:
        parallelism: 1
        order: stop-first
        failure_action: pause
        monitor: "30s"
  client1:
    image: "registry.example.com:5000/store/paxos-node:0.8.0"
    hostname: client1
    command:
    - "--name"
    - client1
    environment:
      PAXOS_ROLE: client
      PAXOS_LISTEN_ADDRESS: "0.0.0.0"
      PAXOS_ADVERTISE_ADDRESS: client1
      PAXOS_ACCEPTORS: "acceptor1=acceptor1:7000"
      PAXOS_HEARTBEAT_MILLISECONDS: "100"
      PAXOS_ELECTION_MINIMUM_MILLISECONDS: "500"
      PAXOS_ELECTION_MAXIMUM_MILLISECONDS: "1000"
      PAXOS_JOURNAL_SEGMENT_MEBIBYTES: "64"
      PAXOS_SNAPSHOT_MEBIBYTES: "64"
      PAXOS_QUOTA_MEBIBYTES: "2048"
      PAXOS_QUOTA_COMPACTION: "true"
      PAXOS_AUTO_COMPACTION_MODE: periodic
      PAXOS_AUTO_COMPACTION_RETENTION: "1h"
      PAXOS_TRIM_COPIES: "1"
      PAXOS_GOSSIP_PROBE_INTERVAL_MILLISECONDS: "500"
      PAXOS_GOSSIP_ACK_TIMEOUT_MILLISECONDS: "200"
      PAXOS_GOSSIP_INDIRECT_PROBES: "2"
      PAXOS_GOSSIP_SUSPICION_MULTIPLIER: "4"
      PAXOS_LOG_LEVEL: information
      PAXOS_LOG_FORMAT: text
      PAXOS_ADVERTISE_CLIENT_URLS: "http://single-client1:6001"
    networks:
      nodes:
        aliases:
        - single-client1
    ports:
    - target: 6001
      published: 6001
      protocol: tcp
      mode: host
    read_only: true
    cap_drop:
    - ALL
    healthcheck:
      test:
      - CMD
      - "/app/paxos-node"
      - "--check-live"
      interval: "10s"
      timeout: "5s"
      retries: 3
      start_period: "300s"
    stop_grace_period: "20s"
    logging:
      driver: json-file
      options:
        max-size: "10m"
        max-file: "5"
    labels:
      paxos.dev/cluster: single
      paxos.dev/role: client
      paxos.dev/node: client1
      paxos.dev/version: "0.8.0"
    deploy:
      mode: replicated
      replicas: 1
      endpoint_mode: dnsrr
      labels:
        paxos.dev/cluster: single
        paxos.dev/role: client
        paxos.dev/node: client1
        paxos.dev/version: "0.8.0"
      resources:
        reservations:
          cpus: "0.1"
          memory: "128M"
      restart_policy:
        condition: any
        delay: "1s"
      update_config:
        parallelism: 1
        order: stop-first
        failure_action: pause
        monitor: "30s"
      rollback_config:
        parallelism: 1
        order: stop-first
        failure_action: pause
        monitor: "30s"
networks:
  nodes:
    driver: overlay
    labels:
      paxos.dev/cluster: single
volumes:
  acceptor1:
    driver: local
    labels:
      paxos.dev/cluster: single
      paxos.dev/role: acceptor
      paxos.dev/node: acceptor1
  learner1:
    driver: local
    labels:
      paxos.dev/cluster: single
      paxos.dev/role: learner
      paxos.dev/node: learner1
