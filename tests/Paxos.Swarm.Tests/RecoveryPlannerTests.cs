using Paxos.Deployment.Resource;
using Paxos.Swarm.Rollout.Planning;

namespace Paxos.Swarm.Tests;

/// <summary>Through recoveries, their reverts and lost swarms, no store takes the place of another unasked.</summary>
public sealed class RecoveryPlannerTests : SimulatedSwarmTests
{
    private static readonly DeploymentOptions FromSnapshot = Usual with { Recovery = RecoverySource.Snapshot, Snapshot = "upload" };
    private static readonly DeploymentOptions FromNothing = Usual with { Recovery = RecoverySource.Empty };

    [Fact]
    public void Hosts_that_were_installed_anew_form_no_empty_store_until_the_owner_asks()
    {
        var store = Start(On("123", "12"));
        Swarm.RemoveStack();
        Array.ForEach(SimulatedSwarm.HostNames, Swarm.Reinstall);

        Assert.Null(TryDeploy(On("123", "12")));
        Assert.Null(Swarm.Serving);
        Assert.Null(TryDeploy(On("123", "12"), FromNothing));

        Assert.NotEqual(store, Swarm.Serving ?? store);
    }

    [Fact]
    public void A_recovery_is_refused_while_the_store_serves_or_a_host_is_down()
    {
        Start(At("123", "12"));
        Assert.Contains("'paxos' serves", TryDeploy(At("123", "12"), FromSnapshot), StringComparison.Ordinal);
        Swarm.Down.UnionWith(["n2", "n3"]);
        Assert.Contains("can run acceptor2, acceptor3, learner2", TryDeploy(At("123", "12"), FromSnapshot), StringComparison.Ordinal);
        Assert.Contains("exactly one source", TryDeploy(At("144", "14"), Usual with { Recovery = 0 }), StringComparison.Ordinal);
        Assert.Contains("version 0.8.0 cannot", TryDeploy(At("144", "14", "0.8.0"), FromSnapshot), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_store_that_cannot_be_asked_is_replaced_only_if_Swarm_knows_that_too_few_nodes_run(bool isSilent)
    {
        var store = Start(On("123", "12"));
        Swarm.Unasked = isSilent ? ClusterHealth.Silent("no node responds") : NoWay;
        Swarm.Down.Add("n3");
        Assert.Contains("'paxos' may serve", TryDeploy(On("144", "14"), FromNothing), StringComparison.Ordinal);
        Assert.Equal(store, Swarm.Serving);

        Swarm.Down.Add("n2");

        Assert.Null(TryDeploy(On("144", "14"), FromNothing));
    }

    [Fact]
    public void Volumes_that_do_not_exist_form_no_empty_store()
    {
        Start(On("123", "12"));
        Swarm.RemoveStack();

        Assert.Null(TryDeploy(On("123", "12"), Usual with { Recovery = RecoverySource.Volumes, Volumes = 7 }));
        Swarm.RemoveStack();
        Assert.Null(TryDeploy(On("123", "12")));

        Assert.Null(Swarm.Serving);
    }

    [Theory]
    [InlineData(null)]
    [InlineData("n1")]
    public void A_new_swarm_finds_the_last_store_from_any_manager(string? manager)
    {
        Start(At("123", "12"));
        Swarm.RemoveStack();
        Swarm.Deploy(At("123", "12"), FromNothing, NewFolder);
        var store = Swarm.Serving;
        Swarm.LoseSwarm();
        Swarm.Manager = manager;

        Assert.Equal(store, Start(At("123", "12")));
    }

    [Fact]
    public void A_new_swarm_that_mixes_up_its_hosts_forms_no_empty_store()
    {
        var store = Start(At("123", "12"));
        Swarm.LoseSwarm();

        TryDeploy(At("231", "34"));
        Assert.Null(Swarm.Serving);
        Swarm.RemoveStack();

        Assert.Equal(store, Start(At("123", "12")));
    }

    [Fact]
    public void Services_on_other_volumes_than_the_recorded_ones_are_not_rolled_into_that_store()
    {
        Start(At("123", "12", "0.8.0"));
        Swarm.RecordRecovery(7);

        Assert.Contains("runs on the volumes original", TryDeploy(At("123", "12", "0.8.0")), StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(Seeds))]
    public void After_recoveries_reverts_and_lost_swarms_only_the_store_that_was_chosen_last_serves(int seed)
    {
        var random = new Random(seed);
        var layout = seed % 2 == 0 ? NodeLayout.Combined : NodeLayout.Separate;

        // Nodes of 0.8.0 leave no stamps, so only a manager with volumes knows of their recoveries.
        var hasStamps = seed % 4 != 3;
        var names = "123".ToCharArray();
        Swarm = new(layout) { Manager = "n1" };
        var stores = new Dictionary<long, string> { [0] = Start(File()) };
        var chosen = 0L;
        for (var step = 0; step < 30; step++)
        {
            Action[] events =
            [
                Swarm.RemoveStack, Swarm.LoseSwarm, () => Swarm.Unasked = NoWay, () => Swarm.Unasked = null, Rename,
                () => Swarm.Manager = hasStamps && random.Next(2) == 0 ? null : "n1",
            ];
            events[random.Next(events.Length)]();
            var earlier = Usual with { Recovery = RecoverySource.Volumes, Volumes = stores.Keys.ElementAt(random.Next(stores.Count)) };
            var options = new[] { Usual, Usual, FromNothing, earlier }[random.Next(4)];
            var served = Swarm.Serving;
            var refusal = TryDeploy(File(), options);
            if (refusal is null && options.Recovery is not null)
            {
                Assert.True(served is null, $"Step {step} has replaced a store that served.");
                chosen = Swarm.Record!.Recovery;
                Assert.True(options == earlier || (!stores.ContainsValue(Swarm.Serving!) && stores.TryAdd(chosen, Swarm.Serving!)));
            }

            Assert.Equal(stores[chosen], refusal is null ? Swarm.Serving : Swarm.Serving ?? stores[chosen]);
        }

        PaxosCluster File() => At(new(names), new(names[..2]), hasStamps ? "0.9.0" : "0.8.0", layout);

        // The hosts n1 to n3 take the names n5 to n7, and back.
        void Rename()
        {
            var host = random.Next(names.Length);
            names[host] = (char)(names[host] < '5' ? names[host] + 4 : names[host] - 4);
            Swarm.Rename(SimulatedSwarm.HostNames[host], $"n{names[host]}");
        }
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void No_deployment_makes_an_interrupted_recovery_serve_before_it_has_its_snapshot(bool removesStack)
    {
        Assert.Null(TryDeploy(At("123", "12"), FromSnapshot));
        if (removesStack)
        {
            Swarm.RemoveStack();
        }

        TryDeploy(At("123", "12"));

        Assert.Equal((null, true), (Swarm.Serving, Swarm.AwaitsSnapshot));
        var first = Swarm.Record!.Recovery;
        Swarm.Unasked = ClusterHealth.Silent("client1 cannot serve now: the cluster serves nobody until it is restored");
        Assert.Null(TryDeploy(At("123", "12"), FromSnapshot));
        Assert.NotEqual(first, Swarm.Record!.Recovery);
    }

    // Applications may have written since.
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_recovery_that_was_interrupted_after_its_upload_is_not_repeated_and_deployments_finish_it(bool removesStack)
    {
        Assert.Null(TryDeploy(At("123", "12"), FromSnapshot));
        Swarm.Upload();
        var store = Swarm.Serving;
        Assert.Contains("'paxos' serves", TryDeploy(At("123", "12"), FromSnapshot), StringComparison.Ordinal);
        if (removesStack)
        {
            Swarm.RemoveStack();
        }

        Assert.Null(TryDeploy(At("123", "12")));
        Assert.Null(TryDeploy(At("123", "12")));

        Assert.NotNull(store);
        Assert.Equal((store, false, false), (Swarm.Serving, Swarm.AwaitsSnapshot, Swarm.Record!.IsRestoring));
    }

    [Fact]
    public void A_store_that_an_earlier_version_had_begun_to_fill_must_be_recovered_again()
    {
        Start(At("123", "12"));
        Swarm.RecordPartialStore();

        Assert.Contains("has not restored its snapshot", TryDeploy(At("123", "12")), StringComparison.Ordinal);
        Assert.Null(TryDeploy(At("123", "12"), FromSnapshot));
    }
}
