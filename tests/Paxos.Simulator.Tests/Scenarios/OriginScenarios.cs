using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;
using Paxos.Serving.Messages;
using Paxos.Serving.Roles;
using Paxos.Store;
using Paxos.Store.Engine;
using Paxos.Testing.Store;

namespace Paxos.Simulator.Tests.Scenarios;

/// <summary>A new cluster begins from an earlier state.</summary>
public sealed class OriginScenarios
{
    private static readonly Topology Documented = Topology.Apart(proposers: 3, acceptors: 3, learners: 3, clients: 1);
    private static readonly string[] Learners = ["learner1", "learner2", "learner3"];

    public static TheoryData<ulong> Seeds => [.. Enumerable.Range(1, TestRun.IsLong ? 25 : 6).Select(seed => (ulong)seed)];

    [Theory]
    [MemberData(nameof(Seeds))]
    [Trait("Rule", "O1")]
    [Trait("Area", "slow")]
    public void O1_Learners_with_different_sources_begin_from_one_of_them_whatever_crashes_meanwhile(ulong seed)
    {
        using var cluster = new ScenarioCluster(Documented, seed);
        var random = new Prng(seed);
        Array.ForEach(Learners, name => cluster.World.Origins[name] = Source(name));
        cluster.Lose(_ => random.Chance(0.05));
        cluster.World.StartAll();
        var early = cluster.Write("early");
        for (var crash = 0; crash < 12; crash++)
        {
            cluster.Run(random.Next(0, 400));
            var victim = cluster.World.Processes.Where(process => !process.Plan.Has(Role.Client)).ElementAt((int)random.Next(0, 8));
            victim.Crash();
            victim.Start();
        }

        cluster.Heal();
        cluster.Run(20_000);

        var values = WriteAndRead(cluster, "late");
        Assert.True(cluster.IsDone(early));
        Assert.Contains(values[0], Learners);
        Assert.Equal(["early", "late"], values.Skip(1));
        AssertEqualLearners(cluster);
    }

    [Theory]
    [MemberData(nameof(Seeds))]
    [Trait("Rule", "O1")]
    [Trait("Area", "slow")]
    public void O1_An_empty_beginning_holds_without_a_write_whatever_the_source_has_later(ulong seed)
    {
        using var cluster = new ScenarioCluster(Documented, seed);
        Array.ForEach(Learners, name => cluster.World.Origins[name] = _ => new OriginNotLoaded("unreachable"));
        cluster.World.Origins["learner1"] = _ => OriginLoaded.CreateEmpty();
        cluster.Lose(envelope => envelope.Message is OfferRequest);
        cluster.World.StartAll();
        cluster.RunUntil(() => cluster.World.Learners().Any(learner => !learner.Store.IsBlank), "a learner has begun");

        foreach (var name in Learners)
        {
            cluster.World.Origins[name] = Source("another cluster's");
            cluster.World.Find(name)!.Crash();
            cluster.World.Find(name)!.Start();
        }

        cluster.Run(5_000);

        Assert.Equal(["first"], WriteAndRead(cluster, "first"));
        AssertEqualLearners(cluster);
    }

    [Fact]
    [Trait("Rule", "O1")]
    public void O1_A_store_with_data_is_not_begun_again()
    {
        using var cluster = ScenarioCluster.Running(Documented);
        var late = (OriginLoaded)Source("old")(new LoadOrigin(null));

        cluster.Deliver(new("learner1", Role.Learner), new(cluster.Leaders().Single(), Role.Proposer), new Submit([late.Command]));
        cluster.Run(1_000);

        Assert.Contains(cluster.Sent, sent => sent.Message is Accept { Batches: [{ Commands: [BeginFrom] }] });
        Assert.Equal(["first", "second"], WriteAndRead(cluster, "second"));
        AssertEqualLearners(cluster);
    }

    [Fact]
    [Trait("Rule", "O2")]
    public void O2_Learners_without_the_state_apply_nothing_behind_it_until_they_have_a_snapshot()
    {
        using var cluster = new ScenarioCluster(Documented);
        cluster.World.Origins["learner1"] = Source("old");
        cluster.World.Origins["learner2"] = _ => new OriginNotLoaded("no such bucket");
        cluster.Lose(envelope => envelope.Message is OfferRequest);
        cluster.World.StartAll();
        cluster.Run(5_000);

        Assert.Equal(["old", "new"], WriteAndRead(cluster, "new"));
        Assert.All(Learners[1..], name => Assert.True(cluster.Node<Learner>(name) is { Store.IsBlank: true, NotReadyReason.Length: > 0 }));
        cluster.Heal();
        cluster.Run(20_000);

        AssertEqualLearners(cluster);
    }

    [Fact]
    public void The_frames_of_the_old_cluster_count_for_nothing_in_the_new_one()
    {
        using var old = ScenarioCluster.Running(Documented, seed: 1);
        using var cluster = new ScenarioCluster(Documented, seed: 2);
        Array.ForEach(Learners, name => cluster.World.Origins[name] = Source("restored"));
        cluster.World.StartAll();
        cluster.RunUntil(() => cluster.Leaders().Count == 1, "the new cluster has formed");

        for (var round = 0; round < 20; round++)
        {
            var seen = old.Sent.Count;
            WriteAndRead(old, $"old {round}");
            foreach (var frame in old.Sent.Skip(seen).Where(frame => frame.ClusterId != 0))
            {
                cluster.World.Find(frame.To.Name)!.Arrive(frame);
            }

            cluster.Run(50);
        }

        Assert.Equal(["restored", "new"], WriteAndRead(cluster, "new"));
        AssertEqualLearners(cluster);
    }

    // A host that has one state, and so cannot give any other.
    private static Func<LoadOrigin, Message> Source(string value) => request =>
    {
        var store = new KeyValueStore();
        var origin = new Origin(7, new Slot(90), 2, (ulong)value[^1], NextRevision: 1_000);
        store.Apply(new AppendOperation(System.Text.Encoding.UTF8.GetBytes(value)));
        OriginStep.Prepare(store, origin.NextRevision, keepsTimeLeft: false);
        return (request.Decided ?? origin) == origin
            ? new OriginLoaded(new BeginFrom(origin, new byte[BeginFrom.TokenKeyBytes]), store)
            : new OriginNotLoaded("another state");
    };

    private static IReadOnlyList<string> WriteAndRead(ScenarioCluster cluster, string value)
    {
        var write = cluster.Write(value);
        cluster.RunUntil(() => cluster.IsDone(write), "the write is answered");
        var read = cluster.ReadAll();
        cluster.RunUntil(() => cluster.IsDone(read), "the read is answered");
        return cluster.ValuesOf(read);
    }

    private static void AssertEqualLearners(ScenarioCluster cluster)
    {
        cluster.Run(1_000);
        Assert.All(cluster.World.Learners(), learner => Assert.Empty(learner.NotReadyReason));
        Assert.Single(cluster.World.Learners().Select(learner => learner.Store.Digest()).Distinct());
    }
}
