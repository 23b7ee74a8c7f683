using Grpc.Core;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Tests.ClientApi.Etcd;
using Paxos.Node.Tests.Disk;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Store;

namespace Paxos.Node.Tests.Cli;

/// <summary>Snapshots leave nothing half done: neither files nor clusters.</summary>
public sealed class SnapshotCommandTests : IDisposable
{
    private readonly ScratchFolder folder = new();

    private string Saved => Path.Combine(folder.Path, "saved");

    public void Dispose() => folder.Dispose();

    [Fact]
    public async Task Saved_store_can_be_read_by_its_owner_alone()
    {
        await using var port = await EtcdPort.StartAsync();
        await port.PutAsync("a", "secret");
        await File.WriteAllTextAsync($"{Saved}.part", "left by a process that was killed");

        await SucceedAsync(port, "save", Saved);

        Assert.Equal([Saved], Directory.GetFiles(folder.Path));
        if (!OperatingSystem.IsWindows())
        {
            Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(Saved));
        }
    }

    [Fact]
    public async Task Save_that_is_refused_or_interrupted_leaves_nothing()
    {
        await using var port = await EtcdPort.StartAsync();
        using var interrupt = new CancellationTokenSource();
        port.Role.Instead = (asked, operation) => operation is LeasesOperation
            ? new ClientResponse(asked.RequestId, ClientResponseKind.Unavailable, default, "no leader")
            : null;
        var refused = await RunAsync(port, "save", Saved);
        port.Role.Instead = (_, _) =>
        {
            interrupt.Cancel();
            return null;
        };
        var interrupted = await CommandLine.RunAsync(
            ["--endpoints", port.Address["http://".Length..], "snapshot", "save", Saved], new MemoryStream(), [], interrupt.Token);
        port.Role.Instead = null;
        var isFolder = await RunAsync(port, "save", folder.Path);

        Assert.All([refused.ExitCode, interrupted.ExitCode, isFolder.ExitCode], code => Assert.NotEqual(0, code));
        Assert.Contains("it was deleted", isFolder.Error, StringComparison.Ordinal);
        Assert.Empty(Directory.GetFileSystemEntries(folder.Path));
        Assert.False(File.Exists($"{folder.Path}.part"));
    }

    // A client that continues from its old revision must learn that it has missed changes.
    [Fact]
    public async Task Revisions_go_on_behind_all_that_clients_can_have_seen()
    {
        await using var first = await EtcdPort.StartAsync();
        for (var put = 0; put < 50; put++)
        {
            await first.PutAsync("a", $"{put}");
        }

        await SucceedAsync(first, "save", Saved);
        await using var second = await EtcdPort.StartAsync();
        second.Reports.Current = second.Reports.Current with { ClusterId = "00000000000000ff" };
        using var watch = new Watch.WatchClient(second.Channel).Watch();
        await watch.RequestStream.WriteAsync(new WatchRequest
        {
            CreateRequest = new WatchCreateRequest { Key = EtcdPort.Bytes("a"), StartRevision = first.Role.Revision + 1 },
        });
        Assert.True((await NextAsync(watch)).Created);

        var restored = await SucceedAsync(second, "restore", Saved);

        Assert.Equal("Restored 1 keys and 0 leases of revision 51\n", restored);
        Assert.InRange(second.Role.Revision, 1_000_000_052, 100_000_000_000_000);
        var end = await NextAsync(watch);
        Assert.Equal((true, second.Role.Revision - 1), (end.Canceled, end.CompactRevision));
    }

    [Fact]
    public async Task An_interrupted_restore_continues_and_overwrites_nothing()
    {
        await using var first = await EtcdPort.StartAsync();
        await first.Lease.LeaseGrantAsync(new LeaseGrantRequest { ID = 7, TTL = 600 });
        await first.Kv.PutAsync(new PutRequest { Key = EtcdPort.Bytes("k000"), Value = EtcdPort.Bytes("leased"), Lease = 7 });
        for (var key = 1; key < 250; key++)
        {
            await first.PutAsync($"k{key:000}", $"{key}");
        }

        await SucceedAsync(first, "save", Saved);
        await using var second = await EtcdPort.StartAsync();
        var transactions = 0;
        second.Role.Instead = (asked, operation) => operation is TransactionOperation { Then.Count: > 0 } && ++transactions == 2
            ? new ClientResponse(asked.RequestId, ClientResponseKind.ResultUnknown, default, "no quorum")
            : null;

        var interrupted = await RunAsync(second, "restore", Saved);
        second.Role.Instead = null;
        var again = await RunAsync(second, "restore", Saved);
        var restored = await SucceedAsync(second, "restore", Saved, "--continue");
        await second.PutAsync("k001", "newer");
        var foreign = await RunAsync(second, "restore", Saved, "--continue");

        Assert.Contains("100 keys are there. Run it again with --continue.", interrupted.Error, StringComparison.Ordinal);
        Assert.Contains("This one has 100 keys. Nothing was written.", again.Error, StringComparison.Ordinal);
        Assert.Equal("Restored 250 keys and 1 leases of revision 251\n", restored);
        Assert.Contains("They are not from this snapshot", foreign.Error, StringComparison.Ordinal);
        Assert.Equal([1, 1, 1], new[] { interrupted.ExitCode, again.ExitCode, foreign.ExitCode });
        var leased = (await second.Kv.RangeAsync(new RangeRequest { Key = EtcdPort.Bytes("k000") })).Kvs.Single();
        Assert.Equal(("leased", 7L), (leased.Value.ToStringUtf8(), leased.Lease));
    }

    [Theory]
    [InlineData(4, "--bump-revision", "0")]
    [InlineData(14, "--mark-compacted", "--bump-revision", "10")]
    public async Task Revisions_never_go_back_even_when_no_key_is_left(long expected, params string[] options)
    {
        await using var first = await EtcdPort.StartAsync();
        await using var second = await EtcdPort.StartAsync();
        await first.PutAsync("a", "1");
        await first.PutAsync("a", "2");
        await first.Kv.DeleteRangeAsync(new DeleteRangeRequest { Key = EtcdPort.Bytes("a") });
        await SucceedAsync(first, "save", Saved);

        var uncompacted = await RunAsync(second, "restore", Saved, "--mark-compacted=false");
        await SucceedAsync(second, ["restore", Saved, .. options]);
        await SucceedAsync(first, ["restore", Saved, .. options]);

        Assert.Equal(128, uncompacted.ExitCode);
        Assert.Equal((expected, expected), (second.Role.Revision, second.Role.CompactRevision));
        Assert.Equal(4, first.Role.Revision);
    }

    [Fact]
    public async Task The_largest_value_comes_back_unless_the_quota_is_too_small()
    {
        await using var first = await EtcdPort.StartAsync();
        await using var second = await EtcdPort.StartAsync();
        await using var small = await EtcdPort.StartAsync(quotaMebibytes: 1);
        var value = new string('v', 1_572_864 - 7);
        await first.PutAsync("a", value);
        await SucceedAsync(first, "save", Saved);

        await SucceedAsync(second, "restore", Saved);
        var refused = await RunAsync(small, "restore", Saved);

        Assert.Equal(value, (await second.Kv.RangeAsync(new RangeRequest { Key = EtcdPort.Bytes("a") })).Kvs[0].Value.ToStringUtf8());
        Assert.Contains("Nothing was written. Raise --quota-mebibytes.", refused.Error, StringComparison.Ordinal);
        Assert.Equal(1, small.Role.Revision);
    }

    [Fact]
    public async Task Low_limits_on_requests_stop_neither_save_nor_restore()
    {
        string[] limits = ["--max-txn-ops", "3", "--max-request-bytes", "250000"];
        await using var first = await EtcdPort.StartAsync(settings: limits);
        await using var second = await EtcdPort.StartAsync(settings: limits);
        for (var key = 0; key < 50; key++)
        {
            await first.PutAsync($"k{key}", new string('v', 100_000));
        }

        await SucceedAsync(first, "save", Saved);

        Assert.Equal("Restored 50 keys and 0 leases of revision 51\n", await SucceedAsync(second, "restore", Saved));
        Assert.Equal(50, (await second.Kv.RangeAsync(new() { Key = EtcdPort.Bytes("k"), RangeEnd = EtcdPort.Bytes("l") })).Count);
    }

    [Fact]
    public async Task A_key_whose_lease_ends_during_the_save_is_not_restored()
    {
        await using var first = await EtcdPort.StartAsync();
        await using var second = await EtcdPort.StartAsync();
        await first.Lease.LeaseGrantAsync(new LeaseGrantRequest { ID = 7, TTL = 600 });
        await first.Lease.LeaseGrantAsync(new LeaseGrantRequest { ID = -7, TTL = 600 });
        await first.Kv.PutAsync(new PutRequest { Key = EtcdPort.Bytes("a"), Lease = 7 });
        first.Role.ApplyBefore<LeasesOperation>(new RevokeLeaseOperation(7));
        await SucceedAsync(first, "save", Saved);

        var restored = await RunAsync(second, "restore", Saved);

        Assert.Equal("Restored 0 keys and 1 leases of revision 2\n", restored.Output);
        Assert.Contains("1 keys of the snapshot are not restored", restored.Error, StringComparison.Ordinal);
    }

    private static async Task<WatchResponse> NextAsync(AsyncDuplexStreamingCall<WatchRequest, WatchResponse> watch)
    {
        using var limit = new CancellationTokenSource(TimeLimits.Response);
        Assert.True(await watch.ResponseStream.MoveNext(limit.Token));
        return watch.ResponseStream.Current;
    }

    private static async Task<string> SucceedAsync(EtcdPort port, params string[] arguments)
    {
        var outcome = await RunAsync(port, arguments);
        Assert.True(outcome.ExitCode == 0, outcome.Error);
        return outcome.Output;
    }

    private static Task<CommandLine.Outcome> RunAsync(EtcdPort port, params string[] arguments) =>
        CommandLine.RunAsync(["--endpoints", port.Address["http://".Length..], "snapshot", .. arguments]);
}
