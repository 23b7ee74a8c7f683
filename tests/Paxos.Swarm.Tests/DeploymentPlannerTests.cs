using Paxos.Administration.Failures;
using Paxos.Deployment;
using Paxos.Deployment.Resource;
using Paxos.Deployment.Validation;
using Paxos.Swarm.Rollout.Planning;

namespace Paxos.Swarm.Tests;

/// <summary>
/// After any accepted step the store that had data serves, or none does. No empty store takes its place unasked, and no credential that
/// was replaced works again.
/// </summary>
public sealed class DeploymentPlannerTests
{
    private static readonly DeploymentOptions Usual = new(AllowsDowntime: false);
    private static readonly DeploymentOptions FromSnapshot = Usual with { Recovery = RecoverySource.Snapshot, Snapshot = "upload" };
    private static readonly DeploymentOptions FromNothing = Usual with { Recovery = RecoverySource.Empty };
    private static readonly ClusterHealth NoWay = ClusterHealth.Unasked("no way leads to a node");
    private static readonly CredentialsRecord NewFolder = new(Generation: 0, "first", ["ca"]);

    private SimulatedSwarm swarm = new();

    public static TheoryData<int> Seeds => [.. TestRun.Seeds(TestRun.IsLong ? 300 : 8)];

    [Theory]
    [InlineData("213", "12", "is in the volumes of acceptor1 on n1, acceptor2 on n2, acceptor3 on n3, learner1 on n1, learner2 on n2.")]
    [InlineData("123", "23", "leaves too many of them behind")]
    [InlineData("1", "12", "leaves too many of them behind")]
    [InlineData("124", "14", null)]
    public void A_removed_stack_comes_back_only_where_its_data_is(string acceptors, string learners, string? refusal)
    {
        var store = Start(On("123", "12"));
        swarm.RemoveStack();

        var failure = TryDeploy(On(acceptors, learners));

        Assert.Contains(refusal ?? "accepted", failure ?? "accepted", StringComparison.Ordinal);
        Assert.Equal(refusal is null ? store : null, swarm.Serving);
    }

    [Fact]
    public void Hosts_that_were_installed_anew_form_no_empty_store_until_the_owner_asks()
    {
        var store = Start(On("123", "12"));
        swarm.RemoveStack();
        Array.ForEach(SimulatedSwarm.HostNames, swarm.Reinstall);

        Assert.Null(TryDeploy(On("123", "12")));
        Assert.Null(swarm.Serving);
        Assert.Null(TryDeploy(On("123", "12"), FromNothing));

        Assert.NotEqual(store, swarm.Serving ?? store);
    }

    [Theory]
    [InlineData("124", "12")]
    [InlineData("123", "14")]
    public void No_node_leaves_its_volume_for_a_host_that_is_down(string acceptors, string learners)
    {
        Start(On("123", "12"));
        swarm.Down.Add("n4");

        var failure = TryDeploy(On(acceptors, learners), new(AllowsDowntime: true));

        Assert.Contains("would move to a host that is down", failure, StringComparison.Ordinal);
    }

    [Fact]
    public void The_only_learner_does_not_move()
    {
        Start(On("123", "1"));

        Assert.Contains("Add a second learner first.", TryDeploy(On("123", "2")), StringComparison.Ordinal);
    }

    [Fact]
    public void A_recovery_is_refused_while_the_store_serves_or_a_host_is_down()
    {
        Start(At("123", "12"));
        Assert.Contains("'paxos' serves", TryDeploy(At("123", "12"), FromSnapshot), StringComparison.Ordinal);
        swarm.Down.UnionWith(["n2", "n3"]);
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
        swarm.Unasked = isSilent ? ClusterHealth.Silent("no node responds") : NoWay;
        swarm.Down.Add("n3");
        Assert.Contains("'paxos' may serve", TryDeploy(On("144", "14"), FromNothing), StringComparison.Ordinal);
        Assert.Equal(store, swarm.Serving);

        swarm.Down.Add("n2");

        Assert.Null(TryDeploy(On("144", "14"), FromNothing));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Hosts_that_were_renamed_keep_their_disks(bool removesStack)
    {
        var store = Start(On("123", "12"));
        swarm.Rename("n1", "n5");
        swarm.Rename("n2", "n6");
        if (removesStack)
        {
            swarm.RemoveStack();
        }

        Assert.Null(TryDeploy(On("563", "56")));

        Assert.Equal(store, swarm.Serving);
    }

    [Theory]
    [InlineData("123", typeof(SetUsers))]
    [InlineData("563", typeof(ChangeServices))]
    public void Users_are_set_first_unless_renamed_hosts_are_about_to_stop_the_store(string hosts, Type first)
    {
        Start(Closed("123", "1"));
        swarm.Rename("n1", $"n{hosts[0]}");
        swarm.Rename("n2", $"n{hosts[1]}");
        swarm.Unasked = new(Fact.Yes, "Swarm has not stopped the nodes yet");

        Assert.Null(TryDeploy(Closed(hosts, "2")));

        Assert.IsType(first, swarm.FirstChange);

        static PaxosCluster Closed(string names, string label)
        {
            var cluster = WithTls(On(names, names[..2]));
            var template = cluster.Spec.PodTemplate with { Labels = new Dictionary<string, string> { ["edit"] = label } };
            return cluster with { Spec = cluster.Spec with { Auth = new() { Enabled = true }, PodTemplate = template } };
        }
    }

    [Fact]
    public void Volumes_that_do_not_exist_form_no_empty_store()
    {
        Start(On("123", "12"));
        swarm.RemoveStack();

        Assert.Null(TryDeploy(On("123", "12"), Usual with { Recovery = RecoverySource.Volumes, Volumes = 7 }));
        swarm.RemoveStack();
        Assert.Null(TryDeploy(On("123", "12")));

        Assert.Null(swarm.Serving);
    }

    [Theory]
    [InlineData(null)]
    [InlineData("n1")]
    public void A_new_swarm_finds_the_last_store_from_any_manager(string? manager)
    {
        Start(At("123", "12"));
        swarm.RemoveStack();
        swarm.Deploy(At("123", "12"), FromNothing, NewFolder);
        var store = swarm.Serving;
        swarm.LoseSwarm();
        swarm.Manager = manager;

        Assert.Equal(store, Start(At("123", "12")));
    }

    [Fact]
    public void A_new_swarm_that_mixes_up_its_hosts_forms_no_empty_store()
    {
        var store = Start(At("123", "12"));
        swarm.LoseSwarm();

        TryDeploy(At("231", "34"));
        Assert.Null(swarm.Serving);
        swarm.RemoveStack();

        Assert.Equal(store, Start(At("123", "12")));
    }

    [Fact]
    public void A_store_that_cannot_be_asked_loses_no_learner_and_no_needed_host()
    {
        Start(At("123", "12"));
        swarm.Unasked = NoWay;
        Assert.Contains("learner2 would be removed", TryDeploy(At("123", "1")), StringComparison.Ordinal);
        swarm.Down.Add("n1");

        var failure = TryDeploy(At("123", "1"), new(AllowsDowntime: true));

        Assert.Contains("The store would stop", failure, StringComparison.Ordinal);
    }

    [Fact]
    public void Services_on_other_volumes_than_the_recorded_ones_are_not_rolled_into_that_store()
    {
        Start(At("123", "12", "0.8.0"));
        swarm.RecordRecovery(7);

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
        swarm = new(layout) { Manager = "n1" };
        var stores = new Dictionary<long, string> { [0] = Start(File()) };
        var chosen = 0L;
        for (var step = 0; step < 30; step++)
        {
            Action[] events =
            [
                swarm.RemoveStack, swarm.LoseSwarm, () => swarm.Unasked = NoWay, () => swarm.Unasked = null, Rename,
                () => swarm.Manager = hasStamps && random.Next(2) == 0 ? null : "n1",
            ];
            events[random.Next(events.Length)]();
            var earlier = Usual with { Recovery = RecoverySource.Volumes, Volumes = stores.Keys.ElementAt(random.Next(stores.Count)) };
            var options = new[] { Usual, Usual, FromNothing, earlier }[random.Next(4)];
            var served = swarm.Serving;
            var refusal = TryDeploy(File(), options);
            if (refusal is null && options.Recovery is not null)
            {
                Assert.True(served is null, $"Step {step} has replaced a store that served.");
                chosen = swarm.Record!.Recovery;
                Assert.True(options == earlier || (!stores.ContainsValue(swarm.Serving!) && stores.TryAdd(chosen, swarm.Serving!)));
            }

            Assert.Equal(stores[chosen], refusal is null ? swarm.Serving : swarm.Serving ?? stores[chosen]);
        }

        PaxosCluster File() => At(new(names), new(names[..2]), hasStamps ? "0.9.0" : "0.8.0", layout);

        // The hosts n1 to n3 take the names n5 to n7, and back.
        void Rename()
        {
            var host = random.Next(names.Length);
            names[host] = (char)(names[host] < '5' ? names[host] + 4 : names[host] - 4);
            swarm.Rename(SimulatedSwarm.HostNames[host], $"n{names[host]}");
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
            swarm.RemoveStack();
        }

        TryDeploy(At("123", "12"));

        Assert.Equal((null, true), (swarm.Serving, swarm.AwaitsSnapshot));
        var first = swarm.Record!.Recovery;
        swarm.Unasked = ClusterHealth.Silent("client1 cannot serve now: the cluster serves nobody until it is restored");
        Assert.Null(TryDeploy(At("123", "12"), FromSnapshot));
        Assert.NotEqual(first, swarm.Record!.Recovery);
    }

    // Applications may have written since.
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_recovery_that_was_interrupted_after_its_upload_is_not_repeated_and_deployments_finish_it(bool removesStack)
    {
        Assert.Null(TryDeploy(At("123", "12"), FromSnapshot));
        swarm.Upload();
        var store = swarm.Serving;
        Assert.Contains("'paxos' serves", TryDeploy(At("123", "12"), FromSnapshot), StringComparison.Ordinal);
        if (removesStack)
        {
            swarm.RemoveStack();
        }

        Assert.Null(TryDeploy(At("123", "12")));
        Assert.Null(TryDeploy(At("123", "12")));

        Assert.NotNull(store);
        Assert.Equal((store, false, false), (swarm.Serving, swarm.AwaitsSnapshot, swarm.Record!.IsRestoring));
    }

    [Fact]
    public void A_store_that_an_earlier_version_had_begun_to_fill_must_be_recovered_again()
    {
        Start(At("123", "12"));
        swarm.RecordPartialStore();

        Assert.Contains("has not restored its snapshot", TryDeploy(At("123", "12")), StringComparison.Ordinal);
        Assert.Null(TryDeploy(At("123", "12"), FromSnapshot));
    }

    [Theory]
    [InlineData(1, "first", "ca", false)]
    [InlineData(0, "first", "ca", false)]
    [InlineData(1, "edited beside", "ca", false)]
    [InlineData(0, "second", "ca", true)]
    [InlineData(2, "third", "ca", true)]
    [InlineData(0, "made anew", "another", true)]
    public void Only_the_last_folder_and_a_new_one_are_accepted(int generation, string digest, string authority, bool isAccepted)
    {
        var cluster = WithTls(On("123", "12"));
        swarm.Deploy(cluster, Usual, new(swarm.Deploy(cluster, Usual, NewFolder), "second", ["ca"]));
        swarm.RemoveStack();

        var failure = TryDeploy(cluster, Usual, new(generation, digest, [authority]));

        Assert.Equal(isAccepted, failure is null);
        Assert.Equal(isAccepted ? digest : "second", swarm.Credentials);
    }

    [Fact]
    [Trait("Area", "slow")]
    public void Every_field_is_changed_and_changed_back_or_refused() => Assert.All(FieldChanges.Paths.Select(FieldChanges.Of), change =>
    {
        swarm = new();
        var store = Start(FieldChanges.Base);

        foreach (var resource in new[] { change.Before, change.After, change.Before, FieldChanges.Base })
        {
            TryDeploy(resource);
            Assert.Equal(store, swarm.Serving);
        }
    });

    [Theory]
    [MemberData(nameof(Seeds))]
    public void Edits_removals_lost_hosts_and_older_files_never_cost_the_store_or_revive_a_credential(int seed)
    {
        var random = new Random(seed);
        var layout = seed % 2 == 0 ? NodeLayout.Combined : NodeLayout.Separate;
        swarm = new(layout);
        var files = new List<PaxosCluster> { WithTls(On("123", "12", layout)) };
        var folders = new List<CredentialsRecord> { NewFolder with { Generation = swarm.Deploy(files[0], Usual, NewFolder) } };
        var (store, revoked) = (swarm.Serving, new HashSet<string?>());
        for (var step = 0; step < 30; step++)
        {
            Disturb(random);
            files.Add(random.Next(3) == 0 ? files[random.Next(files.Count)] : Edit(files[^1], random));
            var copy = random.Next(3) == 0 ? random.Next(folders.Count) : folders.Count - 1;
            var folder = random.Next(3) == 0 ? folders[copy] with { Digest = $"edit {step}" } : folders[copy];
            var (served, credentials) = (swarm.Serving, swarm.Credentials);
            var options = new DeploymentOptions(AllowsDowntime: random.Next(8) == 0);
            if (TryDeploy(files[^1], options, folder) is null)
            {
                folders.Add(folder with { Generation = swarm.Record!.Credentials!.Generation });
                Assert.True(served is null || swarm.Serving is not null || options.AllowsDowntime, $"Step {step} has stopped the store.");
            }

            revoked.UnionWith(credentials == swarm.Credentials ? [] : [credentials]);
            Assert.DoesNotContain(swarm.Credentials, revoked);
            Assert.Equal(store, swarm.Serving ?? store);
        }
    }

    private static PaxosCluster On(string acceptors, string learners, NodeLayout layout = NodeLayout.Separate)
    {
        var spec = FieldChanges.Base.Spec;
        spec = spec with { Layout = layout, Acceptors = spec.Acceptors with { Replicas = acceptors.Length } };
        return FieldChanges.Base with
        {
            Spec = spec.IsCombined ? spec with { Placement = new() { AcceptorNodes = Names(acceptors) } } : spec with
            {
                Learners = spec.Learners with { Replicas = learners.Length },
                Placement = new() { AcceptorNodes = Names(acceptors), LearnerNodes = Names(learners) },
            },
        };

        static string[] Names(string hosts) => [.. hosts.Select(number => $"n{number}")];
    }

    private static PaxosCluster At(string acceptors, string learners, string version = "0.9.0", NodeLayout layout = NodeLayout.Separate)
    {
        var cluster = On(acceptors, learners, layout);
        return cluster with { Spec = cluster.Spec with { Version = version } };
    }

    private static PaxosCluster WithTls(PaxosCluster cluster) =>
        cluster with { Spec = cluster.Spec with { Tls = new() { Source = TlsSource.Operator } } };

    // Half of the edits concern the hosts, because those decide over data.
    private static PaxosCluster Edit(PaxosCluster cluster, Random random)
    {
        var path = FieldChanges.Paths[random.Next(FieldChanges.Paths.Count)];
        var hosts = On(Draw((random.Next(3) * 2) + 1), Draw(random.Next(1, 4)), cluster.Spec.Layout!.Value);
        return random.Next(2) == 0 ? WithTls(hosts) : WithTls(FieldChanges.Take(cluster, FieldChanges.Of(path).After, path) ?? cluster);

        string Draw(int count) =>
            string.Concat(Enumerable.Range(0, count).Select(index => random.Next(3) > 0 ? (index % 4) + 1 : random.Next(1, 5)));
    }

    private void Disturb(Random random)
    {
        switch (random.Next(8))
        {
            case 0:
                swarm.RemoveStack();
                break;
            case 1:
                swarm.Down.Add(SimulatedSwarm.HostNames[random.Next(SimulatedSwarm.HostNames.Length)]);
                break;
            case 2 or 3:
                swarm.Down.Clear();
                break;
        }

        swarm.Settle();
    }

    private string Start(PaxosCluster cluster)
    {
        swarm.Deploy(cluster, Usual, NewFolder);
        return Assert.IsType<string>(swarm.Serving);
    }

    // Returns why the deployment is refused; null if it is not.
    private string? TryDeploy(PaxosCluster cluster, DeploymentOptions? options = null, CredentialsRecord? folder = null)
    {
        var findings = ClusterRules.Check(cluster).Concat(new SwarmRules(cluster).Check());
        try
        {
            var error = findings.FirstOrDefault(finding => finding.Severity == Severity.Error)?.Text;
            _ = error is null ? swarm.Deploy(cluster, options ?? Usual, folder ?? NewFolder) : 0;
            return error;
        }
        catch (CommandFailure failure)
        {
            return failure.Message;
        }
    }
}
