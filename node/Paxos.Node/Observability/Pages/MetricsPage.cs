using Paxos.Api.Status;
using Paxos.Api.Text;
using Paxos.Consensus.Reports;
using Paxos.Node.Telemetry;
using Paxos.Node.Telemetry.Events;
using Paxos.Node.Telemetry.Logging;
using Paxos.Primitives.Modes;
using Paxos.Serving.Health;
using Paxos.Store;
using Paxos.Store.Capacity;

namespace Paxos.Node.Observability.Pages;

/// <summary>
/// Composes <c>/metrics</c> from the node's status, the counts of log lines and events, and the runtime's own figures. In Raft's terms, a
/// slot is a log index, a ballot a term, and chosen means committed. A proposer can lead, an acceptor stores log entries (votes) in its
/// journal (WAL), a learner applies them to the store, and a client node serves the API. Trimming is log compaction.
/// </summary>
internal static class MetricsPage
{
    private static readonly string[] ProposerStates = ["Standby", "Preparing", "Leading"];

    /// <param name="hidesPrefixes">Whether the per-prefix quota series are omitted, because the caller may not see key prefixes.</param>
    public static string Write(
        NodeStatus status, LogRing logs, EventCounters events, bool hidesPrefixes = false, TimeSpan longestStep = default)
    {
        var text = new PrometheusText();
        WriteNode(text, status);
        text.Gauge("paxos_loop_longest_step_seconds", "Longest step of the event loop in this and the previous minute.")
            .Sample(longestStep.TotalSeconds);
        WriteMembers(text, status);
        WriteProposer(text, status.Proposer);
        WriteAcceptor(text, status.Acceptor);
        WriteLearner(text, status.Learner);
        WriteQuotas(text, status, hidesPrefixes);
        WriteArchive(text, status.Archive);
        WriteReplica(text, status.Replica, status.KnownMode);
        WriteClient(text, status.Client);
        WriteTls(text, status.Tls);
        WriteTelemetry(text, logs, events);
        WriteMemory(text, status);
        WriteProcess(text, status);
        return text.ToString();
    }

    private static void WriteNode(PrometheusText text, NodeStatus status)
    {
        text.Gauge("paxos_node_info", "Always 1; the labels say which node this is.").Sample(
            1,
            ("name", status.Name),
            ("roles", string.Join(',', status.Roles)),
            ("version", status.Version),
            ("cluster_id", status.ClusterId));
        text.Gauge("paxos_cluster_version", "1 for the oldest program that may take part in the cluster, once the node knows it.");
        if (status.ClusterVersion is { } version)
        {
            text.Sample(1, ("cluster_version", version));
        }

        text.Gauge("paxos_ready", "1 when the node is ready.", Flag(status.Ready));
        text.Gauge("paxos_condition", "1 for the condition that the node is in, 0 for all others.")
            .StateSet("condition", Enum.GetValues<NodeCondition>(), status.Assessment.Condition);
        text.Gauge("paxos_service_state", "1 for the cluster's service state as this node evaluates it, 0 for the others.")
            .StateSet("state", Enum.GetValues<ClusterHealthState>(), status.Assessment.Cluster.State);
        text.Gauge("paxos_service_may_fail", "How many node failures the cluster tolerates.", status.Service.MayFail);
        text.Gauge("paxos_serves", "1 while linearizable reads, or writes, work through this client node; on other nodes, through some.");
        text.Sample(Flag(status.Assessment.ServesReads), ("calls", "reads"));
        text.Sample(Flag(status.Assessment.ServesWrites), ("calls", "writes"));
        text.Gauge("paxos_write_limit", "1 for the limit that refuses writes, with the node that has it; None while they are accepted.");
        foreach (var limit in Enum.GetValues<LimitKind>())
        {
            var isReached = limit == status.Writes.Limit;
            text.Sample(Flag(isReached), ("limit", limit.ToString()), ("member", isReached ? status.Writes.Node : ""));
        }

        text.Gauge("paxos_alarm", "1 for an alarm of the store, until it is disarmed.");
        foreach (var alarm in Enum.GetValues<AlarmKind>().Select(NodeStatus.NameOf))
        {
            text.Sample(Flag(status.Alarms.Contains(alarm)), ("alarm", alarm));
        }

        text.Gauge("paxos_leader", "1 while this node leads.", Flag(status.Leader == status.Name));
        text.Gauge("paxos_leader_known", "1 while this node knows a leader.", Flag(status.Leader is not null));
        text.Gauge(
            "paxos_clock_offset_seconds",
            "How far this node's clock is ahead of the median of all nodes; 0 if within half a second.",
            Seconds(status.ClockOffsetMilliseconds));
        text.Gauge("paxos_epoch", "The version of the set of acceptors.", status.Epoch);
        text.Gauge("paxos_acceptors", "The number of acceptors in the configuration.", status.Acceptors.Count);
        text.Gauge(
            "paxos_acceptors_changing",
            "1 on the leader while a change of the acceptors is not complete.",
            Flag(status.Proposer?.ChangesAcceptors == true));
        text.Gauge("paxos_ballot_round",
            "The round (like Raft's term) of the highest ballot that this node knows.", NodeStatus.RoundOf(status.Ballot));
        text.Gauge("paxos_chosen_slot", "The commit index: all slots up to it are chosen.", status.ChosenSlot);
        text.Gauge("paxos_applied_slot", "The last slot known to be applied.", status.AppliedSlot);
    }

    private static void WriteMembers(PrometheusText text, NodeStatus status)
    {
        text.Gauge("paxos_members", "Members that gossip knows, by state.");
        var states = status.Members.GroupBy(member => member.State).OrderBy(group => group.Key, StringComparer.Ordinal);
        foreach (var group in states)
        {
            text.Sample(group.Count(), ("state", group.Key));
        }
    }

    private static void WriteProposer(PrometheusText text, ProposerStatus? proposer)
    {
        if (proposer is null)
        {
            return;
        }

        text.Gauge("paxos_proposer_state", "1 for the state that the proposer is in, 0 for the others.")
            .StateSet("state", ProposerStates, proposer.State);
        text.Gauge("paxos_proposer_in_flight_slots", "Slots proposed and not yet known to be chosen.", proposer.InFlightSlots);
        text.Gauge("paxos_proposer_queued_commands", "Commands queued at the leader, not yet proposed.", proposer.QueuedCommands);
        text.Gauge("paxos_proposer_next_slot", "The slot of the next batch; 0 unless this node leads.", proposer.NextSlot);
        text.Gauge("paxos_proposer_last_election_seconds", "Duration of this node's last election.", Seconds(proposer.LastElectionMs));
        text.Gauge("paxos_proposer_trim_slot",
            "The slot up to which acceptors may delete their log; 0 unless this node leads.", proposer.TrimTo);
        text.Gauge(
            "paxos_proposer_trim_blocked",
            "1 while this leader cannot trim the log until learners take snapshots; the acceptors' disks fill meanwhile.",
            Flag(proposer.TrimBlockedBy.Length > 0));
    }

    private static void WriteAcceptor(PrometheusText text, AcceptorStatus? acceptor)
    {
        if (acceptor is null)
        {
            return;
        }

        var round = NodeStatus.RoundOf(acceptor.PromisedBallot);
        text.Gauge("paxos_acceptor_promised_ballot_round",
            "The round (like Raft's term) of the ballot below which this acceptor rejects proposals.", round);
        text.Gauge("paxos_acceptor_votes", "Slots that this acceptor holds a vote for.", acceptor.Votes);
        text.Gauge("paxos_acceptor_chosen_slot", "The last slot that this acceptor knows to be chosen.", acceptor.ChosenTo);
        text.Gauge("paxos_acceptor_trimmed_slot", "The slot up to which this acceptor has deleted its log.", acceptor.TrimmedTo);
        text.Gauge("paxos_acceptor_active", "1 when this acceptor's disk is in the configuration.", Flag(acceptor.DiskState == "Active"));
        text.Gauge("paxos_acceptor_no_space", "1 while a full disk stops this acceptor voting.", Flag(acceptor.SpaceState != "Ok"));
        text.Gauge("paxos_acceptor_faulty_slots", "Damaged slots not yet repaired.", acceptor.FaultySlots);
        text.Gauge("paxos_acceptor_journal_bytes", "Bytes of the journal on disk.", acceptor.JournalBytes);
        if (acceptor.DiskFullInSeconds is { } seconds)
        {
            text.Gauge("paxos_acceptor_disk_full_in_seconds", "Estimated time until the disk is full, while trimming is blocked.", seconds);
        }

        text.Counter("paxos_acceptor_journal_groups_total", "Group commits, one fsync each.", acceptor.JournalGroups);
        text.Gauge("paxos_acceptor_fsync_last_seconds", "How long the newest fsync took.", Seconds(acceptor.FsyncLastMs));
        text.Gauge(
            "paxos_acceptor_fsync_under_way_seconds",
            "How long an fsync has been in flight; 0 when none is.",
            Seconds(acceptor.FsyncUnderWayMs));
        text.Gauge("paxos_acceptor_fsync_max_seconds", "How long the slowest fsync took.", Seconds(acceptor.FsyncMaxMs));
    }

    private static void WriteArchive(PrometheusText text, ArchiveStatus? archive)
    {
        if (archive is null)
        {
            return;
        }

        text.Gauge("paxos_archive_healthy",
            "1 while the recovery point (RPO) is within twice the archive interval.", Flag(archive.Healthy));
        text.Gauge("paxos_archive_uploads", "1 on the learner that uploads to the archive.", Flag(archive.Uploads));
        text.Gauge("paxos_archive_slot", "The slot up to which the archive has every write.", archive.ArchivedSlot);
        text.Gauge("paxos_archive_lag_seconds", "The age of the oldest unarchived write.", Seconds(archive.LagMilliseconds));
        text.Gauge("paxos_archive_backup_time_seconds", "Unix time of the latest backup; 0 if there is none.", UnixTime(archive.BackupAt));
        text.Gauge("paxos_archive_verified_time_seconds",
            "Unix time at which the backup archive was last verified; 0 if never.", UnixTime(archive.VerifiedAt));
        text.Gauge("paxos_archive_damaged",
            "1 while an object needed to restore the latest state is damaged or missing.", Flag(archive.Damaged));
        text.Gauge("paxos_archive_unverified", "1 if a verification is overdue or did not complete.", Flag(archive.IsVerificationMissing));
        text.Counter("paxos_archive_uploaded_bytes_total", "Bytes that this learner has uploaded.", archive.UploadedBytes);
        text.Counter("paxos_archive_gaps_total", "Archive incidents on this learner: log gaps, damage, new timelines.", archive.Gaps);
    }

    private static void WriteMode(PrometheusText text, ClusterMode? mode)
    {
        if (mode is { } known)
        {
            text.Gauge("paxos_replica_mode", "1 for the cluster's mode, 0 for all others.")
                .StateSet("mode", Enum.GetValues<ClusterMode>(), known);
        }
    }

    private static void WriteReplica(PrometheusText text, ReplicaStatus? replica, ClusterMode? mode)
    {
        if (replica is null)
        {
            // A cluster without a source may wait too, beside its archive or a former learner, and needs the same alert.
            WriteMode(text, mode == ClusterMode.Waiting ? mode : null);
            return;
        }

        text.Gauge("paxos_replica_read_only", "1 while the cluster is a replica of another.", Flag(replica.ReadOnly));
        text.Gauge("paxos_replica_healthy", "1 unless the replication lags, fails or has stopped.", Flag(replica.Healthy));
        text.Gauge("paxos_replica_state", "1 for the state of the replication, 0 for all others.")
            .StateSet("state", Enum.GetNames<ReplicaCondition>(), replica.State);
        WriteMode(text, mode);
        text.Gauge("paxos_replica_comparing_keys", "The keys that the running comparison has covered.", replica.ComparingKeys);
        text.Gauge("paxos_replica_resynchronizing",
            "1 while the replica heals from a compaction by itself.", Flag(replica.Resynchronizing));
        text.Gauge("paxos_replica_lag_seconds",
            "For how long the replica has not been known to have all of the source's changes.", Seconds(replica.LagMilliseconds));
        text.Gauge("paxos_replica_source_revision", "The highest revision that was seen at the source.", replica.SourceRevision);
        text.Gauge("paxos_replica_compared_time_seconds",
            "Unix time at which the last complete comparison with the source ended; 0 if none has.", UnixTime(replica.ComparedAt));
    }

    private static long UnixTime(DateTimeOffset? date) => date?.ToUnixTimeSeconds() ?? 0;

    private static void WriteLearner(PrometheusText text, LearnerStatus? learner)
    {
        if (learner is null)
        {
            return;
        }

        text.Gauge("paxos_learner_applied_slot", "The last slot that this learner applied.", learner.AppliedTo);
        text.Gauge("paxos_learner_chosen_slot", "The last slot that this learner knows to be chosen.", learner.ChosenTo);
        text.Gauge("paxos_learner_revision", "The store's revision.", learner.Revision);
        text.Gauge("paxos_learner_compact_revision", "The revision of the last compaction.", learner.CompactRevision);
        text.Gauge("paxos_learner_keys", "Keys at the newest revision.", learner.Keys);
        text.Gauge("paxos_learner_sessions", "Client sessions in the replicated state.", learner.Sessions);
        text.Gauge(
            "paxos_learner_lease_overdue_seconds",
            "How long ago a lease should have expired but did not, because the replicated clock has stalled; otherwise 0.",
            learner.LeaseOverdueMilliseconds / 1_000.0);
        text.Gauge("paxos_learner_store_bytes", "Bytes of keys and values, old revisions included.", learner.StoreBytes);
        text.Gauge("paxos_learner_snapshot_slot", "The last slot in the latest durable snapshot.", learner.SnapshotSlot);
        text.Gauge("paxos_learner_snapshot_bytes", "Bytes of the latest durable snapshot.", learner.SnapshotBytes);
        text.Gauge(
            "paxos_learner_snapshot_failed",
            "1 while there is no disk space for a new snapshot.",
            Flag(learner.SnapshotState == "Failed"));
        WriteValues(text, learner.Values ?? new(0, 0, 0, 0, 0, 0, new(0, 0, 0, 0, 0, false, string.Empty)));
    }

    private static void WriteValues(PrometheusText text, ValuesStatus values)
    {
        text.Gauge("paxos_learner_value_bytes", "Bytes of large values, which are stored in files apart from their keys.", values.Bytes);
        text.Gauge("paxos_learner_value_cached_bytes", "Bytes of large values that are cached in memory.", values.CachedBytes);
        text.Gauge("paxos_learner_value_file_bytes", "Bytes of the learner's value files, including garbage.", values.Files.FileBytes);
        text.Gauge("paxos_learner_values_missing", "Values that are damaged, or have not come from another learner yet.", values.Missing);
        text.Gauge(
            "paxos_learner_values_lost",
            "Large values that this learner lacks and no running learner can supply.",
            values.Files.AreMissingLost ? values.Missing : 0);
        text.Counter(
            "paxos_learner_value_reads_total", "Disk reads of uncached large values, except for streamed responses.", values.Files.Reads);
        text.Counter("paxos_learner_value_packed_bytes_total",
            "Bytes of large values that were rewritten to reclaim space in value files.", values.Files.PackedBytes);
        text.Counter("paxos_learner_values_damaged_total", "Values that were found damaged.", values.Files.Damaged);
    }

    private static void WriteQuotas(PrometheusText text, NodeStatus status, bool hidesPrefixes)
    {
        if (status.Learner?.Quotas is not { } quotas)
        {
            return;
        }

        text.Gauge("paxos_quota_fullest_ratio", "How much of its quota the fullest prefix uses; 0 without quotas.", quotas.Fullest);
        WritePerPrefix("paxos_quota_limit_bytes", "The quota of a prefix.", usage => usage.Quota.BytesMax);
        WritePerPrefix("paxos_quota_used_bytes", "Bytes of the current keys under a prefix with a quota.", usage => usage.Bytes);

        void WritePerPrefix(string name, string help, Func<QuotaUse, long> read)
        {
            text.Gauge(name, help);
            foreach (var usage in hidesPrefixes ? [] : status.QuotaUses)
            {
                text.Sample(read(usage), ("prefix", KeyText.Escape(usage.Quota.Prefix.Span)));
            }
        }
    }

    private static void WriteClient(PrometheusText text, ClientStatus? client)
    {
        if (client is null)
        {
            return;
        }

        text.Gauge("paxos_client_sessions", "Sessions that the client node holds.", client.Sessions);
        text.Gauge("paxos_client_pending", "Requests that wait for their response.", client.Pending);
        text.Counter("paxos_client_requests_total", "Requests accepted.", client.RequestsTotal);
        text.Counter("paxos_client_failures_total", "Requests that ended in an error.", client.FailuresTotal);
    }

    private static void WriteTls(PrometheusText text, TlsStatus? tls)
    {
        if (tls is null)
        {
            return;
        }

        void WritePairs(string name, string help, Func<CertificateStatus, double> read)
        {
            text.Gauge(name, help);
            foreach (var certificate in tls.Certificates)
            {
                text.Sample(read(certificate), ("pair", certificate.Pair));
            }
        }

        WritePairs("paxos_certificate_start_timestamp_seconds",
            "When the certificate became valid.", pair => pair.NotBefore.ToUnixTimeSeconds());
        WritePairs("paxos_certificate_end_timestamp_seconds", "When the certificate expires.", pair => pair.NotAfter.ToUnixTimeSeconds());
        WritePairs("paxos_certificate_refused", "1 while a changed file fails to load.", pair => Flag(pair.Refused is not null));
        text.Gauge("paxos_connections", "Open connections, including outgoing ones to other nodes.");
        foreach (var (port, plain) in tls.PlainConnections)
        {
            text.Sample(plain, ("port", port), ("tls", "no")).Sample(tls.TlsConnections[port], ("port", port), ("tls", "yes"));
        }

        text.Counter("paxos_tls_refused_total", "Connections that were refused, or closed because of their certificate.");
        foreach (var refused in tls.RefusedConnections)
        {
            text.Sample(refused.Count, ("port", refused.Port), ("reason", refused.Reason));
        }
    }

    private static void WriteTelemetry(PrometheusText text, LogRing logs, EventCounters events)
    {
        text.Counter("paxos_events_total", "Protocol events, by type.");
        foreach (var count in events.Read())
        {
            text.Sample(count.Count, ("event", count.Name), ("level", count.Level.ToString()));
        }

        text.Counter("paxos_log_lines_total", "Lines logged, by level.");
        foreach (var (level, count) in logs.Counts())
        {
            text.Sample(count, ("level", level.ToString()));
        }

        text.Gauge("paxos_log_streams", "Live readers of the log.", logs.SubscriptionCount);
    }

    private static void WriteMemory(PrometheusText text, NodeStatus status)
    {
        if (status.Memory is not { } memory)
        {
            return;
        }

        text.Gauge("paxos_memory_limit_bytes", "Memory that the process may take; the label says what sets it.")
            .Sample(memory.LimitBytes, ("source", memory.Source.ToString()));
        text.Gauge("paxos_memory_heap_limit_bytes", "The part of the memory limit for the managed heap.", memory.HeapLimitBytes);
        text.Gauge("paxos_memory_heap_bytes", "Heap size after the last full garbage collection.", memory.HeapBytes);
        if (memory.Callers is { } callers)
        {
            text.Gauge("paxos_memory_caller_bytes", "Memory charged to client connections, streams and watches.", callers.Bytes);
            text.Gauge("paxos_memory_caller_limit_bytes", "Current memory limit for connections, streams and watches.", callers.LimitBytes);
            text.Counter("paxos_memory_caller_refusals_total",
                "Connections, streams and watches refused by the memory limit.", callers.Refusals);
        }

        if (status.Learner is not null)
        {
            text.Gauge("paxos_learner_store_room_bytes", "The largest store that fits in memory.", memory.StoreRoomBytes);
        }

        if (status.Client is not null)
        {
            var limit = status.EffectiveQuota;
            text.Gauge(
                "paxos_store_limit_bytes", "The size beyond which writes are refused, or 0 for no limit; the label names its source.")
                .Sample(limit.Bytes, ("source", limit.Source));
        }
    }

    private static void WriteProcess(PrometheusText text, NodeStatus status)
    {
        text.Counter("process_cpu_seconds_total", "CPU time, user and system.", Environment.CpuUsage.TotalTime.TotalSeconds);
        text.Gauge("process_resident_memory_bytes", "Memory that the process occupies.", status.ResidentBytes);
        text.Gauge("process_start_time_seconds", "Unix time at which the process started.").Sample(
            Seconds(status.StartedAt.ToUnixTimeMilliseconds()));
        text.Gauge("dotnet_gc_heap_bytes", "Bytes that the garbage collector's heap holds.", GC.GetTotalMemory(false));
        text.Counter("dotnet_gc_allocated_bytes_total", "Bytes allocated on the managed heap.", GC.GetTotalAllocatedBytes());
        text.Counter(
            "dotnet_gc_pause_seconds_total",
            "Total time for which the garbage collector paused the process.",
            GC.GetTotalPauseDuration().TotalSeconds);
        text.Gauge("dotnet_threadpool_threads", "Threads of the runtime's pool.", ThreadPool.ThreadCount);
    }

    private static double Flag(bool value) => value ? 1 : 0;

    private static double Seconds(double milliseconds) => milliseconds / 1_000;
}
