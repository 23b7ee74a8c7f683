using System.Globalization;
using Grpc.Core;
using Grpc.Net.Client;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Tests.ClientApi.Etcd;
using Paxos.Processes;

namespace Paxos.Node.Tests.Processes;

/// <summary>What etcd's dashboards and alerts ask for is counted by the role that does the work.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class EtcdMetricsTests(TenNodes ten)
{
    private static readonly (string Node, string Series)[] Growing =
    [
        ("acceptor1", "etcd_disk_wal_fsync_duration_seconds_bucket{le=\"8.192\"}"),
        ("acceptor1", "etcd_network_peer_received_bytes_total{From="),
        ("acceptor1", "etcd_network_peer_round_trip_time_seconds_count{To="),
        ("learner1", "etcd_disk_backend_commit_duration_seconds_sum"),
        ("learner1", "etcd_mvcc_put_total"),
        ("learner1", "etcd_debugging_mvcc_keys_total"),
        ("learner1", "etcd_server_proposals_committed_total"),
        ("learner1", "etcd_server_proposals_applied_total"),
        ("client1", "etcd_network_peer_sent_bytes_total{To="),
        ("client1", "etcd_network_client_grpc_received_bytes_total"),
        ("client1", "etcd_network_client_grpc_sent_bytes_total"),
        ("client1", "grpc_server_started_total{grpc_method=\"Watch\",grpc_service=\"etcdserverpb.Watch\",grpc_type=\"bidi_stream\"}"),
        ("client1", "grpc_server_handled_total{grpc_code=\"Canceled\",grpc_method=\"Watch\","),
        ("client1", "grpc_server_handled_total{grpc_code=\"OK\",grpc_method=\"Put\",grpc_service=\"etcdserverpb.KV\",grpc_type=\"unary\"}"),
        ("client1", "grpc_server_handled_total{grpc_code=\"InvalidArgument\",grpc_method=\"Put\","),
        ("client1", "grpc_server_handling_seconds_bucket{grpc_method=\"Put\","),
    ];

    [Fact]
    public async Task Calls_show_in_the_metrics_of_every_role_on_their_way()
    {
        var cluster = await ten.HealAsync();
        var before = await Task.WhenAll(Growing.Select(each => SumAsync(cluster[each.Node], each.Series)));
        using var channel = GrpcChannel.ForAddress($"http://{cluster.Clients[0].Endpoint}");
        var keys = new KV.KVClient(channel);

        await Assert.ThrowsAsync<RpcException>(async () => await keys.PutAsync(new PutRequest()));
        await using (var watch = new WatchCaller(new Watch.WatchClient(channel), []))
        {
            await watch.CreateAsync("metrics");
        }

        // A put needs only a quorum, so a single one may pass an acceptor by.
        await Task.WhenAll(Growing.Zip(before, (each, old) => cluster.UntilAsync($"{each} grows", async () =>
        {
            await keys.PutAsync(new PutRequest { Key = EtcdPort.Bytes($"metrics/{Guid.NewGuid()}") });
            return await SumAsync(cluster[each.Node], each.Series) > old;
        })));
        await Task.WhenAll(cluster.Nodes.Select(node => cluster.UntilAsync($"{node.Name} has seen a leader", async () =>
            await SumAsync(node, "etcd_server_has_leader") == 1 && await SumAsync(node, "etcd_server_leader_changes_seen_total") > 0)));
    }

    private static async Task<double> SumAsync(ClusterNode node, string series)
    {
        using var http = new HttpClient();
        var page = await http.GetStringAsync($"http://{node.Host}:{node.ClientPort ?? node.WebPort}/metrics");
        return page.Split('\n').Where(line => line.StartsWith(series, StringComparison.Ordinal))
            .Sum(line => double.Parse(line.Split(' ')[^1], CultureInfo.InvariantCulture));
    }
}
