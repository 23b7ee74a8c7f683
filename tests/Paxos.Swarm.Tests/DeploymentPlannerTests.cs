using Paxos.Deployment;
using Paxos.Deployment.Resource;
using Paxos.Swarm.Rollout.Planning;

namespace Paxos.Swarm.Tests;

/// <summary>After any accepted edit the store that had data serves, or none does. No replaced credential works again.</summary>
public sealed class DeploymentPlannerTests : SimulatedSwarmTests
{
    [Theory]
    [InlineData("213", "12", "is in the volumes of acceptor1 on n1, acceptor2 on n2, acceptor3 on n3, learner1 on n1, learner2 on n2.")]
    [InlineData("123", "23", "leaves too many of them behind")]
    [InlineData("1", "12", "leaves too many of them behind")]
    [InlineData("124", "14", null)]
    public void A_removed_stack_comes_back_only_where_its_data_is(string acceptors, string learners, string? refusal)
    {
        var store = Start(On("123", "12"));
        Swarm.RemoveStack();

        var failure = TryDeploy(On(acceptors, learners));

        Assert.Contains(refusal ?? "accepted", failure ?? "accepted", StringComparison.Ordinal);
        Assert.Equal(refusal is null ? store : null, Swarm.Serving);
    }

    [Theory]
    [InlineData("124", "12")]
    [InlineData("123", "14")]
    public void No_node_leaves_its_volume_for_a_host_that_is_down(string acceptors, string learners)
    {
        Start(On("123", "12"));
        Swarm.Down.Add("n4");

        var failure = TryDeploy(On(acceptors, learners), new(AllowsDowntime: true));

        Assert.Contains("would move to a host that is down", failure, StringComparison.Ordinal);
    }

    [Fact]
    public void The_only_learner_does_not_move()
    {
        Start(On("123", "1"));

        Assert.Contains("Add a second learner first.", TryDeploy(On("123", "2")), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Hosts_that_were_renamed_keep_their_disks(bool removesStack)
    {
        var store = Start(On("123", "12"));
        Swarm.Rename("n1", "n5");
        Swarm.Rename("n2", "n6");
        if (removesStack)
        {
            Swarm.RemoveStack();
        }

        Assert.Null(TryDeploy(On("563", "56")));

        Assert.Equal(store, Swarm.Serving);
    }

    [Theory]
    [InlineData("123", typeof(SetUsers))]
    [InlineData("563", typeof(ChangeServices))]
    public void Users_are_set_first_unless_renamed_hosts_are_about_to_stop_the_store(string hosts, Type first)
    {
        Start(Closed("123", "1"));
        Swarm.Rename("n1", $"n{hosts[0]}");
        Swarm.Rename("n2", $"n{hosts[1]}");
        Swarm.Unasked = new(Fact.Yes, "Swarm has not stopped the nodes yet");

        Assert.Null(TryDeploy(Closed(hosts, "2")));

        Assert.IsType(first, Swarm.FirstChange);

        static PaxosCluster Closed(string names, string label)
        {
            var cluster = WithTls(On(names, names[..2]));
            var template = cluster.Spec.PodTemplate with { Labels = new Dictionary<string, string> { ["edit"] = label } };
            return cluster with { Spec = cluster.Spec with { Auth = new() { Enabled = true }, PodTemplate = template } };
        }
    }

    [Fact]
    public void A_store_that_cannot_be_asked_loses_no_learner_and_no_needed_host()
    {
        Start(At("123", "12"));
        Swarm.Unasked = NoWay;
        Assert.Contains("learner2 would be removed", TryDeploy(At("123", "1")), StringComparison.Ordinal);
        Swarm.Down.Add("n1");

        var failure = TryDeploy(At("123", "1"), new(AllowsDowntime: true));

        Assert.Contains("The store would stop", failure, StringComparison.Ordinal);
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
        Swarm.Deploy(cluster, Usual, new(Swarm.Deploy(cluster, Usual, NewFolder), "second", ["ca"]));
        Swarm.RemoveStack();

        var failure = TryDeploy(cluster, Usual, new(generation, digest, [authority]));

        Assert.Equal(isAccepted, failure is null);
        Assert.Equal(isAccepted ? digest : "second", Swarm.Credentials);
    }

    [Fact]
    [Trait("Area", "slow")]
    public void Every_field_is_changed_and_changed_back_or_refused() => Assert.All(FieldChanges.Paths.Select(FieldChanges.Of), change =>
    {
        Swarm = new();
        var store = Start(FieldChanges.Base);

        foreach (var resource in new[] { change.Before, change.After, change.Before, FieldChanges.Base })
        {
            TryDeploy(resource);
            Assert.Equal(store, Swarm.Serving);
        }
    });

    [Theory]
    [MemberData(nameof(Seeds))]
    public void Edits_removals_lost_hosts_and_older_files_never_cost_the_store_or_revive_a_credential(int seed)
    {
        var random = new Random(seed);
        var layout = seed % 2 == 0 ? NodeLayout.Combined : NodeLayout.Separate;
        Swarm = new(layout);
        var files = new List<PaxosCluster> { WithTls(On("123", "12", layout)) };
        var folders = new List<CredentialsRecord> { NewFolder with { Generation = Swarm.Deploy(files[0], Usual, NewFolder) } };
        var (store, revoked) = (Swarm.Serving, new HashSet<string?>());
        for (var step = 0; step < 30; step++)
        {
            Disturb(random);
            files.Add(random.Next(3) == 0 ? files[random.Next(files.Count)] : Edit(files[^1], random));
            var copy = random.Next(3) == 0 ? random.Next(folders.Count) : folders.Count - 1;
            var folder = random.Next(3) == 0 ? folders[copy] with { Digest = $"edit {step}" } : folders[copy];
            var (served, credentials) = (Swarm.Serving, Swarm.Credentials);
            var options = new DeploymentOptions(AllowsDowntime: random.Next(8) == 0);
            if (TryDeploy(files[^1], options, folder) is null)
            {
                folders.Add(folder with { Generation = Swarm.Record!.Credentials!.Generation });
                Assert.True(served is null || Swarm.Serving is not null || options.AllowsDowntime, $"Step {step} has stopped the store.");
            }

            revoked.UnionWith(credentials == Swarm.Credentials ? [] : [credentials]);
            Assert.DoesNotContain(Swarm.Credentials, revoked);
            Assert.Equal(store, Swarm.Serving ?? store);
        }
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
                Swarm.RemoveStack();
                break;
            case 1:
                Swarm.Down.Add(SimulatedSwarm.HostNames[random.Next(SimulatedSwarm.HostNames.Length)]);
                break;
            case 2 or 3:
                Swarm.Down.Clear();
                break;
        }

        Swarm.Settle();
    }
}
