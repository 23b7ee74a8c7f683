# Scrapes the store of ../orders.yaml, sends its alerts on, and verifies its archive once a day. Edit the three files of this folder first.
#   docker stack deploy --compose-file swarm/monitoring/stack.yml monitoring
version: "3.8"
services:
  prometheus:
    image: prom/prometheus:v2.53.3
    configs:
    - {source: prometheus, target: /etc/prometheus/prometheus.yml}
    - {source: rules, target: /etc/prometheus/paxos.yaml}
    secrets: [ca, web-password]
    volumes: ["metrics:/prometheus"]
    networks: [store, alerts]
    deploy: {endpoint_mode: dnsrr}
  alertmanager:
    image: prom/alertmanager:v0.28.1
    configs:
    - {source: alertmanager, target: /etc/alertmanager/alertmanager.yml}
    networks: [alerts]
    deploy: {endpoint_mode: dnsrr}
  # It leaves its verdict in the archive, where the learners find it. Delete this service if the store has no spec.backup.
  verify:
    image: paxos-node:0.9.0
    command: [--verify-archive]
    environment:
      PAXOS_ARCHIVE: s3://backups/orders
      PAXOS_ARCHIVE_CREDENTIALS: /run/secrets/archive-credentials
      PAXOS_ARCHIVE_KEY_FILE: /run/secrets/archive-keys
    secrets: [archive-credentials, archive-keys]
    healthcheck: {disable: true}
    networks: [alerts]
    deploy:
      endpoint_mode: dnsrr
      restart_policy: {condition: any, delay: 24h}
      # It builds the whole store, so it needs the memory of a learner.
      resources: {limits: {memory: 1G}}
networks:
  store: {name: orders_nodes, external: true}
  alerts: {}
volumes:
  metrics: {}
# Configs and secrets cannot change. After an edit, deploy with another GENERATION.
configs:
  prometheus: {name: "monitoring_prometheus-${GENERATION:-0}", file: prometheus.yml}
  alertmanager: {name: "monitoring_alertmanager-${GENERATION:-0}", file: alertmanager.yml}
  rules: {name: "monitoring_rules-${GENERATION:-0}", file: ../../charts/paxos-operator/alerts/paxos.yaml}
secrets:
  ca: {name: "monitoring_ca-${GENERATION:-0}", file: ../orders.tls/clients-ca.crt}
  web-password: {name: "monitoring_web-password-${GENERATION:-0}", file: ../orders.tls/web-password}
  # The secrets that spec.backup names.
  archive-credentials: {name: orders-s3, external: true}
  archive-keys: {name: orders-keys, external: true}
