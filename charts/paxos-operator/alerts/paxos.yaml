# Rules for Prometheus. They are no template of helm: {{ … }} is filled in by Prometheus. The chart puts them into a PrometheusRule. Metrics
# of nodes have the labels that its PodMonitor copies from their pods.
groups:
- name: paxos-clusters
  rules:
  - alert: PaxosStoreDown
    # As most nodes report it: a node that is cut off reports its own view only.
    expr: |-
      sum by (namespace, paxos_dev_cluster) (paxos_service_state{state=~"ReadsOnly|DoesNotServe"})
        > 0.5 * count by (namespace, paxos_dev_cluster) (paxos_node_info)
    for: 1m
    labels: {severity: critical}
    annotations:
      runbook_url: docs/operate/runbooks.md#paxosstoredown
      summary: The store {{ $labels.paxos_dev_cluster }} in {{ $labels.namespace }} does not accept writes.
      description: >-
        "kubectl paxos status {{ $labels.paxos_dev_cluster }} -n {{ $labels.namespace }}" names what is missing and what to do next. Most
        often a majority of acceptors does not run: look for hosts that are down, and for pods and claims that wait. Delete no claim.
  - alert: PaxosStoreSilent
    expr: |-
      count by (namespace, paxos_dev_cluster) (paxos_node_info offset 30m)
        unless count by (namespace, paxos_dev_cluster) (paxos_node_info)
    for: 5m
    labels: {severity: critical}
    annotations:
      runbook_url: docs/operate/runbooks.md#paxosstoresilent
      summary: No node of the store {{ $labels.paxos_dev_cluster }} in {{ $labels.namespace }} reports metrics.
      description: >-
        Either all its pods are gone or Prometheus cannot reach them: "kubectl get pods -n {{ $labels.namespace }} -l
        paxos.dev/cluster={{ $labels.paxos_dev_cluster }}". Ignore this alert for a store that was deleted on purpose.
  - alert: PaxosStoreNotScraped
    # The operator names every cluster, also one that has never had a metric.
    expr: |-
      group by (namespace, paxos_dev_cluster) (label_replace(paxos_operator_cluster_info, "namespace", "$1", "cluster_namespace", "(.*)"))
        unless group by (namespace, paxos_dev_cluster) (paxos_node_info)
    for: 15m
    labels: {severity: warning}
    annotations:
      runbook_url: docs/operate/runbooks.md#paxosstorenotscraped
      summary: The store {{ $labels.paxos_dev_cluster }} in {{ $labels.namespace }} exists, but Prometheus has no metrics of it.
      description: >-
        No other alert can fire for it. "kubectl paxos status {{ $labels.paxos_dev_cluster }} -n {{ $labels.namespace }}" says whether its
        nodes run. If so, Prometheus' page of targets says why they are not scraped. Nodes with TLS need version 0.9.0 or later.
  - alert: PaxosNoSpareNode
    expr: |-
      sum by (namespace, paxos_dev_cluster) (paxos_service_state{state="ServesWithoutSpare"})
        > 0.5 * count by (namespace, paxos_dev_cluster) (paxos_node_info)
    for: 15m
    labels: {severity: warning}
    annotations:
      runbook_url: docs/operate/runbooks.md#paxosnosparenode
      summary: The next failure stops the store {{ $labels.paxos_dev_cluster }} in {{ $labels.namespace }}.
      description: >-
        A node has been missing for a quarter of an hour. "kubectl paxos status {{ $labels.paxos_dev_cluster }} -n
        {{ $labels.namespace }}" names it. Drain no host and change no version until it is back.
  - alert: PaxosWithoutLeader
    expr: max by (namespace, paxos_dev_cluster) (paxos_leader_known) == 0
    for: 1m
    labels: {severity: critical}
    annotations:
      runbook_url: docs/operate/runbooks.md#paxoswithoutleader
      summary: No proposer leads the store {{ $labels.paxos_dev_cluster }} in {{ $labels.namespace }}.
      description: >-
        Nothing can be written. Check that a proposer runs and a majority of acceptors is ready: "kubectl paxos status
        {{ $labels.paxos_dev_cluster }} -n {{ $labels.namespace }}". Elections that never end are caused by slow disks or a slow
        network: the proposers' logs have the ballots.
  - alert: PaxosLeasesNotExpiring
    # As all learners report it: time has stalled also for one that is cut off.
    expr: min by (namespace, paxos_dev_cluster) (paxos_learner_lease_overdue_seconds) > 30
    for: 1m
    labels: {severity: critical}
    annotations:
      runbook_url: docs/operate/runbooks.md#paxosleasesnotexpiring
      summary: Leases in {{ $labels.paxos_dev_cluster }} in {{ $labels.namespace }} do not expire, because cluster time stands still.
      description: >-
        A lease has been due for {{ $value | humanizeDuration }}, so a holder that has died keeps its locks. "kubectl paxos status
        {{ $labels.paxos_dev_cluster }} -n {{ $labels.namespace }}" says whether the store accepts writes. If so, restart the leader.
  - alert: PaxosNodeNotReady
    expr: paxos_ready == 0
    for: 10m
    labels: {severity: warning}
    annotations:
      runbook_url: docs/operate/runbooks.md#paxosnodenotready
      summary: "{{ $labels.pod }} in {{ $labels.namespace }} has not been ready for ten minutes."
      description: >-
        "kubectl paxos status {{ $labels.paxos_dev_cluster }} -n {{ $labels.namespace }}" has its reason, and
        "kubectl logs -n {{ $labels.namespace }} {{ $labels.pod }}" shows what led to it.
  - alert: PaxosStoreFull
    expr: max by (namespace, paxos_dev_cluster) (paxos_alarm{alarm="NOSPACE"}) > 0
    labels: {severity: critical}
    annotations:
      runbook_url: docs/operate/runbooks.md#paxosstorefull
      summary: The store {{ $labels.paxos_dev_cluster }} in {{ $labels.namespace }} is at its limit and rejects writes that enlarge it.
      description: >-
        Delete keys that are not needed, remove old revisions with "paxosctl compaction REVISION", or raise spec.consensus.quotaMebibytes
        together with the learners' memory. Then clear the alarm with "paxosctl alarm disarm": it never clears by itself.
  - alert: PaxosPrefixNearQuota
    expr: max by (namespace, paxos_dev_cluster) (paxos_quota_fullest_ratio) >= 0.8
    for: 5m
    labels: {severity: warning}
    annotations:
      runbook_url: docs/operate/runbooks.md#paxosprefixnearquota
      summary: A prefix in {{ $labels.paxos_dev_cluster }} in {{ $labels.namespace }} uses {{ $value | humanizePercentage }} of its quota.
      description: >-
        At 100% the writes that enlarge it are refused, and all others succeed. "paxosctl quota list" names the prefix, "paxosctl du PREFIX"
        shows what fills it, and "paxosctl top" who writes.
  - alert: PaxosStoreCorrupt
    expr: max by (namespace, paxos_dev_cluster) (paxos_alarm{alarm="CORRUPT"}) > 0
    labels: {severity: critical}
    annotations:
      runbook_url: docs/operate/runbooks.md#paxosstorecorrupt
      summary: The store {{ $labels.paxos_dev_cluster }} in {{ $labels.namespace }} has the alarm CORRUPT, and refuses reads and writes.
      description: >-
        A person or a tool has raised it through etcd's API. Find out why, compare the learners with "paxosctl endpoint hashkv --cluster",
        and clear the alarm with "paxosctl alarm disarm" if they agree.
  - alert: PaxosValuesLost
    expr: paxos_learner_values_lost > 0
    for: 5m
    labels: {severity: critical}
    annotations:
      runbook_url: docs/operate/runbooks.md#paxosvalueslost
      summary: "{{ $labels.pod }} in {{ $labels.namespace }} lacks values that no running learner has."
      description: >-
        Reads of their keys fail. Start the other learners. If they lack the values too, write the keys again or restore a backup.
  - alert: PaxosTrimBlocked
    expr: max by (namespace, paxos_dev_cluster) (paxos_proposer_trim_blocked) > 0
    for: 15m
    labels: {severity: warning}
    annotations:
      runbook_url: docs/operate/runbooks.md#paxostrimblocked
      summary: Acceptors of {{ $labels.paxos_dev_cluster }} in {{ $labels.namespace }} cannot trim their journals, and their disks fill.
      description: >-
        A learner is missing or cannot write its snapshots: "kubectl paxos status {{ $labels.paxos_dev_cluster }} -n
        {{ $labels.namespace }}" names it. Bring it back, or reduce spec.learners.replicas to the learners that run.
- name: paxos-memory
  rules:
  - alert: PaxosStoreNearMemory
    # History is compacted before that, so only present keys keep a store there.
    expr: paxos_learner_store_bytes > 0.9 * paxos_learner_store_room_bytes
    for: 15m
    labels: {severity: warning}
    annotations:
      runbook_url: docs/operate/runbooks.md#paxosstorenearmemory
      summary: The store takes more than 90 % of what the memory of {{ $labels.pod }} in {{ $labels.namespace }} holds.
      description: >-
        At 100 % writes that enlarge it are refused. Raise spec.learners.resources.limits.memory, or delete keys.
  - alert: PaxosMemoryNearLimit
    expr: paxos_memory_heap_bytes > 0.9 * paxos_memory_heap_limit_bytes
    for: 10m
    labels: {severity: warning}
    annotations:
      runbook_url: docs/operate/runbooks.md#paxosmemorynearlimit
      summary: "{{ $labels.pod }} in {{ $labels.namespace }} uses more than 90 % of its heap."
      description: >-
        The node exits when the heap is full. Raise resources.limits.memory of its role in the spec.
- name: paxos-tls
  rules:
  - alert: PaxosCertificateEnding
    expr: |-
      paxos_certificate_end_timestamp_seconds - time()
        < (paxos_certificate_end_timestamp_seconds - paxos_certificate_start_timestamp_seconds) / 3
    for: 1h
    labels: {severity: warning}
    annotations:
      runbook_url: docs/operate/runbooks.md#paxoscertificateending
      summary: The {{ $labels.pair }} certificate of {{ $labels.pod }} in {{ $labels.namespace }} is in the last third of its life.
      description: >-
        Once it expires, new connections fail. "kubectl paxos status {{ $labels.paxos_dev_cluster }} -n {{ $labels.namespace }}" says why it
        is not renewed. The operator must run, spec.paused must be false, and your own certificates must be renewed in its Secret.
  - alert: PaxosCertificateRefused
    expr: paxos_certificate_refused > 0
    for: 10m
    labels: {severity: warning}
    annotations:
      runbook_url: docs/operate/runbooks.md#paxoscertificaterefused
      summary: "{{ $labels.pod }} in {{ $labels.namespace }} refuses its new {{ $labels.pair }} certificate and keeps the old one."
      description: >-
        The renewal of the other nodes waits. "kubectl logs -n {{ $labels.namespace }} {{ $labels.pod }}" has the reason, such as a clock
        that is wrong.
- name: paxos-disks
  rules:
  - alert: PaxosDiskFull
    expr: paxos_acceptor_no_space > 0
    for: 1m
    labels: {severity: critical}
    annotations:
      runbook_url: docs/operate/runbooks.md#paxosdiskfull
      summary: The disk of {{ $labels.pod }} in {{ $labels.namespace }} is full, and it does not vote.
      description: >-
        Raise spec.acceptors.storage.size: the claims grow while the nodes run. If the storage class does not allow that, find out
        first why acceptors do not trim their journals (the alert PaxosTrimBlocked).
  - alert: PaxosDiskFullSoon
    expr: paxos_acceptor_disk_full_in_seconds < 21600
    for: 2m
    labels: {severity: critical}
    annotations:
      runbook_url: docs/operate/runbooks.md#paxosdiskfullsoon
      summary: The disk of {{ $labels.pod }} in {{ $labels.namespace }} is full in {{ $value | humanizeDuration }} at the present rate.
      description: >-
        Trimming waits for a learner: "kubectl paxos status {{ $labels.paxos_dev_cluster }} -n {{ $labels.namespace }}" names it. Bring it
        back. To gain time, raise spec.acceptors.storage.size: the claims grow while the nodes run.
  - alert: PaxosDiskFilling
    # From the kubelets' metrics, for claims as the operator names them.
    expr: |-
      kubelet_volume_stats_available_bytes{persistentvolumeclaim=~".+-acceptor[0-9]+-g[0-9]+|data-.+-learner-[0-9]+"}
        < 0.15 * kubelet_volume_stats_capacity_bytes
    for: 15m
    labels: {severity: warning}
    annotations:
      runbook_url: docs/operate/runbooks.md#paxosdiskfilling
      summary: The claim {{ $labels.persistentvolumeclaim }} in {{ $labels.namespace }} is more than 85 % full.
      description: >-
        Raise spec.acceptors.storage.size or spec.learners.storage.size: the claims grow while the nodes run.
  - alert: PaxosDiskHangs
    expr: paxos_acceptor_fsync_under_way_seconds > 5
    for: 1m
    labels: {severity: critical}
    annotations:
      runbook_url: docs/operate/runbooks.md#paxosdiskhangs
      summary: The disk of {{ $labels.pod }} in {{ $labels.namespace }} does not finish a write.
      description: >-
        The acceptor cannot vote until it does. Look at its storage system and at the host's kernel log. If only this host is affected,
        cordon it and delete the pod, so that the volume is attached elsewhere.
  - alert: PaxosClaimLost
    expr: |-
      kube_persistentvolumeclaim_status_phase{phase="Lost", persistentvolumeclaim=~".+-acceptor[0-9]+-g[0-9]+|data-.+-learner-[0-9]+"} > 0
    for: 5m
    labels: {severity: critical}
    annotations:
      runbook_url: docs/operate/runbooks.md#paxosclaimlost
      summary: The claim {{ $labels.persistentvolumeclaim }} in {{ $labels.namespace }} has lost its volume.
      description: >-
        Delete a learner's claim with its pod: the other learners rebuild it. Delete an acceptor's claim only once the operator has
        replaced it and labelled it paxos.dev/retired. Otherwise "kubectl paxos status" says why not: then restore the volume.
  - alert: PaxosArchiveBehind
    expr: max by (namespace, paxos_dev_cluster) (paxos_archive_healthy) == 0
    for: 10m
    labels: {severity: warning}
    annotations:
      runbook_url: docs/operate/runbooks.md#paxosarchivebehind
      summary: The archive of {{ $labels.paxos_dev_cluster }} in {{ $labels.namespace }} lacks the newest writes.
      description: >-
        The store serves, but a restore would lose them. The condition BackupHealthy of the PaxosCluster, and the learners' logs, have
        the cause and what to do.
  - alert: PaxosArchiveGap
    expr: sum by (namespace, paxos_dev_cluster) (increase(paxos_archive_gaps_total[1h])) > 0
    labels: {severity: info}
    annotations:
      runbook_url: docs/operate/runbooks.md#paxosarchivegap
      summary: The archive of {{ $labels.paxos_dev_cluster }} in {{ $labels.namespace }} has a gap, damage or a new timeline.
      description: >-
        Points in time in the gap cannot be restored; "paxosctl backup list" shows which. If the archive was down, give learners larger
        disks, and raise archive-backlog-mebibytes.
  - alert: PaxosArchiveDamaged
    expr: max by (namespace, paxos_dev_cluster) (paxos_archive_damaged) == 1
    labels: {severity: critical}
    annotations:
      runbook_url: docs/operate/runbooks.md#paxosarchivedamaged
      summary: The newest state in the archive of {{ $labels.paxos_dev_cluster }} in {{ $labels.namespace }} needs a damaged object.
      description: >-
        The uploader takes a new base backup, and then this alert resolves. "paxosctl backup verify" names the objects.
  - alert: PaxosArchiveNotVerified
    # The second half is for learners before 0.6.0.
    expr: >-
      max by (namespace, paxos_dev_cluster) (paxos_archive_unverified) == 1
      or time() - max by (namespace, paxos_dev_cluster) (paxos_archive_verified_time_seconds != 0) > 32 * 86400
    labels: {severity: warning}
    annotations:
      runbook_url: docs/operate/runbooks.md#paxosarchivenotverified
      summary: The archive of {{ $labels.paxos_dev_cluster }} in {{ $labels.namespace }} has a failed or overdue verification.
      description: >-
        "kubectl get jobs -n {{ $labels.namespace }}" shows the runs that failed, and their pods' logs have the reason.
  - alert: PaxosBackupMissing
    # For a CronJob of your own that saves snapshots; without one this alert never fires.
    expr: time() - kube_cronjob_status_last_successful_time{cronjob=~".+-paxos-backup"} > 129600
    for: 10m
    labels: {severity: warning}
    annotations:
      runbook_url: docs/operate/runbooks.md#paxosbackupmissing
      summary: The last backup by {{ $labels.cronjob }} in {{ $labels.namespace }} is older than a day and a half.
      description: >-
        "kubectl get jobs -n {{ $labels.namespace }}" shows the runs that failed, and their pods' logs have the reason. Run one by hand with
        "kubectl create job -n {{ $labels.namespace }} backup-now --from=cronjob/{{ $labels.cronjob }}".
  - alert: PaxosPrimaryAwaitsPartner
    expr: max by (namespace, paxos_dev_cluster) (paxos_replica_state{state="AwaitingPartner"}) == 1
    for: 1m
    labels: {severity: critical}
    annotations:
      runbook_url: docs/operate/runbooks.md#paxosprimaryawaitspartner
      summary: The cluster {{ $labels.paxos_dev_cluster }} in {{ $labels.namespace }} refuses writes, as another may be the primary.
      description: >-
        It was down and does not hear its partner, or it was restored beside a primary. "paxosctl replica status" has the next step.
  - alert: PaxosPartnerAway
    expr: max by (namespace, paxos_dev_cluster) (paxos_replica_state{state="PartnerAway"}) == 1
    for: 5m
    labels: {severity: warning}
    annotations:
      runbook_url: docs/operate/runbooks.md#paxospartneraway
      summary: The primary {{ $labels.paxos_dev_cluster }} in {{ $labels.namespace }} does not hear its partner.
      description: >-
        After a stop of all its nodes it would refuse writes. Start the partner, or run "paxosctl replica forget" if that is gone for good.
  - alert: PaxosReplicaRefused
    expr: |-
      max by (namespace, paxos_dev_cluster) (paxos_replica_state{state="SourceRefuses"}) == 1
        unless max by (namespace, paxos_dev_cluster) (paxos_replica_mode{mode="Waiting"}) == 1
    for: 5m
    labels: {severity: warning}
    annotations:
      runbook_url: docs/operate/runbooks.md#paxosreplicarefused
      summary: The source of {{ $labels.paxos_dev_cluster }} in {{ $labels.namespace }} refuses it as a standby.
      description: >-
        The source has another standby, or is no primary. "paxosctl replica status" says which.
  - alert: PaxosPrimarySuperseded
    expr: max by (namespace, paxos_dev_cluster) (paxos_replica_state{state="Superseded"}) == 1
    for: 1m
    labels: {severity: critical}
    annotations:
      runbook_url: docs/operate/runbooks.md#paxosprimarysuperseded
      summary: Another cluster has replaced the primary {{ $labels.paxos_dev_cluster }} in {{ $labels.namespace }}, whose writes fail.
      description: >-
        It keeps its data, of which the last writes may exist nowhere else. "paxosctl replica status" names the other cluster.
  - alert: PaxosClusterWaiting
    expr: max by (namespace, paxos_dev_cluster) (paxos_replica_mode{mode="Waiting"}) == 1
    for: 5m
    labels: {severity: critical}
    annotations:
      runbook_url: docs/operate/runbooks.md#paxosclusterwaiting
      summary: The cluster {{ $labels.paxos_dev_cluster }} in {{ $labels.namespace }} is empty, and serves nobody.
      description: >-
        It may be a primary that has lost its disks. "paxosctl replica status" says what it waits for.
  - alert: PaxosReplicaStopped
    expr: |-
      max by (namespace, paxos_dev_cluster) (paxos_replica_state{state=~"SourceCompacted|SourceRestored|Diverged"}) == 1
        unless max by (namespace, paxos_dev_cluster) (paxos_replica_resynchronizing) == 1
    for: 1m
    labels: {severity: critical}
    annotations:
      runbook_url: docs/operate/runbooks.md#paxosreplicastopped
      summary: The replica {{ $labels.paxos_dev_cluster }} in {{ $labels.namespace }} has stopped, and does not heal by itself.
      description: >-
        It keeps its data, which may exist nowhere else. "paxosctl replica status" has the cause.
  - alert: PaxosReplicaUnhealthy
    # The excepted states have alerts of their own.
    expr: |-
      max by (namespace, paxos_dev_cluster) (paxos_replica_healthy) == 0
        unless max by (namespace, paxos_dev_cluster)
          (paxos_replica_state{state=~"Lagging|SourceCompacted|SourceRestored|SourceRefuses|Diverged"}) == 1
        unless max by (namespace, paxos_dev_cluster) (paxos_replica_state{state=~"Superseded|AwaitingPartner|PartnerAway"}) == 1
        unless max by (namespace, paxos_dev_cluster) (paxos_replica_mode{mode=~"Waiting|Switching"}) == 1
    for: 5m
    labels: {severity: warning}
    annotations:
      runbook_url: docs/operate/runbooks.md#paxosreplicaunhealthy
      summary: The cluster {{ $labels.paxos_dev_cluster }} in {{ $labels.namespace }} does not replicate its source.
      description: >-
        "paxosctl replica status" has the cause. Correct it before the source compacts the changes that the replica lacks.
  - alert: PaxosReplicaLagging
    # By the lag and not by the state, which may alternate between Lagging and SourceUnreachable.
    expr: |-
      min by (namespace, paxos_dev_cluster) (paxos_replica_lag_seconds and paxos_replica_read_only == 1) > 10
        unless (
          max by (namespace, paxos_dev_cluster)
            (paxos_replica_state{state=~"Copying|AwaitingPromotion|Superseded|SourceCompacted|SourceRestored|SourceRefuses|Diverged"}) == 1
          unless max by (namespace, paxos_dev_cluster) (paxos_replica_resynchronizing) == 1
        )
    for: 10m
    labels: {severity: warning}
    annotations:
      runbook_url: docs/operate/runbooks.md#paxosreplicalagging
      summary: The replica {{ $labels.paxos_dev_cluster }} in {{ $labels.namespace }} is {{ $value | humanizeDuration }} behind.
      description: >-
        A forced promotion would lose the writes of that time. "paxosctl replica status" shows whether it is catching up.
  - alert: PaxosReplicaNotCompared
    # The time is 0 until the first comparison has ended, so most of the wait is in "for". A large store takes longer, but advances.
    expr: |-
      time() - max by (namespace, paxos_dev_cluster) (paxos_replica_compared_time_seconds) > 3600
        and max by (namespace, paxos_dev_cluster) (paxos_replica_read_only) == 1
        unless max by (namespace, paxos_dev_cluster)
          (changes(paxos_replica_comparing_keys[1h]) > 0 and resets(paxos_replica_comparing_keys[5h]) == 0)
    for: 5h
    labels: {severity: warning}
    annotations:
      runbook_url: docs/operate/runbooks.md#paxosreplicanotcompared
      summary: The replica {{ $labels.paxos_dev_cluster }} in {{ $labels.namespace }} has not been compared with its source for hours.
      description: >-
        A difference could go unnoticed. "paxosctl replica status" shows the progress of the comparison.
  - alert: PaxosReplicaFenced
    # By the mode too, because the state is SourceUnreachable while the other cluster is silent.
    expr: |-
      max by (namespace, paxos_dev_cluster) (paxos_replica_state{state=~"Fencing|Fenced|Unfencing|AwaitingPromotion"}) == 1
        or (
          max by (namespace, paxos_dev_cluster) (paxos_replica_mode{mode="Switching"}) == 1
          and max by (namespace, paxos_dev_cluster) (paxos_replica_healthy) == 0
        )
    for: 5m
    labels: {severity: critical}
    annotations:
      runbook_url: docs/operate/runbooks.md#paxosreplicafenced
      summary: A switchover of {{ $labels.paxos_dev_cluster }} in {{ $labels.namespace }} is unfinished, and writes fail.
      description: >-
        At the replica, finish it with "paxosctl replica promote", or cancel it with "paxosctl replica fence --undo".
- name: paxos-operator
  rules:
  - alert: PaxosOperatorWithoutLeader
    # Only where an operator has been, the chart has installed these rules, or nodes are in a PaxosCluster.
    expr: |-
      absent(paxos_operator_leader == 1)
        and on () (
          count(present_over_time(paxos_operator_leader[1d])) or paxos_operator_installed or count(paxos_node_info{paxos_dev_cluster!=""})
        )
    for: 5m
    labels: {severity: warning}
    annotations:
      runbook_url: docs/operate/runbooks.md#paxosoperatorwithoutleader
      summary: No paxos-operator manages the PaxosClusters, or Prometheus does not scrape it.
      description: >-
        The stores keep serving, but nothing is repaired or updated. "kubectl get deployments -A -l
        app.kubernetes.io/name=paxos-operator" says where it should run.
  - alert: PaxosOperatorFailing
    expr: max by (resource) (paxos_operator_failing) > 0
    for: 15m
    labels: {severity: warning}
    annotations:
      runbook_url: docs/operate/runbooks.md#paxosoperatorfailing
      summary: The operator has failed to reconcile a PaxosCluster for a quarter of an hour.
      description: >-
        "kubectl get pxc -A -o wide" shows which one, and "kubectl paxos status" what to do; the operator's log has each attempt.
