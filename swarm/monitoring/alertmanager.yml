route:
  receiver: team
  group_by: [paxos_dev_cluster, alertname]
receivers:
# Put your own receiver here: https://prometheus.io/docs/alerting/latest/configuration/
- name: team
  webhook_configs: [{url: "https://chat.example.com/alerts"}]
