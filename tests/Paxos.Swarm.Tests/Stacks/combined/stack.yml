# The PaxosCluster 'orders' as a stack: docker stack deploy --compose-file FILE orders
# Made by 'paxosctl swarm generate'. Change the resource and regenerate it; changes made here are lost.
version: "3.8"
services:
  acceptor1:
    image: "paxos-node:0.8.0"
    hostname: acceptor1
    command:
    - "--name"
    - acceptor1
    environment:
      PAXOS_ROLE: "proposer,acceptor,learner,client"
      PAXOS_LISTEN_ADDRESS: "0.0.0.0"
      PAXOS_ADVERTISE_ADDRESS: acceptor1
      PAXOS_DATA: "/data"
      PAXOS_ACCEPTORS: "acceptor1=acceptor1:7000,acceptor2=acceptor2:7000,acceptor3=acceptor3:7000"
      PAXOS_PREFERRED_LEADERS: acceptor2
      PAXOS_HEARTBEAT_MILLISECONDS: "100"
      PAXOS_ELECTION_MINIMUM_MILLISECONDS: "500"
      PAXOS_ELECTION_MAXIMUM_MILLISECONDS: "1000"
      PAXOS_JOURNAL_SEGMENT_MEBIBYTES: "64"
      PAXOS_SNAPSHOT_MEBIBYTES: "64"
      PAXOS_QUOTA_MEBIBYTES: "2048"
      PAXOS_QUOTA_COMPACTION: "true"
      PAXOS_AUTO_COMPACTION_MODE: periodic
      PAXOS_AUTO_COMPACTION_RETENTION: "1h"
      PAXOS_TRIM_COPIES: "2"
      PAXOS_GOSSIP_PROBE_INTERVAL_MILLISECONDS: "500"
      PAXOS_GOSSIP_ACK_TIMEOUT_MILLISECONDS: "200"
      PAXOS_GOSSIP_INDIRECT_PROBES: "2"
      PAXOS_GOSSIP_SUSPICION_MULTIPLIER: "4"
      PAXOS_LOG_LEVEL: information
      PAXOS_LOG_FORMAT: text
      PAXOS_ARCHIVE: "s3://backups/"
      PAXOS_ARCHIVE_INTERVAL: "10s"
      PAXOS_ARCHIVE_KEEP: "14d"
      PAXOS_BEGIN_FROM: "s3://backups/"
      PAXOS_ARCHIVE_KEY_FILE: "/run/secrets/archive-key-file"
      PAXOS_BEGIN_KEY_FILE: "/run/secrets/archive-key-file"
      PAXOS_REPLICA_OF: "https://etcd1:2379"
      PAXOS_REPLICA_CA_FILE: "/run/secrets/replica-ca-file"
      PAXOS_ADVERTISE_CLIENT_URLS: "http://orders-acceptor1:6001"
    networks:
      nodes:
        aliases:
        - orders-acceptor1
    ports:
    - target: 8000
      published: 8001
      protocol: tcp
      mode: host
    - target: 6001
      published: 6001
      protocol: tcp
      mode: host
    volumes:
    - type: volume
      source: acceptor1
      target: "/data"
    secrets:
    - source: key
      target: archive-key-file
      uid: "10001"
      gid: "10001"
      mode: 256
    - source: etcd-ca
      target: replica-ca-file
      uid: "10001"
      gid: "10001"
      mode: 256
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
      paxos.dev/cluster: orders
      paxos.dev/role: acceptor
      paxos.dev/node: acceptor1
      paxos.dev/version: "0.8.0"
    deploy:
      mode: replicated
      replicas: 1
      endpoint_mode: dnsrr
      labels:
        paxos.dev/cluster: orders
        paxos.dev/role: acceptor
        paxos.dev/node: acceptor1
        paxos.dev/version: "0.8.0"
      placement:
        constraints:
        - "node.labels.orders.acceptor1 == true"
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
  acceptor2:
    image: "paxos-node:0.8.0"
    hostname: acceptor2
    command:
    - "--name"
    - acceptor2
    environment:
      PAXOS_ROLE: "proposer,acceptor,learner,client"
      PAXOS_LISTEN_ADDRESS: "0.0.0.0"
      PAXOS_ADVERTISE_ADDRESS: acceptor2
      PAXOS_DATA: "/data"
      PAXOS_ACCEPTORS: "acceptor1=acceptor1:7000,acceptor2=acceptor2:7000,acceptor3=acceptor3:7000"
      PAXOS_PREFERRED_LEADERS: acceptor2
      PAXOS_HEARTBEAT_MILLISECONDS: "100"
      PAXOS_ELECTION_MINIMUM_MILLISECONDS: "500"
      PAXOS_ELECTION_MAXIMUM_MILLISECONDS: "1000"
      PAXOS_JOURNAL_SEGMENT_MEBIBYTES: "64"
      PAXOS_SNAPSHOT_MEBIBYTES: "64"
      PAXOS_QUOTA_MEBIBYTES: "2048"
      PAXOS_QUOTA_COMPACTION: "true"
      PAXOS_AUTO_COMPACTION_MODE: periodic
      PAXOS_AUTO_COMPACTION_RETENTION: "1h"
      PAXOS_TRIM_COPIES: "2"
      PAXOS_GOSSIP_PROBE_INTERVAL_MILLISECONDS: "500"
      PAXOS_GOSSIP_ACK_TIMEOUT_MILLISECONDS: "200"
      PAXOS_GOSSIP_INDIRECT_PROBES: "2"
      PAXOS_GOSSIP_SUSPICION_MULTIPLIER: "4"
      PAXOS_LOG_LEVEL: information
      PAXOS_LOG_FORMAT: text
      PAXOS_ARCHIVE: "s3://backups/"
      PAXOS_ARCHIVE_INTERVAL: "10s"
      PAXOS_ARCHIVE_KEEP: "14d"
      PAXOS_BEGIN_FROM: "s3://backups/"
      PAXOS_ARCHIVE_KEY_FILE: "/run/secrets/archive-key-file"
      PAXOS_BEGIN_KEY_FILE: "/run/secrets/archive-key-file"
      PAXOS_REPLICA_OF: "https://etcd1:2379"
      PAXOS_REPLICA_CA_FILE: "/run/secrets/replica-ca-file"
      PAXOS_ADVERTISE_CLIENT_URLS: "http://orders-acceptor2:6001"
    networks:
      nodes:
        aliases:
        - orders-acceptor2
    ports:
    - target: 8000
      published: 8002
      protocol: tcp
      mode: host
    - target: 6001
      published: 6002
      protocol: tcp
      mode: host
    volumes:
    - type: volume
      source: acceptor2
      target: "/data"
    secrets:
    - source: key
      target: archive-key-file
      uid: "10001"
      gid: "10001"
      mode: 256
    - source: etcd-ca
      target: replica-ca-file
      uid: "10001"
      gid: "10001"
      mode: 256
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
      paxos.dev/cluster: orders
      paxos.dev/role: acceptor
      paxos.dev/node: acceptor2
      paxos.dev/version: "0.8.0"
    deploy:
      mode: replicated
      replicas: 1
      endpoint_mode: dnsrr
      labels:
        paxos.dev/cluster: orders
        paxos.dev/role: acceptor
        paxos.dev/node: acceptor2
        paxos.dev/version: "0.8.0"
      placement:
        constraints:
        - "node.labels.orders.acceptor2 == true"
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
  acceptor3:
    image: "paxos-node:0.8.0"
    hostname: acceptor3
    command:
    - "--name"
    - acceptor3
    environment:
      PAXOS_ROLE: "proposer,acceptor,learner,client"
      PAXOS_LISTEN_ADDRESS: "0.0.0.0"
      PAXOS_ADVERTISE_ADDRESS: acceptor3
      PAXOS_DATA: "/data"
      PAXOS_ACCEPTORS: "acceptor1=acceptor1:7000,acceptor2=acceptor2:7000,acceptor3=acceptor3:7000"
      PAXOS_PREFERRED_LEADERS: acceptor2
      PAXOS_HEARTBEAT_MILLISECONDS: "100"
      PAXOS_ELECTION_MINIMUM_MILLISECONDS: "500"
      PAXOS_ELECTION_MAXIMUM_MILLISECONDS: "1000"
      PAXOS_JOURNAL_SEGMENT_MEBIBYTES: "64"
      PAXOS_SNAPSHOT_MEBIBYTES: "64"
      PAXOS_QUOTA_MEBIBYTES: "2048"
      PAXOS_QUOTA_COMPACTION: "true"
      PAXOS_AUTO_COMPACTION_MODE: periodic
      PAXOS_AUTO_COMPACTION_RETENTION: "1h"
      PAXOS_TRIM_COPIES: "2"
      PAXOS_GOSSIP_PROBE_INTERVAL_MILLISECONDS: "500"
      PAXOS_GOSSIP_ACK_TIMEOUT_MILLISECONDS: "200"
      PAXOS_GOSSIP_INDIRECT_PROBES: "2"
      PAXOS_GOSSIP_SUSPICION_MULTIPLIER: "4"
      PAXOS_LOG_LEVEL: information
      PAXOS_LOG_FORMAT: text
      PAXOS_ARCHIVE: "s3://backups/"
      PAXOS_ARCHIVE_INTERVAL: "10s"
      PAXOS_ARCHIVE_KEEP: "14d"
      PAXOS_BEGIN_FROM: "s3://backups/"
      PAXOS_ARCHIVE_KEY_FILE: "/run/secrets/archive-key-file"
      PAXOS_BEGIN_KEY_FILE: "/run/secrets/archive-key-file"
      PAXOS_REPLICA_OF: "https://etcd1:2379"
      PAXOS_REPLICA_CA_FILE: "/run/secrets/replica-ca-file"
      PAXOS_ADVERTISE_CLIENT_URLS: "http://orders-acceptor3:6001"
    networks:
      nodes:
        aliases:
        - orders-acceptor3
    ports:
    - target: 8000
      published: 8003
      protocol: tcp
      mode: host
    - target: 6001
      published: 6003
      protocol: tcp
      mode: host
    volumes:
    - type: volume
      source: acceptor3
      target: "/data"
    secrets:
    - source: key
      target: archive-key-file
      uid: "10001"
      gid: "10001"
      mode: 256
    - source: etcd-ca
      target: replica-ca-file
      uid: "10001"
      gid: "10001"
      mode: 256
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
      paxos.dev/cluster: orders
      paxos.dev/role: acceptor
      paxos.dev/node: acceptor3
      paxos.dev/version: "0.8.0"
    deploy:
      mode: replicated
      replicas: 1
      endpoint_mode: dnsrr
      labels:
        paxos.dev/cluster: orders
        paxos.dev/role: acceptor
        paxos.dev/node: acceptor3
        paxos.dev/version: "0.8.0"
      placement:
        constraints:
        - "node.labels.orders.acceptor3 == true"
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
      paxos.dev/cluster: orders
volumes:
  acceptor1:
    driver: local
    labels:
      paxos.dev/cluster: orders
      paxos.dev/role: acceptor
      paxos.dev/node: acceptor1
  acceptor2:
    driver: local
    labels:
      paxos.dev/cluster: orders
      paxos.dev/role: acceptor
      paxos.dev/node: acceptor2
  acceptor3:
    driver: local
    labels:
      paxos.dev/cluster: orders
      paxos.dev/role: acceptor
      paxos.dev/node: acceptor3
secrets:
  key:
    external: true
  etcd-ca:
    external: true
