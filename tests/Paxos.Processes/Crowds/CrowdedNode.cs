using System.Net;
using Google.Protobuf;
using Grpc.Core;
using Grpc.Net.Client;
using Paxos.Administration.Security;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Processes.Crowds;

/// <summary>One node with all roles, for very many callers.</summary>
internal sealed class CrowdedNode : IAsyncDisposable
{
    /// <summary>Of the values that <see cref="PutAsync"/> writes.</summary>
    public const int ValueBytes = 1_000_000;

    private static readonly ByteString Value = ByteString.CopyFrom([.. Enumerable.Repeat(byte.MaxValue, ValueBytes)]);

    private readonly ProcessCluster cluster;
    private readonly ClientTls? tls;

    public CrowdedNode(string program, bool hasTls, params IReadOnlyList<string> settings)
    {
        NodePlace[] places = [new(ClusterShape.PlaceCombined(1)[0], "127.0.0.1", program)];
        cluster = new ProcessCluster(Directory.CreateTempSubdirectory("paxos-cluster-").FullName, places, hasTls, settings);
        tls = cluster.Tls?.Anonymous;
    }

    public static ByteString Key { get; } = ByteString.CopyFromUtf8("k");

    public ClusterNode Node => cluster.Nodes[0];

    public StoreClient Client => cluster.Clients[0];

    /// <inheritdoc cref="ClusterNode.PeakMebibytes"/>
    public long PeakMebibytes => Node.PeakMebibytes;

    public async Task StartAsync()
    {
        cluster.StartMissing();
        await cluster.UntilReadyAsync();
        await Client.PutAsync("ready", "");
    }

    /// <summary>A handler, which makes a connection of its own.</summary>
    public SocketsHttpHandler CreateHandler() => TestHandler.Create(tls);

    /// <summary>Writes the key that the crowd watches.</summary>
    public async Task PutAsync(int times)
    {
        var keys = new KV.KVClient(Client.Channel);
        for (var put = 0; put < times; put++)
        {
            await keys.PutAsync(new() { Key = Key, Value = Value }, deadline: DateTime.UtcNow + cluster.WaitLimit);
        }
    }

    /// <summary>Connects from another address, watches a key, writes it, and waits for the event.</summary>
    /// <exception cref="RpcException">The caller is not served.</exception>
    public async Task<bool> ServeModestCallerAsync()
    {
        using var handler = TestHandler.Create(tls, from: IPAddress.Parse("127.0.0.2"));
        using var channel = GrpcChannel.ForAddress($"http://{Client.Endpoint}", new GrpcChannelOptions { HttpHandler = handler });
        var options = new CallOptions(deadline: DateTime.UtcNow + StoreClient.LongTimeout);
        var key = ByteString.CopyFromUtf8("modest");
        using var watch = new Watch.WatchClient(channel).Watch(options);
        await watch.RequestStream.WriteAsync(new() { CreateRequest = new() { Key = key } });
        await watch.ResponseStream.MoveNext();
        await new KV.KVClient(channel).PutAsync(new() { Key = key }, options);
        return await watch.ResponseStream.MoveNext() && watch.ResponseStream.Current.Events.Count == 1;
    }

    public ValueTask DisposeAsync() => cluster.DisposeAsync();
}
