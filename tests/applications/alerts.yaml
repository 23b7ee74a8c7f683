# For promtool test rules. The series ALERTS says which alerts fire, whatever their texts are.
rule_files: [../../charts/paxos-operator/alerts/paxos.yaml]
evaluation_interval: 1m
tests:
- name: nothing fires for a healthy store without an operator
  interval: 1m
  input_series:
  - {series: 'paxos_node_info{instance="a"}', values: 1x90}
  - {series: 'paxos_service_state{instance="a", state="Serves"}', values: 1x90}
  - {series: 'paxos_service_state{instance="a", state="DoesNotServe"}', values: 0x90}
  - {series: 'paxos_leader_known{instance="a"}', values: 1x90}
  - {series: 'paxos_ready{instance="a"}', values: 1x90}
  - {series: 'paxos_archive_healthy{instance="a"}', values: 1x90}
  - {series: 'paxos_archive_healthy{instance="b"}', values: 0x90}
  - {series: 'paxos_archive_verified_time_seconds{instance="a"}', values: 0x90}
  - {series: 'paxos_archive_unverified{instance="a"}', values: 0x90}
  - {series: 'paxos_alarm{instance="a", alarm="NOSPACE"}', values: 0x90}
  - {series: 'paxos_quota_fullest_ratio{instance="a"}', values: 0.79x90}
  - {series: 'paxos_learner_lease_overdue_seconds{instance="a"}', values: 0.3x90}
  promql_expr_test:
  - {expr: ALERTS, eval_time: 80m, exp_samples: []}
- name: an operator that has gone is missed
  interval: 1m
  input_series:
  - {series: paxos_operator_leader, values: 1x10 stale}
  promql_expr_test:
  - {expr: &firing 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 10m, exp_samples: []}
  - {expr: *firing, eval_time: 20m, exp_samples: [{labels: '{alertname="PaxosOperatorWithoutLeader"}', value: 1}]}
- name: so is one that a PaxosCluster never had
  interval: 1m
  input_series:
  - {series: 'paxos_node_info{paxos_dev_cluster="orders"}', values: 1x20}
  promql_expr_test:
  - {expr: *firing, eval_time: 10m, exp_samples: [{labels: '{alertname="PaxosOperatorWithoutLeader"}', value: 1}]}
- name: so is one that the chart has installed, and that was never scraped
  interval: 1m
  input_series:
  - {series: 'paxos_operator_installed', values: 1x20}
  promql_expr_test:
  - {expr: *firing, eval_time: 10m, exp_samples: [{labels: '{alertname="PaxosOperatorWithoutLeader"}', value: 1}]}
- name: a store that exists is missed once, also beside a namesake, until it is scraped or deleted
  interval: 1m
  input_series:
  - {series: 'paxos_operator_leader{pod="a"}', values: 1x60}
  - {series: 'paxos_operator_cluster_info{pod="a", namespace="ops", cluster_namespace="prod", paxos_dev_cluster="x"}', values: 1x60}
  - {series: 'paxos_operator_cluster_info{pod="b", namespace="ops", cluster_namespace="prod", paxos_dev_cluster="x"}', values: 1x60}
  - {series: 'paxos_operator_cluster_info{pod="a", namespace="ops", cluster_namespace="test", paxos_dev_cluster="x"}', values: 1x60}
  - {series: 'paxos_operator_cluster_info{pod="a", namespace="ops", cluster_namespace="gone", paxos_dev_cluster="x"}', values: 1x18 stale}
  - {series: 'paxos_node_info{namespace="test", paxos_dev_cluster="x"}', values: _x10 1x50}
  - {series: 'paxos_node_info{namespace="prod", paxos_dev_cluster="x"}', values: _x30 1x30}
  promql_expr_test:
  - {expr: *firing, eval_time: 14m, exp_samples: []}
  - {expr: *firing, eval_time: 16m, exp_samples: [{labels: '{alertname="PaxosStoreNotScraped"}', value: 2}]}
  - expr: count by (alertname, namespace, paxos_dev_cluster) (ALERTS)
    eval_time: 25m
    exp_samples: [{labels: '{alertname="PaxosStoreNotScraped", namespace="prod", paxos_dev_cluster="x"}', value: 1}]
  - {expr: *firing, eval_time: 35m, exp_samples: []}
- name: the store is down when most nodes say so, and silent when none says anything
  interval: 1m
  input_series:
  - {series: 'paxos_node_info{pod="a"}', values: 1x40 stale}
  - {series: 'paxos_node_info{pod="b"}', values: 1x40 stale}
  - {series: 'paxos_node_info{pod="c"}', values: 1x40 stale}
  - {series: 'paxos_service_state{pod="a", state="DoesNotServe"}', values: 1x40 stale}
  - {series: 'paxos_service_state{pod="b", state="DoesNotServe"}', values: 0x10 1x29 stale}
  promql_expr_test:
  - {expr: *firing, eval_time: 10m, exp_samples: []}
  - {expr: *firing, eval_time: 15m, exp_samples: [{labels: '{alertname="PaxosStoreDown"}', value: 1}]}
  - {expr: *firing, eval_time: 50m, exp_samples: [{labels: '{alertname="PaxosStoreSilent"}', value: 1}]}
- name: leases do not expire when time stands still for every learner, and not when one is cut off
  interval: 1m
  input_series:
  - {series: 'paxos_learner_lease_overdue_seconds{pod="a"}', values: 0+60x20 0x9}
  - {series: 'paxos_learner_lease_overdue_seconds{pod="b"}', values: 0x10 60+60x9 0x9}
  promql_expr_test:
  - {expr: *firing, eval_time: 10m, exp_samples: []}
  - {expr: *firing, eval_time: 13m, exp_samples: [{labels: '{alertname="PaxosLeasesNotExpiring"}', value: 1}]}
  - {expr: *firing, eval_time: 22m, exp_samples: []}
- name: every other alert fires on its cause
  interval: 1m
  input_series:
  - {series: paxos_operator_leader, values: 1x90}
  - {series: paxos_operator_failing, values: 1x90}
  - {series: paxos_node_info, values: 1x90}
  - {series: 'paxos_service_state{state="ServesWithoutSpare"}', values: 1x90}
  - {series: paxos_leader_known, values: 0x90}
  - {series: paxos_ready, values: 0x90}
  - {series: 'paxos_alarm{alarm="NOSPACE"}', values: 1x90}
  - {series: 'paxos_quota_fullest_ratio{instance="a"}', values: 0.8x90}
  - {series: 'paxos_alarm{alarm="CORRUPT"}', values: 1x90}
  - {series: paxos_proposer_trim_blocked, values: 1x90}
  - {series: paxos_learner_values_lost, values: 1x90}
  - {series: paxos_learner_store_bytes, values: 95x90}
  - {series: paxos_learner_store_room_bytes, values: 100x90}
  - {series: paxos_memory_heap_bytes, values: 95x90}
  - {series: paxos_memory_heap_limit_bytes, values: 100x90}
  - {series: paxos_certificate_start_timestamp_seconds, values: -100000x90}
  - {series: paxos_certificate_end_timestamp_seconds, values: 10000x90}
  - {series: paxos_certificate_refused, values: 1x90}
  - {series: paxos_archive_healthy, values: 0x90}
  - {series: paxos_archive_gaps_total, values: 0x60 1x30}
  - {series: paxos_archive_damaged, values: 1x90}
  - {series: paxos_archive_unverified, values: 1x90}
  - {series: paxos_acceptor_no_space, values: 1x90}
  - {series: paxos_acceptor_disk_full_in_seconds, values: 600x90}
  - {series: paxos_acceptor_fsync_under_way_seconds, values: 9x90}
  - {series: 'kubelet_volume_stats_available_bytes{persistentvolumeclaim="data-orders-learner-1"}', values: 1x90}
  - {series: 'kubelet_volume_stats_capacity_bytes{persistentvolumeclaim="data-orders-learner-1"}', values: 100x90}
  - {series: 'kube_persistentvolumeclaim_status_phase{phase="Lost", persistentvolumeclaim="orders-acceptor12-g2"}', values: 1x90}
  - {series: 'kube_cronjob_status_last_successful_time{cronjob="orders-paxos-backup"}', values: -200000x90}
  promql_expr_test:
  - expr: *firing
    eval_time: 80m
    exp_samples:
    - {labels: '{alertname="PaxosNoSpareNode"}', value: 1}
    - {labels: '{alertname="PaxosWithoutLeader"}', value: 1}
    - {labels: '{alertname="PaxosNodeNotReady"}', value: 1}
    - {labels: '{alertname="PaxosStoreFull"}', value: 1}
    - {labels: '{alertname="PaxosPrefixNearQuota"}', value: 1}
    - {labels: '{alertname="PaxosStoreCorrupt"}', value: 1}
    - {labels: '{alertname="PaxosValuesLost"}', value: 1}
    - {labels: '{alertname="PaxosTrimBlocked"}', value: 1}
    - {labels: '{alertname="PaxosStoreNearMemory"}', value: 1}
    - {labels: '{alertname="PaxosMemoryNearLimit"}', value: 1}
    - {labels: '{alertname="PaxosCertificateEnding"}', value: 1}
    - {labels: '{alertname="PaxosCertificateRefused"}', value: 1}
    - {labels: '{alertname="PaxosDiskFull"}', value: 1}
    - {labels: '{alertname="PaxosDiskFullSoon"}', value: 1}
    - {labels: '{alertname="PaxosDiskFilling"}', value: 1}
    - {labels: '{alertname="PaxosDiskHangs"}', value: 1}
    - {labels: '{alertname="PaxosClaimLost"}', value: 1}
    - {labels: '{alertname="PaxosArchiveBehind"}', value: 1}
    - {labels: '{alertname="PaxosArchiveGap"}', value: 1}
    - {labels: '{alertname="PaxosArchiveDamaged"}', value: 1}
    - {labels: '{alertname="PaxosArchiveNotVerified"}', value: 1}
    - {labels: '{alertname="PaxosBackupMissing"}', value: 1}
    - {labels: '{alertname="PaxosOperatorFailing"}', value: 1}
- name: a replica is unhealthy when all client nodes say so, and a stop has only its own alert
  interval: 1m
  input_series:
  - {series: 'paxos_replica_healthy{pod="a"}', values: 0x60}
  - {series: 'paxos_replica_healthy{pod="b"}', values: 1x20 0x40}
  - {series: 'paxos_replica_state{pod="b", state="Diverged"}', values: 0x40 1x20}
  promql_expr_test:
  - {expr: *firing, eval_time: 20m, exp_samples: []}
  - {expr: *firing, eval_time: 30m, exp_samples: [{labels: '{alertname="PaxosReplicaUnhealthy"}', value: 1}]}
  - {expr: *firing, eval_time: 50m, exp_samples: [{labels: '{alertname="PaxosReplicaStopped"}', value: 1}]}
- name: lag counts between the initial copy and the promotion
  interval: 1m
  input_series:
  - {series: 'paxos_replica_lag_seconds', values: 90x70}
  - {series: 'paxos_replica_read_only', values: 1x50 0x20}
  - {series: 'paxos_replica_healthy', values: 1x20 0x29 1x20}
  - {series: 'paxos_replica_state{state="Copying"}', values: 1x20 0x50}
  - {series: 'paxos_replica_state{state="Lagging"}', values: 0x20 1x29 0x20}
  promql_expr_test:
  - {expr: *firing, eval_time: 20m, exp_samples: []}
  - {expr: *firing, eval_time: 40m, exp_samples: [{labels: '{alertname="PaxosReplicaLagging"}', value: 1}]}
  - {expr: *firing, eval_time: 70m, exp_samples: []}
- name: a comparison is overdue only on a replica that completes none
  interval: 1m
  input_series:
  - {series: 'paxos_replica_read_only{paxos_dev_cluster="stuck"}', values: 1x400}
  - {series: 'paxos_replica_compared_time_seconds{paxos_dev_cluster="stuck"}', values: 0x400}
  - {series: 'paxos_replica_read_only{paxos_dev_cluster="well"}', values: 1x400}
  - {series: 'paxos_replica_compared_time_seconds{paxos_dev_cluster="well"}', values: 0+60x400}
  - {series: 'paxos_replica_read_only{paxos_dev_cluster="large"}', values: 1x400}
  - {series: 'paxos_replica_compared_time_seconds{paxos_dev_cluster="large"}', values: 0x400}
  - {series: 'paxos_replica_comparing_keys{paxos_dev_cluster="large"}', values: 0+100x400}
  - {series: 'paxos_replica_read_only{paxos_dev_cluster="promoted"}', values: 0x400}
  - {series: 'paxos_replica_compared_time_seconds{paxos_dev_cluster="promoted"}', values: 0x400}
  promql_expr_test:
  - {expr: *firing, eval_time: 4h, exp_samples: []}
  - {expr: *firing, eval_time: 390m, exp_samples: [{labels: '{alertname="PaxosReplicaNotCompared"}', value: 1}]}
- name: a short fence is no alert, and a forgotten one is
  interval: 1m
  input_series:
  - {series: 'paxos_replica_state{state="Fenced"}', values: 1x3 0x10 1x20}
  promql_expr_test:
  - {expr: *firing, eval_time: 3m, exp_samples: []}
  - {expr: *firing, eval_time: 25m, exp_samples: [{labels: '{alertname="PaxosReplicaFenced"}', value: 1}]}
