using Google.Protobuf;
using Grpc.Core;
using Paxos.Etcd.Tests.Servers;
using Paxos.Node.Protos.Etcd;
using Paxos.Processes;

namespace Paxos.Etcd.Tests.Samples;

/// <summary>Three nodes with all roles, and the samples that run on them.</summary>
internal sealed class SampleCluster : IAsyncDisposable
{
    private readonly List<RunningSample> samples = [];

    private SampleCluster(ProcessCluster nodes)
    {
        Nodes = nodes;
        Variables["ETCD_ENDPOINTS"] = string.Join(',', nodes.Nodes.Select(node => $"localhost:{node.ClientPort}"));
    }

    public ProcessCluster Nodes { get; }

    /// <summary>The environment of the samples that are started next.</summary>
    public Dictionary<string, string> Variables { get; } = [];

    /// <summary>For calls while all nodes run.</summary>
    public StoreClient Client => Nodes.Clients[0];

    public static async Task<SampleCluster> StartAsync(bool hasTls = false)
    {
        var places = Enumerable.Range(1, 3).Select(one => new NodePlace(PaxosServer.Place(one), "127.0.0.1", NodeUnderTest.Path)).ToList();
        var cluster = new SampleCluster(new ProcessCluster(ServerFolder.Create(), places, hasTls));
        try
        {
            await cluster.StartNodesAsync();
            return cluster;
        }
        catch (TimeoutException)
        {
            await cluster.DisposeAsync();
            throw;
        }
    }

    public Task StartNodesAsync()
    {
        Nodes.StartMissing();
        return Nodes.UntilReadyAsync();
    }

    public RunningSample Start(string language, params string[] arguments)
    {
        samples.Add(new RunningSample(language, arguments, Variables));
        return samples[^1];
    }

    /// <summary>Starts a sample in every language. A <c>*</c> in its arguments stands for the language.</summary>
    public RunningSample[] StartEach(params string[] arguments) =>
    [
        .. SampleLanguages.All.Select(language =>
            Start(language, [.. arguments.Select(argument => argument.Replace("*", language, StringComparison.Ordinal))])),
    ];

    /// <summary>Waits until something holds of each sample. The failure has the output of those of which it does not.</summary>
    public async Task UntilAsync(IReadOnlyList<RunningSample> some, string what, Func<RunningSample, Task<bool>> holds)
    {
        var waiting = some.ToList();
        try
        {
            await Nodes.UntilAsync(what, async () =>
            {
                while (waiting.Count > 0 && await holds(waiting[0]))
                {
                    waiting.RemoveAt(0);
                }

                return waiting.Count == 0;
            });
        }
        catch (TimeoutException failure)
        {
            throw new TimeoutException($"Not in time: {what}.{string.Concat(waiting)}", failure);
        }
    }

    /// <summary>Waits until each sample has printed so many lines that begin with a word.</summary>
    public Task UntilSaidAsync(IReadOnlyList<RunningSample> some, string word, int times = 1) =>
        UntilAsync(some, $"'{word}' is said {times} times", sample => Task.FromResult(sample.Said(word).Count >= times));

    /// <summary>Waits for the end of a new lease that is longer than those of the samples.</summary>
    public async Task UntilUnrenewedLeasesEndAsync()
    {
        var lease = await new Lease.LeaseClient(Client.Channel).LeaseGrantAsync(new() { TTL = 11 });
        await new KV.KVClient(Client.Channel).PutAsync(new() { Key = Text("witness"), Lease = lease.ID });
        await Nodes.UntilAsync("a lease of 11 s ends", async () => (await ListAsync("witness")).Count == 0);
    }

    public async Task<IReadOnlyList<KeyValue>> ListAsync(string prefix) => (await ReadAsync(prefix)).Kvs;

    /// <summary>All puts to the keys of a prefix, none of which has been deleted.</summary>
    public async Task<IReadOnlyList<KeyValue>> HistoryAsync(string prefix)
    {
        var last = (await ListAsync(prefix)).Max(pair => pair.ModRevision);
        var puts = new List<KeyValue>();
        using var call = new Watch.WatchClient(Client.Channel).Watch(deadline: DateTime.UtcNow + ProcessCluster.Timeout);
        var watch = new WatchCreateRequest { Key = Text(prefix), RangeEnd = End(prefix), StartRevision = 1 };
        await call.RequestStream.WriteAsync(new() { CreateRequest = watch });
        while (!(puts.Count > 0 && puts[^1].ModRevision >= last) && await call.ResponseStream.MoveNext())
        {
            puts.AddRange(call.ResponseStream.Current.Events.Select(change => change.Kv));
        }

        return puts;
    }

    public ValueTask DisposeAsync()
    {
        samples.ForEach(sample => sample.Dispose());
        return Nodes.DisposeAsync();
    }

    public static ByteString Text(string text) => ByteString.CopyFromUtf8(text);

    private static ByteString End(string prefix) => Text(prefix[..^1] + (char)(prefix[^1] + 1));

    private async Task<RangeResponse> ReadAsync(string prefix) => await new KV.KVClient(Client.Channel)
        .RangeAsync(new() { Key = Text(prefix), RangeEnd = End(prefix) }, deadline: DateTime.UtcNow + ProcessCluster.Timeout);
}
