using Paxos.Consensus.Messages;
using Paxos.Primitives;
using Paxos.Serving.Messages;
using Paxos.Serving.Roles;
using Paxos.Store;
using Paxos.Store.Codecs;
using Paxos.Store.Work;
using Paxos.Testing.Roles;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Simulator.Tests.Scenarios;

/// <summary>What a client node learns from the store without the log: a lease's time to live, and the weight of a write.</summary>
public sealed class StoreReadScenarios
{
    private const long Hour = 3_600;

    [Theory]
    [Trait("Rule", "C5")]
    [InlineData(false)]
    [InlineData(true)]
    public void A_time_to_live_runs_on_between_batches_and_takes_no_slot(bool isCombined)
    {
        using var cluster = Start(isCombined, out var client, out var learner);
        Ask(cluster, client, new GrantLeaseOperation(1, Hour), RequestKind.Write);
        var grantedAt = cluster.World.Agenda.Now;
        cluster.Run(100);
        var applied = learner.AppliedTo;
        cluster.Run(4_000);

        var result = (TimeToLiveResult)Ask(cluster, client, new TimeToLiveOperation(1, false), RequestKind.LinearizableRead).ReadResult();

        var expected = Hour - ((cluster.World.Agenda.Now - grantedAt) / 1_000.0);
        Assert.InRange(result.RemainingSeconds, expected - 1.1, expected + 0.1);
        Assert.Equal(applied, learner.AppliedTo);
    }

    [Fact]
    [Trait("Rule", "C5")]
    public void A_time_to_live_is_not_read_without_the_leaders_clock()
    {
        using var cluster = Start(isCombined: false, out var client, out _);
        cluster.Hold(envelope => envelope.Message is ReadIndexResponse);
        var read = RoleFixture.Encoded(new TimeToLiveOperation(1, false));
        var request = cluster.Send(client, new(0, read, RequestKind.LinearizableRead, 5_000));
        cluster.RunUntil(() => cluster.Held.Count > 0, "the leader answers");
        var held = cluster.Held[0].Envelope;

        cluster.Deliver(held.From, held.To, (ReadIndexResponse)held.Message with { ClusterTime = null });

        Assert.Equal(StoreError.Malformed, Assert.IsType<FailedResult>(cluster.Await(request).ReadResult()).Error);
    }

    [Theory]
    [Trait("Rule", "S7")]
    [InlineData(false)]
    [InlineData(true)]
    public void A_heavy_write_comes_back_unstored_and_only_a_learner_in_another_process_is_asked(bool isCombined)
    {
        using var cluster = Start(isCombined, out var client, out var learner);
        Ask(cluster, client, new PutOperation(Bytes("a"), new byte[30_000]), RequestKind.Write);
        var touch = Put("a", "") with { KeepsValue = true };
        var request = new ClientRequest(0, RoleFixture.Encoded(touch), RequestKind.Write, 5_000) { Weighable = touch, Visits = 1 };
        var revision = learner.Store.Revision;

        var refusal = cluster.Await(cluster.Send(client, request));
        Assert.Equal((ClientResponseKind.Heavy, revision), (refusal.Kind, learner.Store.Revision));
        var done = cluster.Await(cluster.Send(client, request with { Visits = refusal.Visits }));

        Assert.Equal((ClientResponseKind.Done, refusal.Visits), (done.Kind, done.Visits));
        var queries = cluster.Sent.Select(envelope => envelope.Message).OfType<Query>();
        Assert.Equal(!isCombined, queries.Any(query => OperationCodec.Decode(query.Operation) is WeighOperation));
    }

    private static ScenarioCluster Start(bool isCombined, out string client, out Learner learner)
    {
        var topology = isCombined ? Topology.Together(3) : Topology.Apart(proposers: 1, acceptors: 3, learners: 1, clients: 1);
        var cluster = new ScenarioCluster(topology);
        cluster.World.StartAll();
        client = topology.NamesOf(Role.Client)[0];
        Ask(cluster, client, Put("first", "1"), RequestKind.Write);
        learner = cluster.Node<Learner>(topology.NamesOf(Role.Learner)[0]);
        cluster.Run(2_000);
        return cluster;
    }

    private static ClientResponse Ask(ScenarioCluster cluster, string client, Operation operation, RequestKind kind) =>
        cluster.Await(cluster.Send(client, new ClientRequest(0, RoleFixture.Encoded(operation), kind, 30_000)));
}
