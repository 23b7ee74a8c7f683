using Grpc.Core;
using Paxos.Node.Protos;

namespace Paxos.Node.Tests.Cli;

public sealed class AcceptorsCommandTests : IAsyncLifetime
{
    private FakeClientNode node = null!;

    private FakeAcceptors Leader => node.Store.Acceptors;

    private static RpcException Lost => new(new Status(StatusCode.Unavailable, "no leader"));

    public async Task InitializeAsync() => node = await FakeClientNode.StartAsync();

    public async Task DisposeAsync() => await node.DisposeAsync();

    [Fact]
    public async Task The_acceptors_are_shown_across_an_election()
    {
        Leader.ReadFaults.Enqueue(StatusCode.Unavailable);
        Leader.State.Disks[2].Answers = false;
        Leader.State.Disks.Add(new AcceptorDiskState { Name = "c", DiskId = "c9", Standing = AcceptorStanding.Blank, Answers = true });
        Leader.State.WaitsFor = "a blank disk replaces that of c";
        Leader.State.Expected = new() { Members = { new ExpectedMemberEntry { Id = 255, PeerUrls = { "http://d:7000" } } } };

        var table = await RunAsync("");
        var json = await RunAsync("-o json");

        Golden.Check("Paxos.Node.Tests/Cli/acceptors.txt", table.Output + json.Output);
    }

    [Theory]
    [InlineData("add d e", "a0 b0 c0 d1 e1")]
    [InlineData("remove b", "a0 c0")]
    [InlineData("replace b", "a0 b1 c0")]
    [InlineData("set a,b d", "a0 b0 d1")]
    [InlineData("remove b --dry-run", "a0 b0 c0")]
    public async Task A_change_starts_from_the_present_acceptors(string line, string disks)
    {
        var outcome = await RunAsync(line);

        Assert.Equal((0, disks), (outcome.ExitCode, string.Join(' ', Leader.State.Disks.Select(disk => disk.DiskId))));
    }

    [Theory]
    [InlineData("add", 2, "'acceptors add' needs at least one acceptor name")]
    [InlineData("set a,,b", 2, "The list 'a,,b' contains an empty name.")]
    [InlineData("remove a a", 2, "a is named more than once")]
    [InlineData("add d=host:7000", 2, "an address, but 'd=host:7000' does")]
    [InlineData("add d b", 1, "b is a member already")]
    [InlineData("remove x", 1, "x is not one. The acceptors are a, b, c")]
    [InlineData("remove a b c", 1, "without a, b, c it has none")]
    public async Task Wrong_names_are_not_sent(string line, int exitCode, string words)
    {
        var outcome = await RunAsync(line);

        Assert.Equal((exitCode, 0), (outcome.ExitCode, Leader.Changes.Count));
        Assert.Contains(words, outcome.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_refusal_is_the_leaders_sentence_and_is_not_repeated()
    {
        Leader.Fault = _ => FakeAcceptors.Refusal("KeepsQuorum", "Bring b back first.");

        var outcome = await RunAsync("remove a");

        Assert.Equal((1, "paxosctl: Bring b back first.\n", 1), (outcome.ExitCode, outcome.Error, Leader.Changes.Count));
    }

    [Theory]
    [InlineData("b", 0)]
    [InlineData("c", 1)]
    public async Task After_a_lost_response_the_disks_show_whose_change_was_decided(string replaced, int exitCode)
    {
        Leader.Fault = request =>
        {
            Leader.Decide(new ChangeAcceptorsRequest { Names = { request.Names }, Replace = { replaced } });
            Leader.ReadFaults.Enqueue(StatusCode.Unavailable);
            return Lost;
        };

        var outcome = await RunAsync("replace b");

        Assert.Equal((exitCode, 1u), (outcome.ExitCode, Leader.State.Epoch));
        Assert.Equal([0u, 0u], Leader.Changes.Select(change => change.FromEpoch));
    }

    [Fact]
    public async Task A_change_is_repeated_until_a_new_leader_takes_it()
    {
        var faults = new Queue<RpcException?>(
            [FakeAcceptors.Refusal("OneAtATime", "Busy."), Lost, FakeAcceptors.Refusal("BlankDisk", "Not heard yet."), null]);
        Leader.Fault = _ => faults.Dequeue();

        var outcome = await RunAsync("add d e");

        Assert.Equal((0, "Epoch 1 is complete: the acceptors are a, b, c, d, e.\n"), (outcome.ExitCode, outcome.Output));
    }

    [Fact]
    public async Task An_interrupted_change_says_that_it_may_be_decided()
    {
        using var interrupt = new CancellationTokenSource();
        Leader.Fault = _ =>
        {
            interrupt.Cancel();
            return Lost;
        };

        var outcome = await CommandLine.RunAsync(["--endpoints", node.Endpoint, "acceptors", "add", "d"], Stream.Null, [], interrupt.Token);

        Assert.Equal(3, outcome.ExitCode);
        Assert.Contains("may or may not be committed", outcome.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(AcceptorsPhase.Decided, "--wait 0", 0, "Epoch 1 is decided: the acceptors are a, b.")]
    [InlineData(AcceptorsPhase.Switched, "--wait 1ms", 3, "Epoch 1 is decided, and not known to be started")]
    [InlineData(AcceptorsPhase.Started, "", 0, "The former disk of c (c0) may be deleted when the change is complete")]
    [InlineData(AcceptorsPhase.Started, "--wait 1ms --wait-complete", 3, "trim blocked by learner2. The cluster continues")]
    [InlineData(AcceptorsPhase.Complete, "--wait-complete", 0, "(c0) is no longer needed and may be deleted.\nWhere a node's --acceptors")]
    public async Task A_disk_is_released_only_by_a_complete_change(AcceptorsPhase phase, string options, int exitCode, string words)
    {
        Leader.LastPhase = phase;
        Leader.State.WaitsFor = "trim blocked by learner2";

        var outcome = await RunAsync($"remove c {options}");

        Assert.Equal(exitCode, outcome.ExitCode);
        Assert.Contains(words, outcome.Output + outcome.Error, StringComparison.Ordinal);
        Assert.Contains("2 acceptors survive no more failures than 1.", outcome.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_etcd_is_told_apart_from_an_unreachable_node()
    {
        using var closed = ReservedPort.Refusing();
        Leader.ReadFaults.Enqueue(StatusCode.Unimplemented);

        var etcd = await RunAsync("");
        var unreachable = await CommandLine.RunAsync("127.0.0.1", $"{closed.Number}", "acceptors");

        Assert.Equal((1, 3), (etcd.ExitCode, unreachable.ExitCode));
        Assert.Contains("client nodes as --endpoints", etcd.Error, StringComparison.Ordinal);
    }

    private Task<CommandLine.Outcome> RunAsync(string line) =>
        CommandLine.RunAsync(node, ["acceptors", .. line.Split(' ', StringSplitOptions.RemoveEmptyEntries)]);
}
