using System.Collections.Concurrent;
using Grpc.Core;
using Grpc.Net.Client;
using Paxos.Linearizability;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Tests.ClientApi.Etcd;
using Paxos.Processes;
using Paxos.Processes.Load;
using RenewLeaseOperation = Paxos.Store.RenewLeaseOperation;

namespace Paxos.Node.Tests.Processes;

/// <summary>A node that is asked to stop, as in every roll-out.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class StoppedNodeTests(TenNodes ten)
{
    private const int Connections = 32;
    private const int Stops = 3;

    // Long enough that at every moment some connections have no call in flight: those are closed the soonest.
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(5);

    // etcd's clients go to another node when they cannot connect, but hand a refused write to the application.
    [Fact]
    public async Task A_node_that_restarts_refuses_no_call_of_etcds_clients()
    {
        var cluster = await ten.HealAsync();
        var errors = new ConcurrentQueue<string>();
        var answered = 0;
        using var end = new CancellationTokenSource(ProcessCluster.Timeout);
        var writers = Task.WhenAll(Enumerable.Range(0, 8).Select(async _ =>
        {
            var options = new GrpcChannelOptions { InitialReconnectBackoff = Pause, MaxReconnectBackoff = Pause };
            using var channel = GrpcChannel.ForAddress($"http://{cluster.Clients[0].Endpoint}", options);
            while (!end.IsCancellationRequested)
            {
                try
                {
                    await new KV.KVClient(channel).PutAsync(new PutRequest { Key = EtcdPort.Bytes($"restart/{Guid.NewGuid()}") });
                    Interlocked.Increment(ref answered);
                }
                catch (RpcException failure)
                {
                    errors.Enqueue(failure.Status.Detail);
                    await Task.Delay(Pause);
                }
            }
        }));

        await cluster.UntilAsync("writes are answered", () => Task.FromResult(answered > 100));
        await cluster["client1"].StopAsync();
        answered = 0;
        cluster["client1"].Start();
        await cluster.UntilAsync("writes are answered again", () => Task.FromResult(answered > 100));
        await end.CancelAsync();
        await writers;

        Assert.DoesNotContain(errors, error => error.StartsWith("etcdserver", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Every_write_to_a_client_node_that_stops_is_served_or_certainly_not_made()
    {
        var cluster = await ten.HealAsync();
        var node = cluster["client1"];
        var connections = Enumerable.Range(0, Connections).Select(_ => cluster.Clients[0].Another(StoreClient.LongTimeout)).ToArray();
        await using var load = ClientLoad.Start("stopped", connections, writers: Connections, readers: 0, Pause);
        for (var stop = 0; stop < Stops; stop++)
        {
            await load.UntilAcknowledgedAsync(10 * Connections, load.Now);
            node.Terminate();
            Assert.Equal(0, await node.UntilEndedAsync());
            node.Start();
            await cluster.UntilReadyAsync(node);
        }

        // Renewals are on streams, which a node ends when it stops.
        Assert.DoesNotContain(load.Recorder.Calls, call => call is { Outcome: Outcome.Unknown, Operation: not RenewLeaseOperation });
        await ten.CheckAsync(load);
        Array.ForEach(connections, connection => connection.Dispose());
    }
}
