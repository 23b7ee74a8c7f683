# The PaxosCluster 'minimal' as a stack: docker stack deploy --compose-file FILE minimal
# Made by 'paxosctl swarm generate'. Change the resource and regenerate it; changes made here are lost.
version: "3.8"
services:
  proposer1:
    image: "paxos-node:0.9.0"
    hostname: proposer1
    command:
    - "--name"
    - proposer1
    environment:
      PAXOS_ROLE: proposer
      PAXOS_LISTEN_ADDRESS: "0.0.0.0"
      PAXOS_ADVERTISE_ADDRESS: proposer1
      PAXOS_ACCEPTORS: "acceptor1=acceptor1:7000,acceptor2=acceptor2:7000,acceptor3=acceptor3:7000"
      PAXOS_HEARTBEAT_MILLISECONDS: "100"
      PAXOS_ELECTION_MINIMUM_MILLISECONDS: "500"
      PAXOS_ELECTION_MAXIMUM_MILLISECONDS: "1000"
      PAXOS_JOURNAL_SEGMENT_MEBIBYTES: "64"
      PAXOS_SNAPSHOT_MEBIBYTES: "64"
      PAXOS_QUOTA_COMPACTION: "true"
      PAXOS_AUTO_COMPACTION_MODE: periodic
      PAXOS_AUTO_COMPACTION_RETENTION: "1h"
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
      paxos.dev/cluster: minimal
      paxos.dev/role: proposer
      paxos.dev/node: proposer1
      paxos.dev/version: "0.9.0"
    deploy:
      mode: replicated
      replicas: 1
      endpoint_mode: dnsrr
      labels:
        paxos.dev/cluster: minimal
        paxos.dev/role: proposer
        paxos.dev/node: proposer1
        paxos.dev/version: "0.9.0"
        paxos.dev/auth: enabled
        paxos.dev/defaults: "0.9"
        paxos.dev/security: "{\"tls\":{\"source\":\"Operator\"},\"auth\":{\"enabled\":true},\"defaultUser\":true}"
      resources:
        limits:
          memory: "512M"
        reservations:
          cpus: "0.1"
          memory: "256M"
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
  proposer2:
    image: "paxos-node:0.9.0"
    hostname: proposer2
    command:
    - "--name"
    - proposer2
    environment:
      PAXOS_ROLE: proposer
      PAXOS_LISTEN_ADDRESS: "0.0.0.0"
      PAXOS_ADVERTISE_ADDRESS: proposer2
      PAXOS_ACCEPTORS: "acceptor1=acceptor1:7000,acceptor2=acceptor2:7000,acceptor3=acceptor3:7000"
      PAXOS_HEARTBEAT_MILLISECONDS: "100"
      PAXOS_ELECTION_MINIMUM_MILLISECONDS: "500"
      PAXOS_ELECTION_MAXIMUM_MILLISECONDS: "1000"
      PAXOS_JOURNAL_SEGMENT_MEBIBYTES: "64"
      PAXOS_SNAPSHOT_MEBIBYTES: "64"
      PAXOS_QUOTA_COMPACTION: "true"
      PAXOS_AUTO_COMPACTION_MODE: periodic
      PAXOS_AUTO_COMPACTION_RETENTION: "1h"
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
      paxos.dev/cluster: minimal
      paxos.dev/role: proposer
      paxos.dev/node: proposer2
      paxos.dev/version: "0.9.0"
    deploy:
      mode: replicated
      replicas: 1
      endpoint_mode: dnsrr
      labels:
        paxos.dev/cluster: minimal
        paxos.dev/role: proposer
        paxos.dev/node: proposer2
        paxos.dev/version: "0.9.0"
        paxos.dev/auth: enabled
        paxos.dev/defaults: "0.9"
        paxos.dev/security: "{\"tls\":{\"source\":\"Operator\"},\"auth\":{\"enabled\":true},\"defaultUser\":true}"
      resources:
        limits:
          memory: "512M"
        reservations:
          cpus: "0.1"
          memory: "256M"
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
    image: "paxos-node:0.9.0"
    hostname: acceptor1
    command:
    - "--name"
    - acceptor1
    environment:
      PAXOS_ROLE: acceptor
      PAXOS_LISTEN_ADDRESS: "0.0.0.0"
      PAXOS_ADVERTISE_ADDRESS: acceptor1
      PAXOS_DATA: "/data"
      PAXOS_ACCEPTORS: "acceptor1=acceptor1:7000,acceptor2=acceptor2:7000,acceptor3=acceptor3:7000"
      PAXOS_HEARTBEAT_MILLISECONDS: "100"
      PAXOS_ELECTION_MINIMUM_MILLISECONDS: "500"
      PAXOS_ELECTION_MAXIMUM_MILLISECONDS: "1000"
      PAXOS_JOURNAL_SEGMENT_MEBIBYTES: "64"
      PAXOS_SNAPSHOT_MEBIBYTES: "64"
      PAXOS_QUOTA_COMPACTION: "true"
      PAXOS_AUTO_COMPACTION_MODE: periodic
      PAXOS_AUTO_COMPACTION_RETENTION: "1h"
      PAXOS_GOSSIP_PROBE_INTERVAL_MILLISECONDS: "500"
      PAXOS_GOSSIP_ACK_TIMEOUT_MILLISECONDS: "200"
      PAXOS_GOSSIP_INDIRECT_PROBES: "2"
      PAXOS_GOSSIP_SUSPICION_MULTIPLIER: "4"
      PAXOS_LOG_LEVEL: information
      PAXOS_LOG_FORMAT: text
      PAXOS_VOLUME_STAMP: "acceptor1@0.0"
    networks:
    - nodes
    volumes:
    - type: volume
      source: acceptor1
      target: "/data"
    - type: volume
      source: stamps
      target: "/stamps"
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
      paxos.dev/cluster: minimal
      paxos.dev/role: acceptor
      paxos.dev/node: acceptor1
      paxos.dev/version: "0.9.0"
    deploy:
      mode: replicated
      replicas: 1
      endpoint_mode: dnsrr
      labels:
        paxos.dev/cluster: minimal
        paxos.dev/role: acceptor
        paxos.dev/node: acceptor1
        paxos.dev/version: "0.9.0"
        paxos.dev/auth: enabled
        paxos.dev/defaults: "0.9"
        paxos.dev/security: "{\"tls\":{\"source\":\"Operator\"},\"auth\":{\"enabled\":true},\"defaultUser\":true}"
      placement:
        constraints:
        - "node.labels.minimal.acceptor1 == true"
      resources:
        limits:
          memory: "512M"
        reservations:
          cpus: "0.1"
          memory: "256M"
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
  acceptor2:
    image: "paxos-node:0.9.0"
    hostname: acceptor2
    command:
    - "--name"
    - acceptor2
    environment:
      PAXOS_ROLE: acceptor
      PAXOS_LISTEN_ADDRESS: "0.0.0.0"
      PAXOS_ADVERTISE_ADDRESS: acceptor2
      PAXOS_DATA: "/data"
      PAXOS_ACCEPTORS: "acceptor1=acceptor1:7000,acceptor2=acceptor2:7000,acceptor3=acceptor3:7000"
      PAXOS_HEARTBEAT_MILLISECONDS: "100"
      PAXOS_ELECTION_MINIMUM_MILLISECONDS: "500"
      PAXOS_ELECTION_MAXIMUM_MILLISECONDS: "1000"
      PAXOS_JOURNAL_SEGMENT_MEBIBYTES: "64"
      PAXOS_SNAPSHOT_MEBIBYTES: "64"
      PAXOS_QUOTA_COMPACTION: "true"
      PAXOS_AUTO_COMPACTION_MODE: periodic
      PAXOS_AUTO_COMPACTION_RETENTION: "1h"
      PAXOS_GOSSIP_PROBE_INTERVAL_MILLISECONDS: "500"
      PAXOS_GOSSIP_ACK_TIMEOUT_MILLISECONDS: "200"
      PAXOS_GOSSIP_INDIRECT_PROBES: "2"
      PAXOS_GOSSIP_SUSPICION_MULTIPLIER: "4"
      PAXOS_LOG_LEVEL: information
      PAXOS_LOG_FORMAT: text
      PAXOS_VOLUME_STAMP: "acceptor2@0.0"
    networks:
    - nodes
    volumes:
    - type: volume
      source: acceptor2
      target: "/data"
    - type: volume
      source: stamps
      target: "/stamps"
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
      paxos.dev/cluster: minimal
      paxos.dev/role: acceptor
      paxos.dev/node: acceptor2
      paxos.dev/version: "0.9.0"
    deploy:
      mode: replicated
      replicas: 1
      endpoint_mode: dnsrr
      labels:
        paxos.dev/cluster: minimal
        paxos.dev/role: acceptor
        paxos.dev/node: acceptor2
        paxos.dev/version: "0.9.0"
        paxos.dev/auth: enabled
        paxos.dev/defaults: "0.9"
        paxos.dev/security: "{\"tls\":{\"source\":\"Operator\"},\"auth\":{\"enabled\":true},\"defaultUser\":true}"
      placement:
        constraints:
        - "node.labels.minimal.acceptor2 == true"
      resources:
        limits:
          memory: "512M"
        reservations:
          cpus: "0.1"
          memory: "256M"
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
  acceptor3:
    image: "paxos-node:0.9.0"
    hostname: acceptor3
    command:
    - "--name"
    - acceptor3
    environment:
      PAXOS_ROLE: acceptor
      PAXOS_LISTEN_ADDRESS: "0.0.0.0"
      PAXOS_ADVERTISE_ADDRESS: acceptor3
      PAXOS_DATA: "/data"
      PAXOS_ACCEPTORS: "acceptor1=acceptor1:7000,acceptor2=acceptor2:7000,acceptor3=acceptor3:7000"
      PAXOS_HEARTBEAT_MILLISECONDS: "100"
      PAXOS_ELECTION_MINIMUM_MILLISECONDS: "500"
      PAXOS_ELECTION_MAXIMUM_MILLISECONDS: "1000"
      PAXOS_JOURNAL_SEGMENT_MEBIBYTES: "64"
      PAXOS_SNAPSHOT_MEBIBYTES: "64"
      PAXOS_QUOTA_COMPACTION: "true"
      PAXOS_AUTO_COMPACTION_MODE: periodic
      PAXOS_AUTO_COMPACTION_RETENTION: "1h"
      PAXOS_GOSSIP_PROBE_INTERVAL_MILLISECONDS: "500"
      PAXOS_GOSSIP_ACK_TIMEOUT_MILLISECONDS: "200"
      PAXOS_GOSSIP_INDIRECT_PROBES: "2"
      PAXOS_GOSSIP_SUSPICION_MULTIPLIER: "4"
      PAXOS_LOG_LEVEL: information
      PAXOS_LOG_FORMAT: text
      PAXOS_VOLUME_STAMP: "acceptor3@0.0"
    networks:
    - nodes
    volumes:
    - type: volume
      source: acceptor3
      target: "/data"
    - type: volume
      source: stamps
      target: "/stamps"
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
      paxos.dev/cluster: minimal
      paxos.dev/role: acceptor
      paxos.dev/node: acceptor3
      paxos.dev/version: "0.9.0"
    deploy:
      mode: replicated
      replicas: 1
      endpoint_mode: dnsrr
      labels:
        paxos.dev/cluster: minimal
        paxos.dev/role: acceptor
        paxos.dev/node: acceptor3
        paxos.dev/version: "0.9.0"
        paxos.dev/auth: enabled
        paxos.dev/defaults: "0.9"
        paxos.dev/security: "{\"tls\":{\"source\":\"Operator\"},\"auth\":{\"enabled\":true},\"defaultUser\":true}"
      placement:
        constraints:
        - "node.labels.minimal.acceptor3 == true"
      resources:
        limits:
          memory: "512M"
        reservations:
          cpus: "0.1"
          memory: "256M"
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
    image: "paxos-node:0.9.0"
    hostname: learner1
    command:
    - "--name"
    - learner1
    environment:
      PAXOS_ROLE: learner
      PAXOS_LISTEN_ADDRESS: "0.0.0.0"
      PAXOS_ADVERTISE_ADDRESS: learner1
      PAXOS_DATA: "/data"
      PAXOS_ACCEPTORS: "acceptor1=acceptor1:7000,acceptor2=acceptor2:7000,acceptor3=acceptor3:7000"
      PAXOS_HEARTBEAT_MILLISECONDS: "100"
      PAXOS_ELECTION_MINIMUM_MILLISECONDS: "500"
      PAXOS_ELECTION_MAXIMUM_MILLISECONDS: "1000"
      PAXOS_JOURNAL_SEGMENT_MEBIBYTES: "64"
      PAXOS_SNAPSHOT_MEBIBYTES: "64"
      PAXOS_QUOTA_COMPACTION: "true"
      PAXOS_AUTO_COMPACTION_MODE: periodic
      PAXOS_AUTO_COMPACTION_RETENTION: "1h"
      PAXOS_GOSSIP_PROBE_INTERVAL_MILLISECONDS: "500"
      PAXOS_GOSSIP_ACK_TIMEOUT_MILLISECONDS: "200"
      PAXOS_GOSSIP_INDIRECT_PROBES: "2"
      PAXOS_GOSSIP_SUSPICION_MULTIPLIER: "4"
      PAXOS_LOG_LEVEL: information
      PAXOS_LOG_FORMAT: text
      PAXOS_VOLUME_STAMP: "learner1@0.0"
    networks:
    - nodes
    volumes:
    - type: volume
      source: learner1
      target: "/data"
    - type: volume
      source: stamps
      target: "/stamps"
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
      paxos.dev/cluster: minimal
      paxos.dev/role: learner
      paxos.dev/node: learner1
      paxos.dev/version: "0.9.0"
    deploy:
      mode: replicated
      replicas: 1
      endpoint_mode: dnsrr
      labels:
        paxos.dev/cluster: minimal
        paxos.dev/role: learner
        paxos.dev/node: learner1
        paxos.dev/version: "0.9.0"
        paxos.dev/auth: enabled
        paxos.dev/defaults: "0.9"
        paxos.dev/security: "{\"tls\":{\"source\":\"Operator\"},\"auth\":{\"enabled\":true},\"defaultUser\":true}"
      placement:
        constraints:
        - "node.labels.minimal.learner1 == true"
      resources:
        limits:
          memory: "1024M"
        reservations:
          cpus: "0.1"
          memory: "1024M"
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
  learner2:
    image: "paxos-node:0.9.0"
    hostname: learner2
    command:
    - "--name"
    - learner2
    environment:
      PAXOS_ROLE: learner
      PAXOS_LISTEN_ADDRESS: "0.0.0.0"
      PAXOS_ADVERTISE_ADDRESS: learner2
      PAXOS_DATA: "/data"
      PAXOS_ACCEPTORS: "acceptor1=acceptor1:7000,acceptor2=acceptor2:7000,acceptor3=acceptor3:7000"
      PAXOS_HEARTBEAT_MILLISECONDS: "100"
      PAXOS_ELECTION_MINIMUM_MILLISECONDS: "500"
      PAXOS_ELECTION_MAXIMUM_MILLISECONDS: "1000"
      PAXOS_JOURNAL_SEGMENT_MEBIBYTES: "64"
      PAXOS_SNAPSHOT_MEBIBYTES: "64"
      PAXOS_QUOTA_COMPACTION: "true"
      PAXOS_AUTO_COMPACTION_MODE: periodic
      PAXOS_AUTO_COMPACTION_RETENTION: "1h"
      PAXOS_GOSSIP_PROBE_INTERVAL_MILLISECONDS: "500"
      PAXOS_GOSSIP_ACK_TIMEOUT_MILLISECONDS: "200"
      PAXOS_GOSSIP_INDIRECT_PROBES: "2"
      PAXOS_GOSSIP_SUSPICION_MULTIPLIER: "4"
      PAXOS_LOG_LEVEL: information
      PAXOS_LOG_FORMAT: text
      PAXOS_VOLUME_STAMP: "learner2@0.0"
    networks:
    - nodes
    volumes:
    - type: volume
      source: learner2
      target: "/data"
    - type: volume
      source: stamps
      target: "/stamps"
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
      paxos.dev/cluster: minimal
      paxos.dev/role: learner
      paxos.dev/node: learner2
      paxos.dev/version: "0.9.0"
    deploy:
      mode: replicated
      replicas: 1
      endpoint_mode: dnsrr
      labels:
        paxos.dev/cluster: minimal
        paxos.dev/role: learner
        paxos.dev/node: learner2
        paxos.dev/version: "0.9.0"
        paxos.dev/auth: enabled
        paxos.dev/defaults: "0.9"
        paxos.dev/security: "{\"tls\":{\"source\":\"Operator\"},\"auth\":{\"enabled\":true},\"defaultUser\":true}"
      placement:
        constraints:
        - "node.labels.minimal.learner2 == true"
      resources:
        limits:
          memory: "1024M"
        reservations:
          cpus: "0.1"
          memory: "1024M"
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
    image: "paxos-node:0.9.0"
    hostname: client1
    command:
    - "--name"
    - client1
    environment:
      PAXOS_ROLE: client
      PAXOS_LISTEN_ADDRESS: "0.0.0.0"
      PAXOS_ADVERTISE_ADDRESS: client1
      PAXOS_ACCEPTORS: "acceptor1=acceptor1:7000,acceptor2=acceptor2:7000,acceptor3=acceptor3:7000"
      PAXOS_HEARTBEAT_MILLISECONDS: "100"
      PAXOS_ELECTION_MINIMUM_MILLISECONDS: "500"
      PAXOS_ELECTION_MAXIMUM_MILLISECONDS: "1000"
      PAXOS_JOURNAL_SEGMENT_MEBIBYTES: "64"
      PAXOS_SNAPSHOT_MEBIBYTES: "64"
      PAXOS_QUOTA_COMPACTION: "true"
      PAXOS_AUTO_COMPACTION_MODE: periodic
      PAXOS_AUTO_COMPACTION_RETENTION: "1h"
      PAXOS_GOSSIP_PROBE_INTERVAL_MILLISECONDS: "500"
      PAXOS_GOSSIP_ACK_TIMEOUT_MILLISECONDS: "200"
      PAXOS_GOSSIP_INDIRECT_PROBES: "2"
      PAXOS_GOSSIP_SUSPICION_MULTIPLIER: "4"
      PAXOS_LOG_LEVEL: information
      PAXOS_LOG_FORMAT: text
      PAXOS_ADVERTISE_CLIENT_URLS: "http://minimal-client1:6001"
    networks:
      nodes:
        aliases:
        - minimal-client1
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
      paxos.dev/cluster: minimal
      paxos.dev/role: client
      paxos.dev/node: client1
      paxos.dev/version: "0.9.0"
    deploy:
      mode: replicated
      replicas: 1
      endpoint_mode: dnsrr
      labels:
        paxos.dev/cluster: minimal
        paxos.dev/role: client
        paxos.dev/node: client1
        paxos.dev/version: "0.9.0"
        paxos.dev/auth: enabled
        paxos.dev/defaults: "0.9"
        paxos.dev/security: "{\"tls\":{\"source\":\"Operator\"},\"auth\":{\"enabled\":true},\"defaultUser\":true}"
      resources:
        limits:
          memory: "512M"
        reservations:
          cpus: "0.1"
          memory: "256M"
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
  client2:
    image: "paxos-node:0.9.0"
    hostname: client2
    command:
    - "--name"
    - client2
    environment:
      PAXOS_ROLE: client
      PAXOS_LISTEN_ADDRESS: "0.0.0.0"
      PAXOS_ADVERTISE_ADDRESS: client2
      PAXOS_ACCEPTORS: "acceptor1=acceptor1:7000,acceptor2=acceptor2:7000,acceptor3=acceptor3:7000"
      PAXOS_HEARTBEAT_MILLISECONDS: "100"
      PAXOS_ELECTION_MINIMUM_MILLISECONDS: "500"
      PAXOS_ELECTION_MAXIMUM_MILLISECONDS: "1000"
      PAXOS_JOURNAL_SEGMENT_MEBIBYTES: "64"
      PAXOS_SNAPSHOT_MEBIBYTES: "64"
      PAXOS_QUOTA_COMPACTION: "true"
      PAXOS_AUTO_COMPACTION_MODE: periodic
      PAXOS_AUTO_COMPACTION_RETENTION: "1h"
      PAXOS_GOSSIP_PROBE_INTERVAL_MILLISECONDS: "500"
      PAXOS_GOSSIP_ACK_TIMEOUT_MILLISECONDS: "200"
      PAXOS_GOSSIP_INDIRECT_PROBES: "2"
      PAXOS_GOSSIP_SUSPICION_MULTIPLIER: "4"
      PAXOS_LOG_LEVEL: information
      PAXOS_LOG_FORMAT: text
      PAXOS_ADVERTISE_CLIENT_URLS: "http://minimal-client2:6001"
    networks:
      nodes:
        aliases:
        - minimal-client2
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
      paxos.dev/cluster: minimal
      paxos.dev/role: client
      paxos.dev/node: client2
      paxos.dev/version: "0.9.0"
    deploy:
      mode: replicated
      replicas: 1
      endpoint_mode: dnsrr
      labels:
        paxos.dev/cluster: minimal
        paxos.dev/role: client
        paxos.dev/node: client2
        paxos.dev/version: "0.9.0"
        paxos.dev/auth: enabled
        paxos.dev/defaults: "0.9"
        paxos.dev/security: "{\"tls\":{\"source\":\"Operator\"},\"auth\":{\"enabled\":true},\"defaultUser\":true}"
      resources:
        limits:
          memory: "512M"
        reservations:
          cpus: "0.1"
          memory: "256M"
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
      paxos.dev/cluster: minimal
volumes:
  acceptor1:
    driver: local
    labels:
      paxos.dev/cluster: minimal
      paxos.dev/role: acceptor
      paxos.dev/node: acceptor1
      paxos.dev/defaults: "0.9"
      paxos.dev/security: "{\"tls\":{\"source\":\"Operator\"},\"auth\":{\"enabled\":true},\"defaultUser\":true}"
  stamps:
    driver: local
    labels:
      paxos.dev/cluster: minimal
  acceptor2:
    driver: local
    labels:
      paxos.dev/cluster: minimal
      paxos.dev/role: acceptor
      paxos.dev/node: acceptor2
      paxos.dev/defaults: "0.9"
      paxos.dev/security: "{\"tls\":{\"source\":\"Operator\"},\"auth\":{\"enabled\":true},\"defaultUser\":true}"
  acceptor3:
    driver: local
    labels:
      paxos.dev/cluster: minimal
      paxos.dev/role: acceptor
      paxos.dev/node: acceptor3
      paxos.dev/defaults: "0.9"
      paxos.dev/security: "{\"tls\":{\"source\":\"Operator\"},\"auth\":{\"enabled\":true},\"defaultUser\":true}"
  learner1:
    driver: local
    labels:
      paxos.dev/cluster: minimal
      paxos.dev/role: learner
      paxos.dev/node: learner1
      paxos.dev/defaults: "0.9"
      paxos.dev/security: "{\"tls\":{\"source\":\"Operator\"},\"auth\":{\"enabled\":true},\"defaultUser\":true}"
  learner2:
    driver: local
    labels:
      paxos.dev/cluster: minimal
      paxos.dev/role: learner
      paxos.dev/node: learner2
      paxos.dev/defaults: "0.9"
      paxos.dev/security: "{\"tls\":{\"source\":\"Operator\"},\"auth\":{\"enabled\":true},\"defaultUser\":true}"
