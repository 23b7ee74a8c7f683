using Google.Protobuf;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Tests.Cli;
using Paxos.Node.Tests.Processes;
using Paxos.Processes;

namespace Paxos.Node.Tests.Archiving;

/// <summary>At each limit of a real node, an undo finishes or writes nothing.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class UndoTests : IAsyncLifetime
{
    private ProcessCluster cluster = null!;
    private long revision;
    private string earlier = "";

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync() => await cluster.DisposeAsync();

    [Fact]
    public async Task It_needs_room_for_one_state_in_a_prefix_also_when_it_is_repeated_and_transactions_are_small()
    {
        await StartAsync(keys: 100, bytes: 756, "maxTxnOps: 10", "maxRequestBytes: 5000");
        await cluster.ControlAsync("del", "q/", "--prefix");
        var seen = await FillAsync("q/b", keys: 90, bytes: 756);

        await cluster.ControlAsync("quota", "set", "q/", "100199");
        await AssertRefusedAsync("q/ would take 100200 bytes, and its quota is 100199");

        await cluster.ControlAsync("quota", "set", "q/", "100200");
        await AssertFinishesAsync();
        await AssertFinishesAsync($"--seen-revision={seen}");
    }

    [Fact]
    public async Task A_large_value_and_a_missing_right_are_found_before_the_first_write()
    {
        await StartAsync(keys: 100, bytes: 10, "maxRequestBytes: 5000", "bcryptCost: 4");
        revision = await FillAsync("q/z", keys: 1, bytes: 4_985);
        await cluster.ControlAsync("del", "q/", "--prefix");
        await AssertRefusedAsync("q/z000 .* Raise max-request-bytes");

        string[] commands =
        [
            "user add root:r", "user grant-role root root", "user add ann:a", "role add app", "user grant-role ann app",
            "role grant-permission app read q/ --prefix", "role grant-permission app write q/ q/a090", "auth enable",
        ];
        foreach (var command in commands)
        {
            await cluster.ControlAsync(command.Split(' '));
        }

        await AssertRefusedAsync("q/a090 .*permission denied", "--user=ann:a");
    }

    [Theory]
    [InlineData(100, "quotaMebibytes: 3")]
    [LongInlineData(2_000, "quotaMebibytes: 56")]
    public async Task It_finishes_although_its_writes_make_the_store_compact_the_earlier_state(int keys, string quota)
    {
        await StartAsync(keys, bytes: 11_000, quota);
        await FillAsync("q/a", keys, bytes: 10_000);

        await AssertFinishesAsync();

        Assert.Empty((await cluster.ControlAsync("alarm", "list")).Output);
    }

    [Fact]
    public async Task A_store_that_keeps_its_history_needs_room_for_that_and_no_alarm()
    {
        await StartAsync(keys: 70, bytes: 10_000, "quotaMebibytes: 1", "quotaCompaction: false");
        await cluster.ControlAsync("del", "q/", "--prefix");
        await AssertRefusedAsync("with its history, and the quota is 1024 KiB");

        revision = await FillAsync("q/z", keys: 1, bytes: 1);
        await cluster.ControlAsync("del", "q/", "--prefix");
        await FillAsync("q/b", keys: 70, bytes: 1);
        var alarm = new AlarmRequest { Action = AlarmRequest.Types.AlarmAction.Activate, Alarm = AlarmType.Nospace, MemberID = 1 };
        await new Maintenance.MaintenanceClient(cluster.Clients[0].Channel).AlarmAsync(alarm);
        await AssertRefusedAsync("alarm disarm");
    }

    private async Task StartAsync(int keys, int bytes, params string[] settings)
    {
        cluster = await CombinedCluster.StartAsync(1, settings);
        revision = await FillAsync("q/a", keys, bytes);
        earlier = await ReadAsync();
    }

    private async Task<long> FillAsync(string prefix, int keys, int bytes)
    {
        var client = new KV.KVClient(cluster.Clients[0].Channel);
        var value = ByteString.CopyFromUtf8(new string('x', bytes));
        await Parallel.ForAsync(0, keys, new ParallelOptions { MaxDegreeOfParallelism = 16 }, async (number, token) =>
            await client.PutAsync(new() { Key = ByteString.CopyFromUtf8($"{prefix}{number:D3}"), Value = value }, new(null, null, token)));
        return await cluster.Clients[0].ReadRevisionAsync();
    }

    private async Task<string> ReadAsync(params string[] user) => (await cluster.ControlAsync(["get", "q/", "--prefix", .. user])).Output;

    private async Task AssertFinishesAsync(params string[] options)
    {
        await cluster.ControlAsync(["undo", "q/", "--prefix", $"--to-revision={revision}", "--delete-new-keys", "--yes", .. options]);
        Assert.Equal(earlier, await ReadAsync());
    }

    private async Task AssertRefusedAsync(string words, params string[] user)
    {
        var before = await ReadAsync(user);
        string[] undo = ["undo", "q/", "--prefix", $"--to-revision={revision}", "--delete-new-keys", .. user];

        var plan = await cluster.ControlAsync(undo);
        var refusal = await CommandLine.RunAsync(["--endpoints", cluster.Clients[0].Endpoint, .. undo, "--yes"]);

        Assert.Equal(before, await ReadAsync(user));
        Assert.Equal(1, refusal.ExitCode);
        Assert.All([plan.Error, refusal.Error], error => Assert.Matches($"Nothing was written.*{words}", error));
    }
}
