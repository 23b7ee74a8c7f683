global:
  scrape_interval: 15s
  evaluation_interval: 15s
rule_files: [/etc/prometheus/paxos.yaml]
alerting:
  alertmanagers:
  - static_configs: [{targets: ["alertmanager:9093"]}]
scrape_configs:
- job_name: paxos
  scheme: https
  # Every node's certificate has this name, also that of a node without the client role.
  tls_config: {ca_file: /run/secrets/ca, server_name: localhost}
  basic_auth: {username: paxos, password_file: /run/secrets/web-password}
  static_configs:
  # List every node. The rules tell clusters apart by these two labels, and nodes by the label pod.
  - targets: ["acceptor1:8000", "acceptor2:8000", "acceptor3:8000"]
    labels: {namespace: swarm, paxos_dev_cluster: orders}
  relabel_configs:
  - {source_labels: [__address__], regex: "(.*):8000", target_label: pod}
