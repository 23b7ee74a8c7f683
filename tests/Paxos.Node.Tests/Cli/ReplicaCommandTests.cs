using Grpc.Core;
using Paxos.Node.Protos;
using Stage = Paxos.Node.Protos.ReplicaInfo.Types.Stage;

namespace Paxos.Node.Tests.Cli;

public sealed class ReplicaCommandTests : IAsyncLifetime
{
    private static readonly Status NoLeader = new(StatusCode.Unavailable, "etcdserver: no leader");

    private FakeClientNode node = null!;

    private static ReplicaInfo Rehearsed => new(At(Stage.Streaming))
    {
        Rehearsal = new() { PauseMilliseconds = 1_340, TimeoutMilliseconds = 30_000, ShortestLeaseSeconds = 15 },
        EtcdMembers = { "https://east:2379" },
    };

    private FakeReplica Cluster => node.Store.Replica;

    public async Task InitializeAsync() => node = await FakeClientNode.StartAsync();

    public async Task DisposeAsync() => await node.DisposeAsync();

    [Fact]
    public async Task Each_command_prints_its_plan_and_changes_something_only_with_yes()
    {
        var ours = At(Stage.Streaming, it => it.SourceIsEtcd = false);
        var forced = At(Stage.Streaming, it => it.PromotedRevision = 1_000_000_040);
        var promoted = At(Stage.Primary, it => (it.Supersedes, it.ClusterId, it.Partner) = (true, 2, "paxos@east:7000"));
        promoted.Promotions.Add(new PromotionInfo { Kind = "Failover", Term = 17, ClusterId = 2, Lineage = 1, FirstRevision = 901 });
        (string Line, object[] Responses)[] runs =
        [
            ("status", [At(Stage.Streaming), Rehearsed]),
            ("status", [At(Stage.Streaming), new Status(StatusCode.FailedPrecondition, "a member is silent")]),
            ("status -w json", [At(Stage.Streaming)]),
            ("status --wait 1m", [At(Stage.Copying), At(Stage.Fenced)]),
            ("switchover --timeout 30s", [Rehearsed]),
            ("switchover --yes --timeout 1m", [Rehearsed, Rehearsed, At(Stage.Checking), At(Stage.Fenced), At(Stage.Primary)]),
            ("fence", [At(Stage.Streaming)]),
            ("fence --client-urls https://west:6001/", [ours]),
            ("fence --yes", [At(Stage.Checking), At(Stage.Fencing), At(Stage.Fenced)]),
            ("fence --undo", [At(Stage.Fenced)]),
            ("fence --undo --yes", [At(Stage.Unfencing), At(Stage.Streaming)]),
            ("promote", [At(Stage.Fenced, it => it.PromotedRevision = 40)]),
            ("promote --yes", [At(Stage.Fenced), At(Stage.Primary)]),
            ("promote --yes", [At(Stage.Primary)]),
            ("promote --force --failover", [forced]),
            ("promote --force --failover --yes", [ours, new ReplicaInfo(ours) { Supersedes = true }, promoted]),
            ("status", [promoted]),
            ("promote --source-revision 40", [At(Stage.Fenced, it => (it.LagMilliseconds, it.PromotedRevision) = (400_000, 40))]),
            ("promote --force --failover --yes", [At(Stage.Fenced), At(Stage.Fenced), At(Stage.Primary)]),
            ("reinit", [At(Stage.Streaming)]),
            ("reinit", [At(Stage.Streaming, it => it.OwnRevisions = 20)]),
            ("reinit --yes", [At(Stage.Copying), At(Stage.Streaming)]),
            ("forget", [promoted]),
            ("forget --yes", [promoted]),
            ("forget --yes", [At(Stage.Primary)]),
        ];
        var transcript = new List<string>();

        foreach (var (line, responses) in runs)
        {
            Cluster.Changes.Clear();
            var outcome = await RunAsync(line, responses);
            Assert.True(outcome.ExitCode == 0, outcome.Error);
            transcript.Add($"$ replica {line}\n{string.Concat(Cluster.Changes.Select(it => $"> {it}\n"))}{outcome.Output}");
        }

        Golden.Check("Paxos.Node.Tests/Cli/replica.txt", string.Join('\n', transcript));
    }

    [Theory]
    [InlineData(Stage.Copying, "SourceCompacted", false, 0)]
    [InlineData(Stage.Replaying, "SourceCompacted", false, 0)]
    [InlineData(Stage.Copying, "SourceRestored", false, 0)]
    [InlineData(Stage.Streaming, "SourceCompacted", true, 0)]
    [InlineData(Stage.Streaming, "SourceCompacted", false, 1)]
    public async Task A_wait_gives_up_only_when_the_cluster_has(Stage stage, string state, bool isResynchronizing, int exitCode)
    {
        var unhealthy = new ReplicaInfo { Stage = stage, State = state, Resynchronizing = isResynchronizing };

        var outcome = await RunAsync("status --wait 1m", unhealthy, At(Stage.Streaming));

        Assert.Equal(exitCode, outcome.ExitCode);
    }

    [Fact]
    public async Task An_unhealthy_status_is_printed_as_text_and_fails()
    {
        var info = Diverged(Stage.Streaming);
        info.Sentence = info.Source = info.Feeder = info.FenceFailure = info.PromotionBlocker = "key \e[2J";

        var outcome = await RunAsync("status", info);

        AssertFails(outcome, 1, "unhealthy: Diverged");
        Assert.Contains(@"\x1b[2J", outcome.Output, StringComparison.Ordinal);
        Assert.DoesNotContain('\e', outcome.Output);
    }

    [Fact]
    public async Task A_fence_continues_across_elections()
    {
        var outcome = await RunAsync("fence --yes", NoLeader, At(Stage.Checking), NoLeader, At(Stage.Fenced));

        Assert.Equal((0, 2), (outcome.ExitCode, Cluster.Changes.Count));
    }

    [Fact]
    public async Task A_fence_that_cannot_complete_fails_with_the_reason()
    {
        (object Response, string Words)[] ends =
        [
            (At(Stage.Streaming, it => it.FenceFailure = "the users differ"), "abandoned: the users differ."),
            (At(Stage.Unfencing), "undone meanwhile"),
            (At(Stage.Primary), "promoted meanwhile"),
            (Diverged(Stage.Fencing), "First lift the fence"),
            (new Status(StatusCode.InvalidArgument, "etcdserver: user name is empty"), "--key. The cluster continues the fence"),
        ];

        foreach (var (response, words) in ends)
        {
            AssertFails(await RunAsync("fence --yes", At(Stage.Checking), response), 1, words);
        }
    }

    [Fact]
    public async Task A_wait_that_times_out_says_that_the_fence_continues() =>
        AssertFails(await RunAsync("fence --yes --wait 50ms", At(Stage.Fencing)), 3, "The cluster continues the fence");

    [Fact]
    public async Task No_wait_outlasts_a_replication_that_has_stopped() =>
        AssertFails(await RunAsync("status --wait 1h", Diverged(Stage.Streaming)), 1, "The state is Diverged.");

    [Fact]
    public async Task A_forced_promotion_names_the_loss_even_if_its_response_is_lost()
    {
        var outcome = await RunAsync(
            "promote --force --failover --yes -w json", At(Stage.Streaming), At(Stage.Streaming), NoLeader, At(Stage.Primary));

        Assert.Equal(0, outcome.ExitCode);
        Assert.Contains("after revision 40 are lost. It was last seen at revision 42", outcome.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_refusal_is_the_sentence_of_the_node_and_is_not_repeated()
    {
        var outcome = await RunAsync("promote --yes", At(Stage.Fenced), new Status(StatusCode.FailedPrecondition, "Stop etcd."));

        Assert.Equal((1, "paxosctl: Stop etcd.\n", 1), (outcome.ExitCode, outcome.Error, Cluster.Changes.Count));
    }

    [Theory]
    [InlineData("status", 1, "is an etcd")]
    [InlineData("promote --force --yes", 2, "Add --failover")]
    [InlineData("promote --failover --yes", 2, "Add --force")]
    [InlineData("promote --source-revision 0 --yes", 2, "It is '0'")]
    [InlineData("fence --yes --client-urls west:6001", 2, "One is 'west:6001'")]
    [InlineData("fence --yes --client-urls https://west", 2, "One is 'https://west'")]
    [InlineData("fence --yes --undo --client-urls http://west:1", 2, "cannot be used with --undo")]
    public async Task Mistakes_are_explained(string line, int exitCode, string words)
    {
        AssertFails(await RunAsync(line), exitCode, words);
        Assert.Empty(Cluster.Changes);
    }

    private static void AssertFails(CommandLine.Outcome outcome, int exitCode, string words)
    {
        Assert.Contains(words, outcome.Error, StringComparison.Ordinal);
        Assert.Equal(exitCode, outcome.ExitCode);
    }

    private static ReplicaInfo Diverged(Stage stage) => At(stage, it =>
    {
        it.State = "Diverged";
        it.Healthy = false;
    });

    private static ReplicaInfo At(Stage stage, Action<ReplicaInfo>? change = null)
    {
        var info = new ReplicaInfo
        {
            Stage = stage,
            State = $"{stage}",
            Healthy = true,
            Sentence = "The node's sentence.",
            Source = "https://east:2379",
            SourceClusterId = 0xcdf818194e3a8c32,
            SourceIsEtcd = true,
            Revision = 40,
            SourceRevision = stage == Stage.Streaming ? 42 : 40,
            Keys = 7,
            LagMilliseconds = 12,
            ComparedUnixMilliseconds = 1_700_000_000_000,
            ComparedRevision = 30,
            CurrentUnixMilliseconds = 1_700_000_060_000,
            Feeder = "client1",
            PromotionBlocker = stage == Stage.Streaming ? "The source is not fenced." : "",
        };
        change?.Invoke(info);
        return info;
    }

    private Task<CommandLine.Outcome> RunAsync(string line, params object[] responses)
    {
        Cluster.Respond(responses);
        return CommandLine.RunAsync(node, ["replica", .. line.Split(' ')]);
    }
}
