using Grpc.Core;
using Paxos.Api.Status;
using Paxos.Api.Text;
using Paxos.Node.Telemetry;
using Paxos.Node.Telemetry.Metering;

namespace Paxos.Node.Observability.Pages;

/// <summary>
/// Writes the etcd-compatible metrics of this process's roles, so that etcd's dashboards and alerts work. The work of an etcd member is
/// divided among roles: the acceptor writes the journal (the WAL), the learner holds the store, and the client role serves the API. A
/// learner here is not etcd's non-voting member.
/// </summary>
internal static class EtcdMetrics
{
    // These series are exported even at 0, because rate() misses the first failure of a series that only appears with it.
    private static readonly StatusCode[] AlwaysListed =
    [
        StatusCode.OK, StatusCode.Unknown, StatusCode.DeadlineExceeded, StatusCode.ResourceExhausted, StatusCode.FailedPrecondition,
        StatusCode.Internal, StatusCode.Unavailable, StatusCode.DataLoss,
    ];

    public static string Write(NodeStatus status, NodeMeters meters)
    {
        var text = new PrometheusText();
        WriteServer(text, status, meters);
        WritePeers(text, status, meters.Peers);
        if (status.Acceptor is not null)
        {
            text.Histogram("etcd_disk_wal_fsync_duration_seconds", "Journal write and fsync latency.")
                .Samples(meters.AcceptorWrites.Read());
        }

        if (status.Learner is { } learner)
        {
            WriteStore(text, learner, learner.Operations);
            text.Histogram("etcd_disk_backend_commit_duration_seconds", "Latency of a write to the learner's log, without fsync.")
                .Samples(meters.LearnerWrites.Read());
        }

        if (status.Client is { } client)
        {
            WriteClient(text, client, meters);
            WriteCalls(text, meters.Calls);
        }

        return text.ToString();
    }

    private static void WriteServer(PrometheusText text, NodeStatus status, NodeMeters meters)
    {
        text.Gauge("etcd_server_version", "The etcd API version that is served.").Sample(1, ("server_version", EtcdVersion.Server));
        text.Gauge("etcd_cluster_version", "The major and minor etcd API version.").Sample(1, ("cluster_version", EtcdVersion.Minor));
        text.Gauge("etcd_server_id", "The member's id.").Sample(1, ("server_id", $"{status.MemberIdOf(status.Name):x}"));
        text.Gauge("etcd_server_has_leader", "1 while this node knows a leader that serves it.", status.Assessment.HasLeader ? 1 : 0);
        text.Gauge("etcd_server_is_leader", "1 while this node leads.", status.Leader == status.Name ? 1 : 0);
        text.Gauge("etcd_server_is_learner", "1 while this member waits for its promotion.", status.AwaitsPromotion ? 1 : 0);
        text.Counter("etcd_server_leader_changes_seen_total", "Leader changes that this node has seen.", meters.LeaderChanges.Value);
        text.Gauge("etcd_server_proposals_committed_total", "Committed log entries, each a batch of writes.", status.ChosenSlot);
        text.Gauge("etcd_server_proposals_applied_total", "Slots known to be applied.", status.AppliedSlot);
        text.Gauge(
            "etcd_server_quota_backend_bytes",
            "The quota of the store, or what the learners' memory or disks hold if that is less.",
            status.EffectiveQuota.Bytes is > 0 and var quota ? quota : double.PositiveInfinity);
    }

    private static void WriteStore(PrometheusText text, LearnerStatus learner, OperationTotals operations)
    {
        text.Gauge("etcd_mvcc_db_total_size_in_bytes", "Bytes of the store, as the quota counts them.", learner.StoreBytes);
        text.Gauge("etcd_mvcc_db_total_size_in_use_in_bytes", "Store bytes in use; always equal to the total size.", learner.StoreBytes);
        text.Gauge("etcd_debugging_mvcc_keys_total", "Keys at the newest revision.", learner.Keys);
        text.Gauge("etcd_debugging_mvcc_current_revision", "The store's revision.", learner.Revision);
        text.Gauge("etcd_debugging_mvcc_compact_revision", "The revision of the last compaction.", learner.CompactRevision);
        text.Counter("etcd_mvcc_put_total", "Puts that this learner executed.", operations.Puts);
        text.Counter("etcd_mvcc_delete_total", "Deletions that this learner executed.", operations.Deletions);
        text.Counter("etcd_mvcc_range_total", "Ranges that this learner read.", operations.Ranges);
        text.Counter("etcd_mvcc_txn_total", "Transactions that this learner executed.", operations.Transactions);
    }

    private static void WriteClient(PrometheusText text, ClientStatus client, NodeMeters meters)
    {
        text.Gauge("etcd_server_proposals_pending", "Writes pending at this node.", client.PendingWrites);
        text.Counter("etcd_server_proposals_failed_total", "Writes that got no response from the store.", client.FailedWritesTotal);
        text.Counter("etcd_server_health_success", "Successful /health checks.", meters.HealthSuccesses.Value);
        text.Counter("etcd_server_health_failures", "Failed /health checks.", meters.HealthFailures.Value);
        text.Counter("etcd_network_client_grpc_received_bytes_total", "Bytes of HTTP/2 from clients.", meters.ClientReceivedBytes.Value);
        text.Counter("etcd_network_client_grpc_sent_bytes_total", "Bytes of HTTP/2 to clients.", meters.ClientSentBytes.Value);
    }

    private static void WritePeers(PrometheusText text, NodeStatus status, IReadOnlyList<KeyValuePair<string, PeerMeter>> all)
    {
        // Gossip keeps probing a process that was removed. Those failures must not raise the alert about members that are down.
        var gone = status.Members.Where(member => member.State == "Left").Select(member => member.Name);
        var present = status.Members.Select(member => member.Name).Except(gone).Concat(status.Acceptors.Select(it => it.Name)).ToHashSet();
        var peers = all.Where(peer => present.Contains(peer.Key)).Select(peer => (Id: $"{status.MemberIdOf(peer.Key):x}", peer.Value))
            .ToList();
        text.Counter("etcd_network_peer_sent_bytes_total", "Bytes of messages to another node.");
        peers.ForEach(peer => text.Sample(peer.Value.SentBytes.Value, ("To", peer.Id)));
        text.Counter("etcd_network_peer_received_bytes_total", "Bytes of messages from another node.");
        peers.ForEach(peer => text.Sample(peer.Value.ReceivedBytes.Value, ("From", peer.Id)));
        text.Counter("etcd_network_peer_sent_failures_total", "Streams to another node that ended or could not be opened.");
        peers.ForEach(peer => text.Sample(peer.Value.Failures.Value, ("To", peer.Id)));
        text.Histogram("etcd_network_peer_round_trip_time_seconds", "Round trips of gossip's probes.");
        peers.ForEach(peer => text.Samples(peer.Value.RoundTrips.Read(), ("To", peer.Id)));
    }

    private static void WriteCalls(PrometheusText text, IReadOnlyList<CallMeter> calls)
    {
        text.Counter("grpc_server_started_total", "Calls of etcd's API that have started.");
        foreach (var call in calls)
        {
            text.Sample(call.Started.Value, LabelsOf(call.Method));
        }

        text.Counter("grpc_server_handled_total", "Calls of etcd's API that have completed, by status.");
        foreach (var call in calls)
        {
            foreach (var code in Enum.GetValues<StatusCode>().Where(code => AlwaysListed.Contains(code) || call.CountHandled(code) > 0))
            {
                var name = code == StatusCode.Cancelled ? "Canceled" : code.ToString();
                text.Sample(call.CountHandled(code), [("grpc_code", name), .. LabelsOf(call.Method)]);
            }
        }

        text.Histogram("grpc_server_handling_seconds", "Latency of calls of etcd's API.");
        foreach (var call in calls.Where(call => call.Started.Value > 0))
        {
            text.Samples(call.Durations.Read(), LabelsOf(call.Method));
        }

        text.Histogram("etcd_server_request_duration_seconds", "How long requests to the store took.");
        foreach (var call in calls.Where(call => call is { RequestType: not null, Started.Value: > 0 }))
        {
            text.Samples(call.Successes.Read(), ("success", "true"), ("type", call.RequestType!));
            text.Samples(call.Failures.Read(), ("success", "false"), ("type", call.RequestType!));
        }
    }

    private static (string Name, string Value)[] LabelsOf(IMethod method) =>
    [
        ("grpc_method", method.Name),
        ("grpc_service", method.ServiceName),
        ("grpc_type", method.Type switch
        {
            MethodType.Unary => "unary",
            MethodType.ClientStreaming => "client_stream",
            MethodType.ServerStreaming => "server_stream",
            _ => "bidi_stream",
        }),
    ];
}
