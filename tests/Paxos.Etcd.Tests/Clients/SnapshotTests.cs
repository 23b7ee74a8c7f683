using Paxos.Etcd.Tests.Servers;
using Paxos.Etcd.Tests.Transcripts;

namespace Paxos.Etcd.Tests.Clients;

/// <summary>paxosctl's snapshots, from one cluster into another.</summary>
public sealed class SnapshotTests : IDisposable
{
    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("paxos-etcd-");

    private string Saved => Path.Combine(folder.FullName, "saved");

    public void Dispose() => folder.Delete(recursive: true);

    [Fact]
    public async Task What_was_saved_comes_back_with_its_leases()
    {
        await using var first = await PaxosServer.StartAsync();
        await using var second = await PaxosServer.StartAsync();
        var lease = (await SucceedAsync(first, "lease", "grant", "600")).Split(' ')[1];
        await SucceedAsync(first, "put", "leased", "value", "--lease", lease);
        await SucceedAsync(first, "put", "plain", "value");
        await SucceedAsync(first, "snapshot", "save", Saved);

        var restored = await SucceedAsync(second, "snapshot", "restore", Saved);

        Assert.Equal("Restored 2 keys and 1 leases of revision 3\n", restored);
        Assert.Equal("leased\nvalue\nplain\nvalue\n", await SucceedAsync(second, "get", "", "--prefix"));
        var timeToLive = await SucceedAsync(second, "lease", "timetolive", lease, "--keys");
        Assert.EndsWith("attached keys([leased])\n", timeToLive, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Only_a_whole_snapshot_goes_into_an_empty_cluster_only()
    {
        await using var etcd = await EtcdServer.StartAsync();
        await using var server = await PaxosServer.StartAsync();
        await SucceedAsync(etcd, "snapshot", "save", Saved);
        var foreign = await RunAsync(server, "snapshot", "restore", Saved);
        await SucceedAsync(server, "put", "a", "1");
        await SucceedAsync(server, "snapshot", "save", Saved);
        var full = await RunAsync(server, "snapshot", "restore", Saved);
        var bytes = await File.ReadAllBytesAsync(Saved);
        bytes[3] ^= 1;
        await File.WriteAllBytesAsync(Saved, bytes);
        var damaged = await RunAsync(server, "snapshot", "restore", Saved);

        Assert.Contains("only etcd can restore", foreign.Error, StringComparison.Ordinal);
        Assert.Contains("This one has 1 keys. Nothing was written.", full.Error, StringComparison.Ordinal);
        Assert.Contains("its hash does not match", damaged.Error, StringComparison.Ordinal);
        Assert.Equal([1, 1, 1], new[] { foreign.ExitCode, full.ExitCode, damaged.ExitCode });
    }

    private static async Task<string> SucceedAsync(IServer server, params string[] arguments)
    {
        var outcome = await RunAsync(server, arguments);
        Assert.True(outcome.ExitCode == 0, outcome.Error);
        return outcome.Output;
    }

    private static Task<Outcome> RunAsync(IServer server, params string[] arguments) =>
        new PaxosctlProgram().RunAsync(["--endpoints", server.Endpoint, .. arguments], input: string.Empty, lines: null);
}
