using Google.Protobuf;
using Grpc.Core;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Tests.Disk;
using Paxos.Processes;

namespace Paxos.Node.Tests.Processes;

/// <summary>A node with all roles and default settings, on a disk that holds less than the default quota.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class DefaultQuotaTests
{
    private const int ValueBytes = 1_000_000;

    [RootFact(IsLong = true)]
    public async Task History_is_compacted_to_fit_the_disk_and_new_keys_stop_near_the_quota_that_is_shown()
    {
        using var disk = MountedDisk.Tmpfs(1 << 20);
        await using var cluster = new ProcessCluster(
            Directory.CreateTempSubdirectory("paxos-quota-").FullName,
            [.. ClusterShape.PlaceCombined(1).Select(node => new NodePlace(node, "127.0.0.1", NodeUnderTest.Path))]);
        Directory.CreateDirectory(cluster.Nodes[0].DataFolder).Delete();
        Directory.CreateSymbolicLink(cluster.Nodes[0].DataFolder, disk.Path);
        cluster.StartMissing();
        await cluster.UntilReadyAsync();
        var kv = new KV.KVClient(cluster.Clients[0].Channel);
        var maintenance = new Maintenance.MaintenanceClient(cluster.Clients[0].Channel);
        await cluster.UntilAsync("the disk is measured", async () => (await maintenance.StatusAsync(new())).DbSizeQuota < 1L << 29);
        var shown = (await maintenance.StatusAsync(new())).DbSizeQuota;

        var written = 0L;
        await cluster.UntilAsync("one key is rewritten beyond the limit", async () => await WriteAsync(_ => "same") > 2 * shown);
        written = 0;
        await cluster.UntilAsync("new keys come near the limit", async () => await WriteAsync(at => $"{at}") > shown * 0.85);

        Assert.InRange(await WriteAsync(at => $"{at}"), shown * 0.85, shown * 1.4);

        // Until a refusal, or three times the limit. A refusal may pass, once a snapshot has freed space.
        async Task<long> WriteAsync(Func<long, string> keyAt)
        {
            var value = ByteString.CopyFrom(new byte[ValueBytes]);
            try
            {
                for (; written < 3 * shown; written += ValueBytes)
                {
                    await kv.PutAsync(new() { Key = ByteString.CopyFromUtf8(keyAt(written)), Value = value });
                }
            }
            catch (RpcException refusal) when (refusal.StatusCode == StatusCode.ResourceExhausted)
            {
                // The caller judges how far it came.
            }

            return written;
        }
    }
}
