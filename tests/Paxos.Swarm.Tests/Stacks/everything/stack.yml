# The PaxosCluster 'everything' as a stack: docker stack deploy --compose-file FILE everything
# Made by 'paxosctl swarm generate'. Change the resource and regenerate it; changes made here are lost.
version: "3.8"
services:
  proposer1:
    image: "registry.example.com/paxos-node:1.2.0-rc.1@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
    hostname: proposer1
    command:
    - "--name"
    - proposer1
    environment:
      PAXOS_ROLE: proposer
      PAXOS_LISTEN_ADDRESS: "0.0.0.0"
      PAXOS_ADVERTISE_ADDRESS: proposer1
      PAXOS_ACCEPTORS: "acceptor1=acceptor1:7000,acceptor2=acceptor2:7000,acceptor3=acceptor3:7000,acceptor4=acceptor4:7000"
      PAXOS_PREFERRED_LEADERS: "proposer2,proposer1"
      PAXOS_INSECURE: "true"
      PAXOS_HEARTBEAT_MILLISECONDS: "50"
      PAXOS_ELECTION_MINIMUM_MILLISECONDS: "400"
      PAXOS_ELECTION_MAXIMUM_MILLISECONDS: "900"
      PAXOS_JOURNAL_SEGMENT_MEBIBYTES: "128"
      PAXOS_SNAPSHOT_MEBIBYTES: "256"
      PAXOS_QUOTA_MEBIBYTES: "4096"
      PAXOS_QUOTA_COMPACTION: "false"
      PAXOS_AUTO_COMPACTION_MODE: revision
      PAXOS_AUTO_COMPACTION_RETENTION: "10000"
      PAXOS_TRIM_COPIES: "3"
      PAXOS_REPLACE_AFTER_SECONDS: "45"
      PAXOS_WATCH_PROGRESS_NOTIFY_INTERVAL: "5s"
      PAXOS_MAX_TXN_OPS: "256"
      PAXOS_MAX_REQUEST_BYTES: "1048576"
      PAXOS_GOSSIP_PROBE_INTERVAL_MILLISECONDS: "1000"
      PAXOS_GOSSIP_ACK_TIMEOUT_MILLISECONDS: "300"
      PAXOS_GOSSIP_INDIRECT_PROBES: "3"
      PAXOS_GOSSIP_SUSPICION_MULTIPLIER: "5"
      PAXOS_LOG_LEVEL: debug
      PAXOS_LOG_FORMAT: json
      PAXOS_PAGE_SHOW_KEYS: "true"
      PAXOS_PUBLIC_PAGES: "true"
      TZ: UTC
      ROLE: orderer
    networks:
    - nodes
    ports:
    - target: 8000
      published: 8001
      protocol: tcp
      mode: ingress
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
      paxos.dev/cluster: everything
      paxos.dev/role: proposer
      paxos.dev/node: proposer1
      paxos.dev/version: "1.2.0-rc.1"
      example.com/role: orderer
      example.com/tier: store
      team: storage
    deploy:
      mode: replicated
      replicas: 1
      endpoint_mode: vip
      labels:
        paxos.dev/cluster: everything
        paxos.dev/role: proposer
        paxos.dev/node: proposer1
        paxos.dev/version: "1.2.0-rc.1"
        example.com/role: orderer
        example.com/tier: store
        team: storage
        paxos.dev/quotas: enabled
        paxos.dev/defaults: "0.9"
        paxos.dev/security: "{\"tls\":{\"source\":\"None\"},\"auth\":{\"enabled\":false},\"addedAuth\":\"none\",\"insecure\":true}"
      placement:
        constraints:
        - "node.labels.disk == nvme"
        - "node.labels.pool == orderers"
      resources:
        limits:
          cpus: "1"
          memory: "512M"
        reservations:
          cpus: "0.05"
          memory: "100000000b"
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
    image: "registry.example.com/paxos-node:1.2.0-rc.1@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
    hostname: proposer2
    command:
    - "--name"
    - proposer2
    environment:
      PAXOS_ROLE: proposer
      PAXOS_LISTEN_ADDRESS: "0.0.0.0"
      PAXOS_ADVERTISE_ADDRESS: proposer2
      PAXOS_ACCEPTORS: "acceptor1=acceptor1:7000,acceptor2=acceptor2:7000,acceptor3=acceptor3:7000,acceptor4=acceptor4:7000"
      PAXOS_PREFERRED_LEADERS: "proposer2,proposer1"
      PAXOS_INSECURE: "true"
      PAXOS_HEARTBEAT_MILLISECONDS: "50"
      PAXOS_ELECTION_MINIMUM_MILLISECONDS: "400"
      PAXOS_ELECTION_MAXIMUM_MILLISECONDS: "900"
      PAXOS_JOURNAL_SEGMENT_MEBIBYTES: "128"
      PAXOS_SNAPSHOT_MEBIBYTES: "256"
      PAXOS_QUOTA_MEBIBYTES: "4096"
      PAXOS_QUOTA_COMPACTION: "false"
      PAXOS_AUTO_COMPACTION_MODE: revision
      PAXOS_AUTO_COMPACTION_RETENTION: "10000"
      PAXOS_TRIM_COPIES: "3"
      PAXOS_REPLACE_AFTER_SECONDS: "45"
      PAXOS_WATCH_PROGRESS_NOTIFY_INTERVAL: "5s"
      PAXOS_MAX_TXN_OPS: "256"
      PAXOS_MAX_REQUEST_BYTES: "1048576"
      PAXOS_GOSSIP_PROBE_INTERVAL_MILLISECONDS: "1000"
      PAXOS_GOSSIP_ACK_TIMEOUT_MILLISECONDS: "300"
      PAXOS_GOSSIP_INDIRECT_PROBES: "3"
      PAXOS_GOSSIP_SUSPICION_MULTIPLIER: "5"
      PAXOS_LOG_LEVEL: debug
      PAXOS_LOG_FORMAT: json
      PAXOS_PAGE_SHOW_KEYS: "true"
      PAXOS_PUBLIC_PAGES: "true"
      TZ: UTC
      ROLE: orderer
    networks:
    - nodes
    ports:
    - target: 8000
      published: 8002
      protocol: tcp
      mode: ingress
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
      paxos.dev/cluster: everything
      paxos.dev/role: proposer
      paxos.dev/node: proposer2
      paxos.dev/version: "1.2.0-rc.1"
      example.com/role: orderer
      example.com/tier: store
      team: storage
    deploy:
      mode: replicated
      replicas: 1
      endpoint_mode: vip
      labels:
        paxos.dev/cluster: everything
        paxos.dev/role: proposer
        paxos.dev/node: proposer2
        paxos.dev/version: "1.2.0-rc.1"
        example.com/role: orderer
        example.com/tier: store
        team: storage
        paxos.dev/quotas: enabled
        paxos.dev/defaults: "0.9"
        paxos.dev/security: "{\"tls\":{\"source\":\"None\"},\"auth\":{\"enabled\":false},\"addedAuth\":\"none\",\"insecure\":true}"
      placement:
        constraints:
        - "node.labels.disk == nvme"
        - "node.labels.pool == orderers"
      resources:
        limits:
          cpus: "1"
          memory: "512M"
        reservations:
          cpus: "0.05"
          memory: "100000000b"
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
  proposer3:
    image: "registry.example.com/paxos-node:1.2.0-rc.1@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
    hostname: proposer3
    command:
    - "--name"
    - proposer3
    environment:
      PAXOS_ROLE: proposer
      PAXOS_LISTEN_ADDRESS: "0.0.0.0"
      PAXOS_ADVERTISE_ADDRESS: proposer3
      PAXOS_ACCEPTORS: "acceptor1=acceptor1:7000,acceptor2=acceptor2:7000,acceptor3=acceptor3:7000,acceptor4=acceptor4:7000"
      PAXOS_PREFERRED_LEADERS: "proposer2,proposer1"
      PAXOS_INSECURE: "true"
      PAXOS_HEARTBEAT_MILLISECONDS: "50"
      PAXOS_ELECTION_MINIMUM_MILLISECONDS: "400"
      PAXOS_ELECTION_MAXIMUM_MILLISECONDS: "900"
      PAXOS_JOURNAL_SEGMENT_MEBIBYTES: "128"
      PAXOS_SNAPSHOT_MEBIBYTES: "256"
      PAXOS_QUOTA_MEBIBYTES: "4096"
      PAXOS_QUOTA_COMPACTION: "false"
      PAXOS_AUTO_COMPACTION_MODE: revision
      PAXOS_AUTO_COMPACTION_RETENTION: "10000"
      PAXOS_TRIM_COPIES: "3"
      PAXOS_REPLACE_AFTER_SECONDS: "45"
      PAXOS_WATCH_PROGRESS_NOTIFY_INTERVAL: "5s"
      PAXOS_MAX_TXN_OPS: "256"
      PAXOS_MAX_REQUEST_BYTES: "1048576"
      PAXOS_GOSSIP_PROBE_INTERVAL_MILLISECONDS: "1000"
      PAXOS_GOSSIP_ACK_TIMEOUT_MILLISECONDS: "300"
      PAXOS_GOSSIP_INDIRECT_PROBES: "3"
      PAXOS_GOSSIP_SUSPICION_MULTIPLIER: "5"
      PAXOS_LOG_LEVEL: debug
      PAXOS_LOG_FORMAT: json
      PAXOS_PAGE_SHOW_KEYS: "true"
      PAXOS_PUBLIC_PAGES: "true"
      TZ: UTC
      ROLE: orderer
    networks:
    - nodes
    ports:
    - target: 8000
      published: 8003
      protocol: tcp
      mode: ingress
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
      paxos.dev/cluster: everything
      paxos.dev/role: proposer
      paxos.dev/node: proposer3
      paxos.dev/version: "1.2.0-rc.1"
      example.com/role: orderer
      example.com/tier: store
      team: storage
    deploy:
      mode: replicated
      replicas: 1
      endpoint_mode: vip
      labels:
        paxos.dev/cluster: everything
        paxos.dev/role: proposer
        paxos.dev/node: proposer3
        paxos.dev/version: "1.2.0-rc.1"
        example.com/role: orderer
        example.com/tier: store
        team: storage
        paxos.dev/quotas: enabled
        paxos.dev/defaults: "0.9"
        paxos.dev/security: "{\"tls\":{\"source\":\"None\"},\"auth\":{\"enabled\":false},\"addedAuth\":\"none\",\"insecure\":true}"
      placement:
        constraints:
        - "node.labels.disk == nvme"
        - "node.labels.pool == orderers"
      resources:
        limits:
          cpus: "1"
          memory: "512M"
        reservations:
          cpus: "0.05"
          memory: "100000000b"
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
    image: "registry.example.com/paxos-node:1.2.0-rc.1@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
    hostname: acceptor1
    command:
    - "--name"
    - acceptor1
    environment:
      PAXOS_ROLE: acceptor
      PAXOS_LISTEN_ADDRESS: "0.0.0.0"
      PAXOS_ADVERTISE_ADDRESS: acceptor1
      PAXOS_DATA: "/data"
      PAXOS_ACCEPTORS: "acceptor1=acceptor1:7000,acceptor2=acceptor2:7000,acceptor3=acceptor3:7000,acceptor4=acceptor4:7000"
      PAXOS_INSECURE: "true"
      PAXOS_HEARTBEAT_MILLISECONDS: "50"
      PAXOS_ELECTION_MINIMUM_MILLISECONDS: "400"
      PAXOS_ELECTION_MAXIMUM_MILLISECONDS: "900"
      PAXOS_JOURNAL_SEGMENT_MEBIBYTES: "128"
      PAXOS_SNAPSHOT_MEBIBYTES: "256"
      PAXOS_QUOTA_MEBIBYTES: "4096"
      PAXOS_QUOTA_COMPACTION: "false"
      PAXOS_AUTO_COMPACTION_MODE: revision
      PAXOS_AUTO_COMPACTION_RETENTION: "10000"
      PAXOS_TRIM_COPIES: "3"
      PAXOS_REPLACE_AFTER_SECONDS: "45"
      PAXOS_WATCH_PROGRESS_NOTIFY_INTERVAL: "5s"
      PAXOS_MAX_TXN_OPS: "256"
      PAXOS_MAX_REQUEST_BYTES: "1048576"
      PAXOS_GOSSIP_PROBE_INTERVAL_MILLISECONDS: "1000"
      PAXOS_GOSSIP_ACK_TIMEOUT_MILLISECONDS: "300"
      PAXOS_GOSSIP_INDIRECT_PROBES: "3"
      PAXOS_GOSSIP_SUSPICION_MULTIPLIER: "5"
      PAXOS_LOG_LEVEL: debug
      PAXOS_LOG_FORMAT: json
      PAXOS_PAGE_SHOW_KEYS: "true"
      PAXOS_PUBLIC_PAGES: "true"
      TZ: UTC
      ROLE: voter
      PAXOS_VOLUME_STAMP: "acceptor1@0.0"
    networks:
    - nodes
    ports:
    - target: 8000
      published: 8004
      protocol: tcp
      mode: ingress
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
      paxos.dev/cluster: everything
      paxos.dev/role: acceptor
      paxos.dev/node: acceptor1
      paxos.dev/version: "1.2.0-rc.1"
      example.com/role: voter
      example.com/tier: store
      team: storage
    deploy:
      mode: replicated
      replicas: 1
      endpoint_mode: vip
      labels:
        paxos.dev/cluster: everything
        paxos.dev/role: acceptor
        paxos.dev/node: acceptor1
        paxos.dev/version: "1.2.0-rc.1"
        example.com/role: voter
        example.com/tier: store
        team: storage
        paxos.dev/quotas: enabled
        paxos.dev/defaults: "0.9"
        paxos.dev/security: "{\"tls\":{\"source\":\"None\"},\"auth\":{\"enabled\":false},\"addedAuth\":\"none\",\"insecure\":true}"
      placement:
        constraints:
        - "node.hostname == n1"
        - "node.labels.disk == optane"
        - "node.labels.pool == store"
      resources:
        limits:
          cpus: "1.5"
          memory: "1000000000b"
        reservations:
          cpus: "0.25"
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
    image: "registry.example.com/paxos-node:1.2.0-rc.1@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
    hostname: acceptor2
    command:
    - "--name"
    - acceptor2
    environment:
      PAXOS_ROLE: acceptor
      PAXOS_LISTEN_ADDRESS: "0.0.0.0"
      PAXOS_ADVERTISE_ADDRESS: acceptor2
      PAXOS_DATA: "/data"
      PAXOS_ACCEPTORS: "acceptor1=acceptor1:7000,acceptor2=acceptor2:7000,acceptor3=acceptor3:7000,acceptor4=acceptor4:7000"
      PAXOS_INSECURE: "true"
      PAXOS_HEARTBEAT_MILLISECONDS: "50"
      PAXOS_ELECTION_MINIMUM_MILLISECONDS: "400"
      PAXOS_ELECTION_MAXIMUM_MILLISECONDS: "900"
      PAXOS_JOURNAL_SEGMENT_MEBIBYTES: "128"
      PAXOS_SNAPSHOT_MEBIBYTES: "256"
      PAXOS_QUOTA_MEBIBYTES: "4096"
      PAXOS_QUOTA_COMPACTION: "false"
      PAXOS_AUTO_COMPACTION_MODE: revision
      PAXOS_AUTO_COMPACTION_RETENTION: "10000"
      PAXOS_TRIM_COPIES: "3"
      PAXOS_REPLACE_AFTER_SECONDS: "45"
      PAXOS_WATCH_PROGRESS_NOTIFY_INTERVAL: "5s"
      PAXOS_MAX_TXN_OPS: "256"
      PAXOS_MAX_REQUEST_BYTES: "1048576"
      PAXOS_GOSSIP_PROBE_INTERVAL_MILLISECONDS: "1000"
      PAXOS_GOSSIP_ACK_TIMEOUT_MILLISECONDS: "300"
      PAXOS_GOSSIP_INDIRECT_PROBES: "3"
      PAXOS_GOSSIP_SUSPICION_MULTIPLIER: "5"
      PAXOS_LOG_LEVEL: debug
      PAXOS_LOG_FORMAT: json
      PAXOS_PAGE_SHOW_KEYS: "true"
      PAXOS_PUBLIC_PAGES: "true"
      TZ: UTC
      ROLE: voter
      PAXOS_VOLUME_STAMP: "acceptor2@0.0"
    networks:
    - nodes
    ports:
    - target: 8000
      published: 8005
      protocol: tcp
      mode: ingress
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
      paxos.dev/cluster: everything
      paxos.dev/role: acceptor
      paxos.dev/node: acceptor2
      paxos.dev/version: "1.2.0-rc.1"
      example.com/role: voter
      example.com/tier: store
      team: storage
    deploy:
      mode: replicated
      replicas: 1
      endpoint_mode: vip
      labels:
        paxos.dev/cluster: everything
        paxos.dev/role: acceptor
        paxos.dev/node: acceptor2
        paxos.dev/version: "1.2.0-rc.1"
        example.com/role: voter
        example.com/tier: store
        team: storage
        paxos.dev/quotas: enabled
        paxos.dev/defaults: "0.9"
        paxos.dev/security: "{\"tls\":{\"source\":\"None\"},\"auth\":{\"enabled\":false},\"addedAuth\":\"none\",\"insecure\":true}"
      placement:
        constraints:
        - "node.hostname == n2"
        - "node.labels.disk == optane"
        - "node.labels.pool == store"
      resources:
        limits:
          cpus: "1.5"
          memory: "1000000000b"
        reservations:
          cpus: "0.25"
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
    image: "registry.example.com/paxos-node:1.2.0-rc.1@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
    hostname: acceptor3
    command:
    - "--name"
    - acceptor3
    environment:
      PAXOS_ROLE: acceptor
      PAXOS_LISTEN_ADDRESS: "0.0.0.0"
      PAXOS_ADVERTISE_ADDRESS: acceptor3
      PAXOS_DATA: "/data"
      PAXOS_ACCEPTORS: "acceptor1=acceptor1:7000,acceptor2=acceptor2:7000,acceptor3=acceptor3:7000,acceptor4=acceptor4:7000"
      PAXOS_INSECURE: "true"
      PAXOS_HEARTBEAT_MILLISECONDS: "50"
      PAXOS_ELECTION_MINIMUM_MILLISECONDS: "400"
      PAXOS_ELECTION_MAXIMUM_MILLISECONDS: "900"
      PAXOS_JOURNAL_SEGMENT_MEBIBYTES: "128"
      PAXOS_SNAPSHOT_MEBIBYTES: "256"
      PAXOS_QUOTA_MEBIBYTES: "4096"
      PAXOS_QUOTA_COMPACTION: "false"
      PAXOS_AUTO_COMPACTION_MODE: revision
      PAXOS_AUTO_COMPACTION_RETENTION: "10000"
      PAXOS_TRIM_COPIES: "3"
      PAXOS_REPLACE_AFTER_SECONDS: "45"
      PAXOS_WATCH_PROGRESS_NOTIFY_INTERVAL: "5s"
      PAXOS_MAX_TXN_OPS: "256"
      PAXOS_MAX_REQUEST_BYTES: "1048576"
      PAXOS_GOSSIP_PROBE_INTERVAL_MILLISECONDS: "1000"
      PAXOS_GOSSIP_ACK_TIMEOUT_MILLISECONDS: "300"
      PAXOS_GOSSIP_INDIRECT_PROBES: "3"
      PAXOS_GOSSIP_SUSPICION_MULTIPLIER: "5"
      PAXOS_LOG_LEVEL: debug
      PAXOS_LOG_FORMAT: json
      PAXOS_PAGE_SHOW_KEYS: "true"
      PAXOS_PUBLIC_PAGES: "true"
      TZ: UTC
      ROLE: voter
      PAXOS_VOLUME_STAMP: "acceptor3@0.0"
    networks:
    - nodes
    ports:
    - target: 8000
      published: 8006
      protocol: tcp
      mode: ingress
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
      paxos.dev/cluster: everything
      paxos.dev/role: acceptor
      paxos.dev/node: acceptor3
      paxos.dev/version: "1.2.0-rc.1"
      example.com/role: voter
      example.com/tier: store
      team: storage
    deploy:
      mode: replicated
      replicas: 1
      endpoint_mode: vip
      labels:
        paxos.dev/cluster: everything
        paxos.dev/role: acceptor
        paxos.dev/node: acceptor3
        paxos.dev/version: "1.2.0-rc.1"
        example.com/role: voter
        example.com/tier: store
        team: storage
        paxos.dev/quotas: enabled
        paxos.dev/defaults: "0.9"
        paxos.dev/security: "{\"tls\":{\"source\":\"None\"},\"auth\":{\"enabled\":false},\"addedAuth\":\"none\",\"insecure\":true}"
      placement:
        constraints:
        - "node.hostname == n3"
        - "node.labels.disk == optane"
        - "node.labels.pool == store"
      resources:
        limits:
          cpus: "1.5"
          memory: "1000000000b"
        reservations:
          cpus: "0.25"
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
  acceptor4:
    image: "registry.example.com/paxos-node:1.2.0-rc.1@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
    hostname: acceptor4
    command:
    - "--name"
    - acceptor4
    environment:
      PAXOS_ROLE: acceptor
      PAXOS_LISTEN_ADDRESS: "0.0.0.0"
      PAXOS_ADVERTISE_ADDRESS: acceptor4
      PAXOS_DATA: "/data"
      PAXOS_ACCEPTORS: "acceptor1=acceptor1:7000,acceptor2=acceptor2:7000,acceptor3=acceptor3:7000,acceptor4=acceptor4:7000"
      PAXOS_INSECURE: "true"
      PAXOS_HEARTBEAT_MILLISECONDS: "50"
      PAXOS_ELECTION_MINIMUM_MILLISECONDS: "400"
      PAXOS_ELECTION_MAXIMUM_MILLISECONDS: "900"
      PAXOS_JOURNAL_SEGMENT_MEBIBYTES: "128"
      PAXOS_SNAPSHOT_MEBIBYTES: "256"
      PAXOS_QUOTA_MEBIBYTES: "4096"
      PAXOS_QUOTA_COMPACTION: "false"
      PAXOS_AUTO_COMPACTION_MODE: revision
      PAXOS_AUTO_COMPACTION_RETENTION: "10000"
      PAXOS_TRIM_COPIES: "3"
      PAXOS_REPLACE_AFTER_SECONDS: "45"
      PAXOS_WATCH_PROGRESS_NOTIFY_INTERVAL: "5s"
      PAXOS_MAX_TXN_OPS: "256"
      PAXOS_MAX_REQUEST_BYTES: "1048576"
      PAXOS_GOSSIP_PROBE_INTERVAL_MILLISECONDS: "1000"
      PAXOS_GOSSIP_ACK_TIMEOUT_MILLISECONDS: "300"
      PAXOS_GOSSIP_INDIRECT_PROBES: "3"
      PAXOS_GOSSIP_SUSPICION_MULTIPLIER: "5"
      PAXOS_LOG_LEVEL: debug
      PAXOS_LOG_FORMAT: json
      PAXOS_PAGE_SHOW_KEYS: "true"
      PAXOS_PUBLIC_PAGES: "true"
      TZ: UTC
      ROLE: voter
      PAXOS_VOLUME_STAMP: "acceptor4@0.0"
    networks:
    - nodes
    ports:
    - target: 8000
      published: 8007
      protocol: tcp
      mode: ingress
    volumes:
    - type: volume
      source: acceptor4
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
      paxos.dev/cluster: everything
      paxos.dev/role: acceptor
      paxos.dev/node: acceptor4
      paxos.dev/version: "1.2.0-rc.1"
      example.com/role: voter
      example.com/tier: store
      team: storage
    deploy:
      mode: replicated
      replicas: 1
      endpoint_mode: vip
      labels:
        paxos.dev/cluster: everything
        paxos.dev/role: acceptor
        paxos.dev/node: acceptor4
        paxos.dev/version: "1.2.0-rc.1"
        example.com/role: voter
        example.com/tier: store
        team: storage
        paxos.dev/quotas: enabled
        paxos.dev/defaults: "0.9"
        paxos.dev/security: "{\"tls\":{\"source\":\"None\"},\"auth\":{\"enabled\":false},\"addedAuth\":\"none\",\"insecure\":true}"
      placement:
        constraints:
        - "node.hostname == n4"
        - "node.labels.disk == optane"
        - "node.labels.pool == store"
      resources:
        limits:
          cpus: "1.5"
          memory: "1000000000b"
        reservations:
          cpus: "0.25"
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
    image: "registry.example.com/paxos-node:1.2.0-rc.1@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
    hostname: learner1
    command:
    - "--name"
    - learner1
    environment:
      PAXOS_ROLE: learner
      PAXOS_LISTEN_ADDRESS: "0.0.0.0"
      PAXOS_ADVERTISE_ADDRESS: learner1
      PAXOS_DATA: "/data"
      PAXOS_ACCEPTORS: "acceptor1=acceptor1:7000,acceptor2=acceptor2:7000,acceptor3=acceptor3:7000,acceptor4=acceptor4:7000"
      PAXOS_INSECURE: "true"
      PAXOS_HEARTBEAT_MILLISECONDS: "50"
      PAXOS_ELECTION_MINIMUM_MILLISECONDS: "400"
      PAXOS_ELECTION_MAXIMUM_MILLISECONDS: "900"
      PAXOS_JOURNAL_SEGMENT_MEBIBYTES: "128"
      PAXOS_SNAPSHOT_MEBIBYTES: "256"
      PAXOS_QUOTA_MEBIBYTES: "4096"
      PAXOS_QUOTA_COMPACTION: "false"
      PAXOS_AUTO_COMPACTION_MODE: revision
      PAXOS_AUTO_COMPACTION_RETENTION: "10000"
      PAXOS_TRIM_COPIES: "3"
      PAXOS_REPLACE_AFTER_SECONDS: "45"
      PAXOS_WATCH_PROGRESS_NOTIFY_INTERVAL: "5s"
      PAXOS_MAX_TXN_OPS: "256"
      PAXOS_MAX_REQUEST_BYTES: "1048576"
      PAXOS_GOSSIP_PROBE_INTERVAL_MILLISECONDS: "1000"
      PAXOS_GOSSIP_ACK_TIMEOUT_MILLISECONDS: "300"
      PAXOS_GOSSIP_INDIRECT_PROBES: "3"
      PAXOS_GOSSIP_SUSPICION_MULTIPLIER: "5"
      PAXOS_LOG_LEVEL: debug
      PAXOS_LOG_FORMAT: json
      PAXOS_PAGE_SHOW_KEYS: "true"
      PAXOS_PUBLIC_PAGES: "true"
      PAXOS_ARCHIVE: "s3://backups/orders?endpoint=https://s3.example.com:9000&region=eu-west-1&addressing=virtual"
      PAXOS_ARCHIVE_INTERVAL: "5s"
      PAXOS_ARCHIVE_KEEP: "36h"
      PAXOS_BEGIN_FROM: "s3://old/orders?endpoint=http://old.example.com&region=eu-north-1&addressing=path#cluster=00000000000000aa,timeline=0000000b,at=2026-12-18 14:05:00 +01:00"
      PAXOS_BEGIN_ALLOW_EMPTY: "true"
      PAXOS_ARCHIVE_KEY_FILE: "/run/secrets/archive-key-file"
      PAXOS_ARCHIVE_CREDENTIALS: "/run/secrets/archive-credentials"
      PAXOS_ARCHIVE_CA_FILE: "/run/secrets/archive-ca-file"
      PAXOS_BEGIN_KEY_FILE: "/run/secrets/archive-key-file"
      PAXOS_BEGIN_CREDENTIALS: "/run/secrets/begin-credentials"
      PAXOS_BEGIN_CA_FILE: "/run/secrets/begin-ca-file"
      PAXOS_REPLICA_OF: "https://etcd1:2379,https://etcd2:2379"
      TZ: UTC
      ROLE: reader
      PAXOS_VOLUME_STAMP: "learner1@0.0"
    networks:
    - nodes
    ports:
    - target: 8000
      published: 8008
      protocol: tcp
      mode: ingress
    volumes:
    - type: volume
      source: learner1
      target: "/data"
    - type: volume
      source: stamps
      target: "/stamps"
    secrets:
    - source: orders-key
      target: archive-key-file
      uid: "10001"
      gid: "10001"
      mode: 256
    - source: orders-s3
      target: archive-credentials
      uid: "10001"
      gid: "10001"
      mode: 256
    - source: s3-ca
      target: archive-ca-file
      uid: "10001"
      gid: "10001"
      mode: 256
    - source: old-s3
      target: begin-credentials
      uid: "10001"
      gid: "10001"
      mode: 256
    - source: old-ca
      target: begin-ca-file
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
      paxos.dev/cluster: everything
      paxos.dev/role: learner
      paxos.dev/node: learner1
      paxos.dev/version: "1.2.0-rc.1"
      example.com/role: reader
      example.com/tier: store
      team: storage
    deploy:
      mode: replicated
      replicas: 1
      endpoint_mode: vip
      labels:
        paxos.dev/cluster: everything
        paxos.dev/role: learner
        paxos.dev/node: learner1
        paxos.dev/version: "1.2.0-rc.1"
        example.com/role: reader
        example.com/tier: store
        team: storage
        paxos.dev/quotas: enabled
        paxos.dev/defaults: "0.9"
        paxos.dev/security: "{\"tls\":{\"source\":\"None\"},\"auth\":{\"enabled\":false},\"addedAuth\":\"none\",\"insecure\":true}"
      placement:
        constraints:
        - "node.hostname == n1"
        - "node.labels.disk == nvme"
        - "node.labels.pool == readers"
      resources:
        limits:
          cpus: "2"
          memory: "4096M"
        reservations:
          cpus: "0.2"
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
    image: "registry.example.com/paxos-node:1.2.0-rc.1@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
    hostname: learner2
    command:
    - "--name"
    - learner2
    environment:
      PAXOS_ROLE: learner
      PAXOS_LISTEN_ADDRESS: "0.0.0.0"
      PAXOS_ADVERTISE_ADDRESS: learner2
      PAXOS_DATA: "/data"
      PAXOS_ACCEPTORS: "acceptor1=acceptor1:7000,acceptor2=acceptor2:7000,acceptor3=acceptor3:7000,acceptor4=acceptor4:7000"
      PAXOS_INSECURE: "true"
      PAXOS_HEARTBEAT_MILLISECONDS: "50"
      PAXOS_ELECTION_MINIMUM_MILLISECONDS: "400"
      PAXOS_ELECTION_MAXIMUM_MILLISECONDS: "900"
      PAXOS_JOURNAL_SEGMENT_MEBIBYTES: "128"
      PAXOS_SNAPSHOT_MEBIBYTES: "256"
      PAXOS_QUOTA_MEBIBYTES: "4096"
      PAXOS_QUOTA_COMPACTION: "false"
      PAXOS_AUTO_COMPACTION_MODE: revision
      PAXOS_AUTO_COMPACTION_RETENTION: "10000"
      PAXOS_TRIM_COPIES: "3"
      PAXOS_REPLACE_AFTER_SECONDS: "45"
      PAXOS_WATCH_PROGRESS_NOTIFY_INTERVAL: "5s"
      PAXOS_MAX_TXN_OPS: "256"
      PAXOS_MAX_REQUEST_BYTES: "1048576"
      PAXOS_GOSSIP_PROBE_INTERVAL_MILLISECONDS: "1000"
      PAXOS_GOSSIP_ACK_TIMEOUT_MILLISECONDS: "300"
      PAXOS_GOSSIP_INDIRECT_PROBES: "3"
      PAXOS_GOSSIP_SUSPICION_MULTIPLIER: "5"
      PAXOS_LOG_LEVEL: debug
      PAXOS_LOG_FORMAT: json
      PAXOS_PAGE_SHOW_KEYS: "true"
      PAXOS_PUBLIC_PAGES: "true"
      PAXOS_ARCHIVE: "s3://backups/orders?endpoint=https://s3.example.com:9000&region=eu-west-1&addressing=virtual"
      PAXOS_ARCHIVE_INTERVAL: "5s"
      PAXOS_ARCHIVE_KEEP: "36h"
      PAXOS_BEGIN_FROM: "s3://old/orders?endpoint=http://old.example.com&region=eu-north-1&addressing=path#cluster=00000000000000aa,timeline=0000000b,at=2026-12-18 14:05:00 +01:00"
      PAXOS_BEGIN_ALLOW_EMPTY: "true"
      PAXOS_ARCHIVE_KEY_FILE: "/run/secrets/archive-key-file"
      PAXOS_ARCHIVE_CREDENTIALS: "/run/secrets/archive-credentials"
      PAXOS_ARCHIVE_CA_FILE: "/run/secrets/archive-ca-file"
      PAXOS_BEGIN_KEY_FILE: "/run/secrets/archive-key-file"
      PAXOS_BEGIN_CREDENTIALS: "/run/secrets/begin-credentials"
      PAXOS_BEGIN_CA_FILE: "/run/secrets/begin-ca-file"
      PAXOS_REPLICA_OF: "https://etcd1:2379,https://etcd2:2379"
      TZ: UTC
      ROLE: reader
      PAXOS_VOLUME_STAMP: "learner2@0.0"
    networks:
    - nodes
    ports:
    - target: 8000
      published: 8009
      protocol: tcp
      mode: ingress
    volumes:
    - type: volume
      source: learner2
      target: "/data"
    - type: volume
      source: stamps
      target: "/stamps"
    secrets:
    - source: orders-key
      target: archive-key-file
      uid: "10001"
      gid: "10001"
      mode: 256
    - source: orders-s3
      target: archive-credentials
      uid: "10001"
      gid: "10001"
      mode: 256
    - source: s3-ca
      target: archive-ca-file
      uid: "10001"
      gid: "10001"
      mode: 256
    - source: old-s3
      target: begin-credentials
      uid: "10001"
      gid: "10001"
      mode: 256
    - source: old-ca
      target: begin-ca-file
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
      paxos.dev/cluster: everything
      paxos.dev/role: learner
      paxos.dev/node: learner2
      paxos.dev/version: "1.2.0-rc.1"
      example.com/role: reader
      example.com/tier: store
      team: storage
    deploy:
      mode: replicated
      replicas: 1
      endpoint_mode: vip
      labels:
        paxos.dev/cluster: everything
        paxos.dev/role: learner
        paxos.dev/node: learner2
        paxos.dev/version: "1.2.0-rc.1"
        example.com/role: reader
        example.com/tier: store
        team: storage
        paxos.dev/quotas: enabled
        paxos.dev/defaults: "0.9"
        paxos.dev/security: "{\"tls\":{\"source\":\"None\"},\"auth\":{\"enabled\":false},\"addedAuth\":\"none\",\"insecure\":true}"
      placement:
        constraints:
        - "node.hostname == n2"
        - "node.labels.disk == nvme"
        - "node.labels.pool == readers"
      resources:
        limits:
          cpus: "2"
          memory: "4096M"
        reservations:
          cpus: "0.2"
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
  learner3:
    image: "registry.example.com/paxos-node:1.2.0-rc.1@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
    hostname: learner3
    command:
    - "--name"
    - learner3
    environment:
      PAXOS_ROLE: learner
      PAXOS_LISTEN_ADDRESS: "0.0.0.0"
      PAXOS_ADVERTISE_ADDRESS: learner3
      PAXOS_DATA: "/data"
      PAXOS_ACCEPTORS: "acceptor1=acceptor1:7000,acceptor2=acceptor2:7000,acceptor3=acceptor3:7000,acceptor4=acceptor4:7000"
      PAXOS_INSECURE: "true"
      PAXOS_HEARTBEAT_MILLISECONDS: "50"
      PAXOS_ELECTION_MINIMUM_MILLISECONDS: "400"
      PAXOS_ELECTION_MAXIMUM_MILLISECONDS: "900"
      PAXOS_JOURNAL_SEGMENT_MEBIBYTES: "128"
      PAXOS_SNAPSHOT_MEBIBYTES: "256"
      PAXOS_QUOTA_MEBIBYTES: "4096"
      PAXOS_QUOTA_COMPACTION: "false"
      PAXOS_AUTO_COMPACTION_MODE: revision
      PAXOS_AUTO_COMPACTION_RETENTION: "10000"
      PAXOS_TRIM_COPIES: "3"
      PAXOS_REPLACE_AFTER_SECONDS: "45"
      PAXOS_WATCH_PROGRESS_NOTIFY_INTERVAL: "5s"
      PAXOS_MAX_TXN_OPS: "256"
      PAXOS_MAX_REQUEST_BYTES: "1048576"
      PAXOS_GOSSIP_PROBE_INTERVAL_MILLISECONDS: "1000"
      PAXOS_GOSSIP_ACK_TIMEOUT_MILLISECONDS: "300"
      PAXOS_GOSSIP_INDIRECT_PROBES: "3"
      PAXOS_GOSSIP_SUSPICION_MULTIPLIER: "5"
      PAXOS_LOG_LEVEL: debug
      PAXOS_LOG_FORMAT: json
      PAXOS_PAGE_SHOW_KEYS: "true"
      PAXOS_PUBLIC_PAGES: "true"
      PAXOS_ARCHIVE: "s3://backups/orders?endpoint=https://s3.example.com:9000&region=eu-west-1&addressing=virtual"
      PAXOS_ARCHIVE_INTERVAL: "5s"
      PAXOS_ARCHIVE_KEEP: "36h"
      PAXOS_BEGIN_FROM: "s3://old/orders?endpoint=http://old.example.com&region=eu-north-1&addressing=path#cluster=00000000000000aa,timeline=0000000b,at=2026-12-18 14:05:00 +01:00"
      PAXOS_BEGIN_ALLOW_EMPTY: "true"
      PAXOS_ARCHIVE_KEY_FILE: "/run/secrets/archive-key-file"
      PAXOS_ARCHIVE_CREDENTIALS: "/run/secrets/archive-credentials"
      PAXOS_ARCHIVE_CA_FILE: "/run/secrets/archive-ca-file"
      PAXOS_BEGIN_KEY_FILE: "/run/secrets/archive-key-file"
      PAXOS_BEGIN_CREDENTIALS: "/run/secrets/begin-credentials"
      PAXOS_BEGIN_CA_FILE: "/run/secrets/begin-ca-file"
      PAXOS_REPLICA_OF: "https://etcd1:2379,https://etcd2:2379"
      TZ: UTC
      ROLE: reader
      PAXOS_VOLUME_STAMP: "learner3@0.0"
    networks:
    - nodes
    ports:
    - target: 8000
      published: 8010
      protocol: tcp
      mode: ingress
    volumes:
    - type: volume
      source: learner3
      target: "/data"
    - type: volume
      source: stamps
      target: "/stamps"
    secrets:
    - source: orders-key
      target: archive-key-file
      uid: "10001"
      gid: "10001"
      mode: 256
    - source: orders-s3
      target: archive-credentials
      uid: "10001"
      gid: "10001"
      mode: 256
    - source: s3-ca
      target: archive-ca-file
      uid: "10001"
      gid: "10001"
      mode: 256
    - source: old-s3
      target: begin-credentials
      uid: "10001"
      gid: "10001"
      mode: 256
    - source: old-ca
      target: begin-ca-file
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
      paxos.dev/cluster: everything
      paxos.dev/role: learner
      paxos.dev/node: learner3
      paxos.dev/version: "1.2.0-rc.1"
      example.com/role: reader
      example.com/tier: store
      team: storage
    deploy:
      mode: replicated
      replicas: 1
      endpoint_mode: vip
      labels:
        paxos.dev/cluster: everything
        paxos.dev/role: learner
        paxos.dev/node: learner3
        paxos.dev/version: "1.2.0-rc.1"
        example.com/role: reader
        example.com/tier: store
        team: storage
        paxos.dev/quotas: enabled
        paxos.dev/defaults: "0.9"
        paxos.dev/security: "{\"tls\":{\"source\":\"None\"},\"auth\":{\"enabled\":false},\"addedAuth\":\"none\",\"insecure\":true}"
      placement:
        constraints:
        - "node.hostname == n3"
        - "node.labels.disk == nvme"
        - "node.labels.pool == readers"
      resources:
        limits:
          cpus: "2"
          memory: "4096M"
        reservations:
          cpus: "0.2"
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
    image: "registry.example.com/paxos-node:1.2.0-rc.1@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
    hostname: client1
    command:
    - "--name"
    - client1
    environment:
      PAXOS_ROLE: client
      PAXOS_LISTEN_ADDRESS: "0.0.0.0"
      PAXOS_ADVERTISE_ADDRESS: client1
      PAXOS_ACCEPTORS: "acceptor1=acceptor1:7000,acceptor2=acceptor2:7000,acceptor3=acceptor3:7000,acceptor4=acceptor4:7000"
      PAXOS_INSECURE: "true"
      PAXOS_HEARTBEAT_MILLISECONDS: "50"
      PAXOS_ELECTION_MINIMUM_MILLISECONDS: "400"
      PAXOS_ELECTION_MAXIMUM_MILLISECONDS: "900"
      PAXOS_JOURNAL_SEGMENT_MEBIBYTES: "128"
      PAXOS_SNAPSHOT_MEBIBYTES: "256"
      PAXOS_QUOTA_MEBIBYTES: "4096"
      PAXOS_QUOTA_COMPACTION: "false"
      PAXOS_AUTO_COMPACTION_MODE: revision
      PAXOS_AUTO_COMPACTION_RETENTION: "10000"
      PAXOS_TRIM_COPIES: "3"
      PAXOS_REPLACE_AFTER_SECONDS: "45"
      PAXOS_WATCH_PROGRESS_NOTIFY_INTERVAL: "5s"
      PAXOS_MAX_TXN_OPS: "256"
      PAXOS_MAX_REQUEST_BYTES: "1048576"
      PAXOS_GOSSIP_PROBE_INTERVAL_MILLISECONDS: "1000"
      PAXOS_GOSSIP_ACK_TIMEOUT_MILLISECONDS: "300"
      PAXOS_GOSSIP_INDIRECT_PROBES: "3"
      PAXOS_GOSSIP_SUSPICION_MULTIPLIER: "5"
      PAXOS_LOG_LEVEL: debug
      PAXOS_LOG_FORMAT: json
      PAXOS_PAGE_SHOW_KEYS: "true"
      PAXOS_PUBLIC_PAGES: "true"
      PAXOS_REPLICA_OF: "https://etcd1:2379,https://etcd2:2379"
      PAXOS_REPLICA_USER: copier
      PAXOS_REPLICA_CA_FILE: "/run/secrets/replica-ca-file"
      PAXOS_REPLICA_CERT_FILE: "/run/secrets/replica-cert-file"
      PAXOS_REPLICA_KEY_FILE: "/run/secrets/replica-cert-file"
      PAXOS_REPLICA_PASSWORD_FILE: "/run/secrets/replica-password-file"
      TZ: UTC
      ROLE: any
      PAXOS_ADVERTISE_CLIENT_URLS: "http://everything-client1:6001"
    networks:
      nodes:
        aliases:
        - everything-client1
    ports:
    - target: 8000
      published: 8011
      protocol: tcp
      mode: ingress
    - target: 6001
      published: 6001
      protocol: tcp
      mode: ingress
    secrets:
    - source: etcd-ca
      target: replica-ca-file
      uid: "10001"
      gid: "10001"
      mode: 256
    - source: etcd-client
      target: replica-cert-file
      uid: "10001"
      gid: "10001"
      mode: 256
    - source: etcd-user
      target: replica-password-file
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
      paxos.dev/cluster: everything
      paxos.dev/role: client
      paxos.dev/node: client1
      paxos.dev/version: "1.2.0-rc.1"
      example.com/role: door
      example.com/tier: store
      team: storage
    deploy:
      mode: replicated
      replicas: 1
      endpoint_mode: vip
      labels:
        paxos.dev/cluster: everything
        paxos.dev/role: client
        paxos.dev/node: client1
        paxos.dev/version: "1.2.0-rc.1"
        example.com/role: door
        example.com/tier: store
        team: storage
        paxos.dev/quotas: enabled
        paxos.dev/defaults: "0.9"
        paxos.dev/security: "{\"tls\":{\"source\":\"None\"},\"auth\":{\"enabled\":false},\"addedAuth\":\"none\",\"insecure\":true}"
      placement:
        constraints:
        - "node.labels.disk == nvme"
        - "node.labels.pool == doors"
      resources:
        limits:
          cpus: "1"
          memory: "1000000001b"
        reservations:
          cpus: "0.15"
          memory: "200M"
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
    image: "registry.example.com/paxos-node:1.2.0-rc.1@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
    hostname: client2
    command:
    - "--name"
    - client2
    environment:
      PAXOS_ROLE: client
      PAXOS_LISTEN_ADDRESS: "0.0.0.0"
      PAXOS_ADVERTISE_ADDRESS: client2
      PAXOS_ACCEPTORS: "acceptor1=acceptor1:7000,acceptor2=acceptor2:7000,acceptor3=acceptor3:7000,acceptor4=acceptor4:7000"
      PAXOS_INSECURE: "true"
      PAXOS_HEARTBEAT_MILLISECONDS: "50"
      PAXOS_ELECTION_MINIMUM_MILLISECONDS: "400"
      PAXOS_ELECTION_MAXIMUM_MILLISECONDS: "900"
      PAXOS_JOURNAL_SEGMENT_MEBIBYTES: "128"
      PAXOS_SNAPSHOT_MEBIBYTES: "256"
      PAXOS_QUOTA_MEBIBYTES: "4096"
      PAXOS_QUOTA_COMPACTION: "false"
      PAXOS_AUTO_COMPACTION_MODE: revision
      PAXOS_AUTO_COMPACTION_RETENTION: "10000"
      PAXOS_TRIM_COPIES: "3"
      PAXOS_REPLACE_AFTER_SECONDS: "45"
      PAXOS_WATCH_PROGRESS_NOTIFY_INTERVAL: "5s"
      PAXOS_MAX_TXN_OPS: "256"
      PAXOS_MAX_REQUEST_BYTES: "1048576"
      PAXOS_GOSSIP_PROBE_INTERVAL_MILLISECONDS: "1000"
      PAXOS_GOSSIP_ACK_TIMEOUT_MILLISECONDS: "300"
      PAXOS_GOSSIP_INDIRECT_PROBES: "3"
      PAXOS_GOSSIP_SUSPICION_MULTIPLIER: "5"
      PAXOS_LOG_LEVEL: debug
      PAXOS_LOG_FORMAT: json
      PAXOS_PAGE_SHOW_KEYS: "true"
      PAXOS_PUBLIC_PAGES: "true"
      PAXOS_REPLICA_OF: "https://etcd1:2379,https://etcd2:2379"
      PAXOS_REPLICA_USER: copier
      PAXOS_REPLICA_CA_FILE: "/run/secrets/replica-ca-file"
      PAXOS_REPLICA_CERT_FILE: "/run/secrets/replica-cert-file"
      PAXOS_REPLICA_KEY_FILE: "/run/secrets/replica-cert-file"
      PAXOS_REPLICA_PASSWORD_FILE: "/run/secrets/replica-password-file"
      TZ: UTC
      ROLE: any
      PAXOS_ADVERTISE_CLIENT_URLS: "http://everything-client2:6001"
    networks:
      nodes:
        aliases:
        - everything-client2
    ports:
    - target: 8000
      published: 8012
      protocol: tcp
      mode: ingress
    - target: 6001
      published: 6002
      protocol: tcp
      mode: ingress
    secrets:
    - source: etcd-ca
      target: replica-ca-file
      uid: "10001"
      gid: "10001"
      mode: 256
    - source: etcd-client
      target: replica-cert-file
      uid: "10001"
      gid: "10001"
      mode: 256
    - source: etcd-user
      target: replica-password-file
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
      paxos.dev/cluster: everything
      paxos.dev/role: client
      paxos.dev/node: client2
      paxos.dev/version: "1.2.0-rc.1"
      example.com/role: door
      example.com/tier: store
      team: storage
    deploy:
      mode: replicated
      replicas: 1
      endpoint_mode: vip
      labels:
        paxos.dev/cluster: everything
        paxos.dev/role: client
        paxos.dev/node: client2
        paxos.dev/version: "1.2.0-rc.1"
        example.com/role: door
        example.com/tier: store
        team: storage
        paxos.dev/quotas: enabled
        paxos.dev/defaults: "0.9"
        paxos.dev/security: "{\"tls\":{\"source\":\"None\"},\"auth\":{\"enabled\":false},\"addedAuth\":\"none\",\"insecure\":true}"
      placement:
        constraints:
        - "node.labels.disk == nvme"
        - "node.labels.pool == doors"
      resources:
        limits:
          cpus: "1"
          memory: "1000000001b"
        reservations:
          cpus: "0.15"
          memory: "200M"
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
  client3:
    image: "registry.example.com/paxos-node:1.2.0-rc.1@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
    hostname: client3
    command:
    - "--name"
    - client3
    environment:
      PAXOS_ROLE: client
      PAXOS_LISTEN_ADDRESS: "0.0.0.0"
      PAXOS_ADVERTISE_ADDRESS: client3
      PAXOS_ACCEPTORS: "acceptor1=acceptor1:7000,acceptor2=acceptor2:7000,acceptor3=acceptor3:7000,acceptor4=acceptor4:7000"
      PAXOS_INSECURE: "true"
      PAXOS_HEARTBEAT_MILLISECONDS: "50"
      PAXOS_ELECTION_MINIMUM_MILLISECONDS: "400"
      PAXOS_ELECTION_MAXIMUM_MILLISECONDS: "900"
      PAXOS_JOURNAL_SEGMENT_MEBIBYTES: "128"
      PAXOS_SNAPSHOT_MEBIBYTES: "256"
      PAXOS_QUOTA_MEBIBYTES: "4096"
      PAXOS_QUOTA_COMPACTION: "false"
      PAXOS_AUTO_COMPACTION_MODE: revision
      PAXOS_AUTO_COMPACTION_RETENTION: "10000"
      PAXOS_TRIM_COPIES: "3"
      PAXOS_REPLACE_AFTER_SECONDS: "45"
      PAXOS_WATCH_PROGRESS_NOTIFY_INTERVAL: "5s"
      PAXOS_MAX_TXN_OPS: "256"
      PAXOS_MAX_REQUEST_BYTES: "1048576"
      PAXOS_GOSSIP_PROBE_INTERVAL_MILLISECONDS: "1000"
      PAXOS_GOSSIP_ACK_TIMEOUT_MILLISECONDS: "300"
      PAXOS_GOSSIP_INDIRECT_PROBES: "3"
      PAXOS_GOSSIP_SUSPICION_MULTIPLIER: "5"
      PAXOS_LOG_LEVEL: debug
      PAXOS_LOG_FORMAT: json
      PAXOS_PAGE_SHOW_KEYS: "true"
      PAXOS_PUBLIC_PAGES: "true"
      PAXOS_REPLICA_OF: "https://etcd1:2379,https://etcd2:2379"
      PAXOS_REPLICA_USER: copier
      PAXOS_REPLICA_CA_FILE: "/run/secrets/replica-ca-file"
      PAXOS_REPLICA_CERT_FILE: "/run/secrets/replica-cert-file"
      PAXOS_REPLICA_KEY_FILE: "/run/secrets/replica-cert-file"
      PAXOS_REPLICA_PASSWORD_FILE: "/run/secrets/replica-password-file"
      TZ: UTC
      ROLE: any
      PAXOS_ADVERTISE_CLIENT_URLS: "http://everything-client3:6001"
    networks:
      nodes:
        aliases:
        - everything-client3
    ports:
    - target: 8000
      published: 8013
      protocol: tcp
      mode: ingress
    - target: 6001
      published: 6003
      protocol: tcp
      mode: ingress
    secrets:
    - source: etcd-ca
      target: replica-ca-file
      uid: "10001"
      gid: "10001"
      mode: 256
    - source: etcd-client
      target: replica-cert-file
      uid: "10001"
      gid: "10001"
      mode: 256
    - source: etcd-user
      target: replica-password-file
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
      paxos.dev/cluster: everything
      paxos.dev/role: client
      paxos.dev/node: client3
      paxos.dev/version: "1.2.0-rc.1"
      example.com/role: door
      example.com/tier: store
      team: storage
    deploy:
      mode: replicated
      replicas: 1
      endpoint_mode: vip
      labels:
        paxos.dev/cluster: everything
        paxos.dev/role: client
        paxos.dev/node: client3
        paxos.dev/version: "1.2.0-rc.1"
        example.com/role: door
        example.com/tier: store
        team: storage
        paxos.dev/quotas: enabled
        paxos.dev/defaults: "0.9"
        paxos.dev/security: "{\"tls\":{\"source\":\"None\"},\"auth\":{\"enabled\":false},\"addedAuth\":\"none\",\"insecure\":true}"
      placement:
        constraints:
        - "node.labels.disk == nvme"
        - "node.labels.pool == doors"
      resources:
        limits:
          cpus: "1"
          memory: "1000000001b"
        reservations:
          cpus: "0.15"
          memory: "200M"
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
  client4:
    image: "registry.example.com/paxos-node:1.2.0-rc.1@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
    hostname: client4
    command:
    - "--name"
    - client4
    environment:
      PAXOS_ROLE: client
      PAXOS_LISTEN_ADDRESS: "0.0.0.0"
      PAXOS_ADVERTISE_ADDRESS: client4
      PAXOS_ACCEPTORS: "acceptor1=acceptor1:7000,acceptor2=acceptor2:7000,acceptor3=acceptor3:7000,acceptor4=acceptor4:7000"
      PAXOS_INSECURE: "true"
      PAXOS_HEARTBEAT_MILLISECONDS: "50"
      PAXOS_ELECTION_MINIMUM_MILLISECONDS: "400"
      PAXOS_ELECTION_MAXIMUM_MILLISECONDS: "900"
      PAXOS_JOURNAL_SEGMENT_MEBIBYTES: "128"
      PAXOS_SNAPSHOT_MEBIBYTES: "256"
      PAXOS_QUOTA_MEBIBYTES: "4096"
      PAXOS_QUOTA_COMPACTION: "false"
      PAXOS_AUTO_COMPACTION_MODE: revision
      PAXOS_AUTO_COMPACTION_RETENTION: "10000"
      PAXOS_TRIM_COPIES: "3"
      PAXOS_REPLACE_AFTER_SECONDS: "45"
      PAXOS_WATCH_PROGRESS_NOTIFY_INTERVAL: "5s"
      PAXOS_MAX_TXN_OPS: "256"
      PAXOS_MAX_REQUEST_BYTES: "1048576"
      PAXOS_GOSSIP_PROBE_INTERVAL_MILLISECONDS: "1000"
      PAXOS_GOSSIP_ACK_TIMEOUT_MILLISECONDS: "300"
      PAXOS_GOSSIP_INDIRECT_PROBES: "3"
      PAXOS_GOSSIP_SUSPICION_MULTIPLIER: "5"
      PAXOS_LOG_LEVEL: debug
      PAXOS_LOG_FORMAT: json
      PAXOS_PAGE_SHOW_KEYS: "true"
      PAXOS_PUBLIC_PAGES: "true"
      PAXOS_REPLICA_OF: "https://etcd1:2379,https://etcd2:2379"
      PAXOS_REPLICA_USER: copier
      PAXOS_REPLICA_CA_FILE: "/run/secrets/replica-ca-file"
      PAXOS_REPLICA_CERT_FILE: "/run/secrets/replica-cert-file"
      PAXOS_REPLICA_KEY_FILE: "/run/secrets/replica-cert-file"
      PAXOS_REPLICA_PASSWORD_FILE: "/run/secrets/replica-password-file"
      TZ: UTC
      ROLE: any
      PAXOS_ADVERTISE_CLIENT_URLS: "http://everything-client4:6001"
    networks:
      nodes:
        aliases:
        - everything-client4
    ports:
    - target: 8000
      published: 8014
      protocol: tcp
      mode: ingress
    - target: 6001
      published: 6004
      protocol: tcp
      mode: ingress
    secrets:
    - source: etcd-ca
      target: replica-ca-file
      uid: "10001"
      gid: "10001"
      mode: 256
    - source: etcd-client
      target: replica-cert-file
      uid: "10001"
      gid: "10001"
      mode: 256
    - source: etcd-user
      target: replica-password-file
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
      paxos.dev/cluster: everything
      paxos.dev/role: client
      paxos.dev/node: client4
      paxos.dev/version: "1.2.0-rc.1"
      example.com/role: door
      example.com/tier: store
      team: storage
    deploy:
      mode: replicated
      replicas: 1
      endpoint_mode: vip
      labels:
        paxos.dev/cluster: everything
        paxos.dev/role: client
        paxos.dev/node: client4
        paxos.dev/version: "1.2.0-rc.1"
        example.com/role: door
        example.com/tier: store
        team: storage
        paxos.dev/quotas: enabled
        paxos.dev/defaults: "0.9"
        paxos.dev/security: "{\"tls\":{\"source\":\"None\"},\"auth\":{\"enabled\":false},\"addedAuth\":\"none\",\"insecure\":true}"
      placement:
        constraints:
        - "node.labels.disk == nvme"
        - "node.labels.pool == doors"
      resources:
        limits:
          cpus: "1"
          memory: "1000000001b"
        reservations:
          cpus: "0.15"
          memory: "200M"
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
    driver_opts:
      encrypted: "true"
      com.docker.network.driver.mtu: "1400"
    labels:
      paxos.dev/cluster: everything
volumes:
  acceptor1:
    driver: local
    labels:
      paxos.dev/cluster: everything
      paxos.dev/role: acceptor
      paxos.dev/node: acceptor1
      paxos.dev/defaults: "0.9"
      paxos.dev/security: "{\"tls\":{\"source\":\"None\"},\"auth\":{\"enabled\":false},\"addedAuth\":\"none\",\"insecure\":true}"
  stamps:
    driver: local
    labels:
      paxos.dev/cluster: everything
  acceptor2:
    driver: local
    labels:
      paxos.dev/cluster: everything
      paxos.dev/role: acceptor
      paxos.dev/node: acceptor2
      paxos.dev/defaults: "0.9"
      paxos.dev/security: "{\"tls\":{\"source\":\"None\"},\"auth\":{\"enabled\":false},\"addedAuth\":\"none\",\"insecure\":true}"
  acceptor3:
    driver: local
    labels:
      paxos.dev/cluster: everything
      paxos.dev/role: acceptor
      paxos.dev/node: acceptor3
      paxos.dev/defaults: "0.9"
      paxos.dev/security: "{\"tls\":{\"source\":\"None\"},\"auth\":{\"enabled\":false},\"addedAuth\":\"none\",\"insecure\":true}"
  acceptor4:
    driver: local
    labels:
      paxos.dev/cluster: everything
      paxos.dev/role: acceptor
      paxos.dev/node: acceptor4
      paxos.dev/defaults: "0.9"
      paxos.dev/security: "{\"tls\":{\"source\":\"None\"},\"auth\":{\"enabled\":false},\"addedAuth\":\"none\",\"insecure\":true}"
  learner1:
    driver: local
    labels:
      paxos.dev/cluster: everything
      paxos.dev/role: learner
      paxos.dev/node: learner1
      paxos.dev/defaults: "0.9"
      paxos.dev/security: "{\"tls\":{\"source\":\"None\"},\"auth\":{\"enabled\":false},\"addedAuth\":\"none\",\"insecure\":true}"
  learner2:
    driver: local
    labels:
      paxos.dev/cluster: everything
      paxos.dev/role: learner
      paxos.dev/node: learner2
      paxos.dev/defaults: "0.9"
      paxos.dev/security: "{\"tls\":{\"source\":\"None\"},\"auth\":{\"enabled\":false},\"addedAuth\":\"none\",\"insecure\":true}"
  learner3:
    driver: local
    labels:
      paxos.dev/cluster: everything
      paxos.dev/role: learner
      paxos.dev/node: learner3
      paxos.dev/defaults: "0.9"
      paxos.dev/security: "{\"tls\":{\"source\":\"None\"},\"auth\":{\"enabled\":false},\"addedAuth\":\"none\",\"insecure\":true}"
secrets:
  orders-key:
    external: true
  orders-s3:
    external: true
  s3-ca:
    external: true
  old-s3:
    external: true
  old-ca:
    external: true
  etcd-ca:
    external: true
  etcd-client:
    external: true
  etcd-user:
    external: true
