using Paxos.Backup.Storage;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Tests.ClientApi.Etcd;
using Paxos.Node.Tests.Disk;
using Paxos.Processes;
using Paxos.Serving.Messages;
using Paxos.Store;

namespace Paxos.Node.Tests.Cli;

/// <summary>Snapshots leave nothing half done, and replace nothing but a file.</summary>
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
        Assert.Contains("is a folder", isFolder.Error, StringComparison.Ordinal);
        Assert.Empty(Directory.GetFileSystemEntries(folder.Path));
        Assert.False(File.Exists($"{folder.Path}.part"));
    }

    // The links stand in for /dev/stdout and /dev/null, which a faulty save as root would replace.
    [Theory]
    [InlineData("ln -s /proc/self/fd/1 out && $save out | cat > saved")]
    [InlineData("ln -s /proc/self/fd/1 out && $save out > saved")]
    [InlineData("ln -s /proc/self/fd fds && ln -s fds/1 out && $save out > saved")]
    [InlineData("mkfifo out && { cat out > saved & $save out; } && wait")]
    [InlineData("ln -s saved out && $save out && $save out")]
    [InlineData("ln -s saved other && ln -s other out && $save out")]
    public async Task A_link_or_a_pipe_stays_and_its_end_gets_exactly_the_snapshot(string script)
    {
        await using var port = await EtcdPort.StartAsync();
        await port.PutAsync("a", new string('v', 200_000));
        var save = $"{ProgramTests.Paxosctl} --timeout 60s --endpoints {port.Address} snapshot save";

        var run = await NodeRun.ToEndAsync("/bin/sh", "-c", $"cd {folder.Path} && save='{save}' && {script} && test -L out -o -p out");

        Assert.True(run.ExitCode == 0, run.Error);
        Assert.Equal(200_000, RestoredFile.Load(Saved).Keys.Single().Pair.Value.Length);
        Assert.Empty(Directory.GetFiles(folder.Path, "*.part"));
    }

    [Theory]
    [InlineData]
    [InlineData("--continue", "--without-users")]
    [InlineData("--data-dir", "restored")]
    public async Task A_restore_into_a_running_cluster_is_refused_with_the_way_on(params string[] options)
    {
        await using var port = await EtcdPort.StartAsync();
        await SucceedAsync(port, "save", Saved);

        var refused = await RunAsync(port, ["restore", Saved, .. options]);

        Assert.Equal((1, ""), (refused.ExitCode, refused.Output));
        Assert.Contains("--restore-from FILE", refused.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_largest_value_comes_back_unless_a_limit_is_lower()
    {
        const int RequestBytes = 1_572_864;
        await using var port = await EtcdPort.StartAsync();
        await port.PutAsync("a", new string('v', RequestBytes - 7));
        await SucceedAsync(port, "save", Saved);

        var restored = RestoredFile.Load(Saved, new(RequestBytes, QuotaBytes: 2 << 20, MemoryBytes: 1 << 20));
        var request = Assert.Throws<BackupException>(() => RestoredFile.Load(Saved, new(RequestBytes - 7, QuotaBytes: 0, 1 << 20)));
        var quota = Assert.Throws<BackupException>(() => RestoredFile.Load(Saved, new(RequestBytes, QuotaBytes: 1 << 20, 1 << 20)));

        Assert.Equal(RequestBytes - 7, restored.Keys.Single().Pair.Value.Length);
        Assert.Contains("max-request-bytes", request.Message, StringComparison.Ordinal);
        Assert.Contains("quota-mebibytes", quota.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Low_limits_on_requests_do_not_stop_a_save()
    {
        await using var port = await EtcdPort.StartAsync(settings: ["--max-txn-ops", "3", "--max-request-bytes", "250000"]);
        for (var key = 0; key < 50; key++)
        {
            await port.PutAsync($"k{key}", new string('v', 100_000));
        }

        await SucceedAsync(port, "save", Saved);

        Assert.Equal(50, RestoredFile.Load(Saved).Keys.Count);
    }

    [Fact]
    public async Task A_key_whose_lease_ends_during_the_save_is_not_restored()
    {
        await using var first = await EtcdPort.StartAsync();
        await first.Lease.LeaseGrantAsync(new LeaseGrantRequest { ID = 7, TTL = 600 });
        await first.Lease.LeaseGrantAsync(new LeaseGrantRequest { ID = -7, TTL = 600 });
        await first.Kv.PutAsync(new PutRequest { Key = EtcdPort.Bytes("a"), Lease = 7 });
        first.Role.ApplyBefore<LeasesOperation>(new RevokeLeaseOperation(7));
        await SucceedAsync(first, "save", Saved);

        var restored = RestoredFile.Load(Saved);

        Assert.Empty(restored.Keys);
        Assert.Equal(-7, restored.Store.Snapshot().Leases.Single().Id);
        Assert.Contains("1 keys of the snapshot are not restored", restored.Warnings.Single(), StringComparison.Ordinal);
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
