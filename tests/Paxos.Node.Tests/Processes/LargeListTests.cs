using Google.Protobuf;
using Grpc.Core;
using Grpc.Net.Client;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Tests.Cli;
using Paxos.Processes;

namespace Paxos.Node.Tests.Processes;

/// <summary>Lists that are larger than the memory of the client node through which they are streamed.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class LargeListTests
{
    private const int Keys = 100;

    private static readonly RangeRequest All = new() { Key = ByteString.CopyFromUtf8("k"), RangeEnd = ByteString.CopyFromUtf8("l") };

    [Fact]
    public async Task Lists_are_streamed_through_a_small_client_node_and_outlast_a_lost_learner_and_a_compaction()
    {
        await using var cluster = new ProcessCluster(NodeUnderTest.Path, new ClusterShape(1, 1, 2, 1));
        var front = cluster["client1"];
        front.Variables = RuntimeVariables.HeapLimit(mebibytes: 96);
        cluster.StartMissing();
        await cluster.UntilReadyAsync();
        var endpoint = $"{front.Host}:{front.ClientPort}";
        using var channel = GrpcChannel.ForAddress($"http://{endpoint}", new GrpcChannelOptions { MaxReceiveMessageSize = null });
        var kv = new KV.KVClient(channel);
        var value = ByteString.CopyFromUtf8(new string('v', 1_000_000));
        for (var number = 0; number < Keys; number++)
        {
            await kv.PutAsync(new() { Key = ByteString.CopyFromUtf8($"k{number:D3}"), Value = value });
        }

        var lists = await Task.WhenAll(Enumerable.Range(0, 3).Select(async _ => CountWhole((await kv.RangeAsync(All)).Kvs)));
        var printed = await CommandLine.RunAsync("--endpoints", endpoint, "get", "k0", "k02", "--stream", "--print-value-only");

        // Whichever learner serves the client node, each is lost once in the middle of a stream.
        foreach (var learner in cluster.Of("learner"))
        {
            Assert.Equal(Keys, await StreamAroundAsync(learner.KillAsync));
            learner.Start();
            await cluster.UntilReadyAsync();
        }

        var beforeCompaction = await StreamAroundAsync(async () =>
        {
            await kv.DeleteRangeAsync(new() { Key = All.Key, RangeEnd = All.RangeEnd });
            await kv.CompactAsync(new() { Revision = (await kv.PutAsync(new() { Key = All.RangeEnd })).Header.Revision });
        });

        Assert.Equal([Keys, Keys, Keys, Keys], [.. lists, beforeCompaction]);
        Assert.Equal((0, 20 * 1_000_001), (printed.ExitCode, printed.Output.Length));

        int CountWhole(IEnumerable<KeyValue> pairs) => pairs.Count(pair => pair.Value == value);

        async Task<int> StreamAroundAsync(Func<Task> accident)
        {
            using var call = kv.RangeStream(All);
            await call.ResponseStream.MoveNext();
            var count = CountWhole(call.ResponseStream.Current.RangeResponse.Kvs);
            await accident();
            await foreach (var chunk in call.ResponseStream.ReadAllAsync())
            {
                count += CountWhole(chunk.RangeResponse.Kvs);
            }

            return count;
        }
    }
}
