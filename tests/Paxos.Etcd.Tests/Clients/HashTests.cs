using Google.Protobuf;
using Paxos.Etcd.Tests.Servers;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Etcd.Tests.Clients;

public sealed class HashTests
{
    [Fact]
    public async Task Many_callers_at_once_all_get_the_hash_of_a_store_that_is_hashed_in_steps()
    {
        await using var node = await PaxosServer.StartAsync();
        var channel = node.Cluster.Clients[0].Channel;
        for (var key = 0; key < 3; key++)
        {
            var put = new PutRequest { Key = ByteString.CopyFromUtf8($"{key}"), Value = ByteString.CopyFrom(new byte[1_000_000]) };
            await new KV.KVClient(channel).PutAsync(put);
        }

        var maintenance = new Maintenance.MaintenanceClient(channel);
        var responses = await Task.WhenAll(Enumerable.Range(0, 32).Select(_ => maintenance.HashKVAsync(new()).ResponseAsync));

        Assert.Single(responses.DistinctBy(response => response.Hash));
    }
}
