using Paxos.Consensus.Gossip;
using Paxos.Consensus.Reports;
using Paxos.Primitives.Encoding;
using Paxos.Simulator.Health;

namespace Paxos.Simulator.Tests.Scenarios;

[Trait("Rule", "U3")]
public sealed class VersionScenarios : IDisposable
{
    private const string Previous = "0.8.0";
    private const string Newest = "0.9.0";

    private readonly ScenarioCluster cluster = new(Topology.Apart(proposers: 1, acceptors: 3, learners: 2, clients: 1));

    private IEnumerable<ClusterVersion?> Known =>
        cluster.World.Processes.Where(process => process.IsUp).Select(process => process.Membership!.ClusterVersion);

    public void Dispose() => cluster.Dispose();

    [Fact]
    public void A_new_cluster_starts_at_the_newest_version_and_every_disk_remembers_it()
    {
        Start(older: null);
        UntilRaised();
        cluster.Run(500);

        foreach (var process in cluster.World.Processes)
        {
            process.Crash(isPowerLost: false);
        }

        foreach (var process in cluster.World.Processes.Where(process => process.Disks.Any()))
        {
            process.Start();
            Assert.Equal(ClusterVersion.Newest, process.Membership!.ClusterVersion);
        }
    }

    [Theory]
    [InlineData("acceptor3")]
    [InlineData("learner2")]
    [InlineData("client1")]
    [InlineData("proposer1")]
    public void One_older_member_keeps_the_previous_version_and_its_upgrade_raises_it(string older)
    {
        Start(older);
        AssertStays();

        Restart(older, Newest);

        UntilRaised();
        Write();
    }

    [Theory]
    [InlineData("acceptor3")]
    [InlineData("learner2")]
    public void An_upgraded_member_that_is_absent_keeps_the_version_until_it_returns(string absent)
    {
        Start(older: "client1");
        cluster.World.Find(absent)!.Crash();

        Restart("client1", Newest);
        AssertStays();

        cluster.World.Find(absent)!.Start();
        UntilRaised();
    }

    [Fact]
    public void A_member_that_has_not_started_since_all_were_down_keeps_the_version()
    {
        Start(older: "learner2");
        foreach (var process in cluster.World.Processes)
        {
            process.Crash();
        }

        foreach (var process in cluster.World.Processes.Where(process => process.Name != "learner2"))
        {
            process.Start();
        }

        AssertStays();
    }

    [Fact]
    public void A_last_member_that_fails_soon_after_its_upgrade_can_go_back()
    {
        Start(older: "learner2");

        Restart("learner2", Newest);
        cluster.Run(3_000);
        Restart("learner2", Previous);

        AssertStays();
    }

    [Fact]
    public void A_last_member_that_is_not_ready_keeps_the_version()
    {
        Start(older: "learner2");
        Restart("learner2", Newest);
        var membership = cluster.World.Find("learner2")!.Membership!;

        membership.SetHints(MemberHints.None with { Health = new() { Conditions = new([new(NodeCondition.CatchingUp)]) } });
        AssertStays();

        membership.SetHints(MemberHints.None);
        UntilRaised();
    }

    [Theory]
    [InlineData(null, "0.8.0")]
    [InlineData("learner2", "0.7.0")]
    public void A_client_node_that_is_too_old_gets_no_response_and_is_named(string? older, string program)
    {
        var claims = new Claims(cluster.World, syncMilliseconds: 0);
        Start(older);
        cluster.RunUntil(() => Known.All(it => it == (older is null ? ClusterVersion.Newest : ClusterVersion.Previous)), "all know it");

        Restart("client1", program);
        cluster.Run(3_000);
        var write = cluster.Write("late");
        cluster.Run(5_000);

        Assert.False(cluster.IsDone(write));
        Assert.Contains("upgrade client1", claims.Of(cluster.World.Find("learner1")!).Cluster.Sentence, StringComparison.Ordinal);
    }

    private void Start(string? older)
    {
        foreach (var process in cluster.World.Processes)
        {
            process.Version = process.Name == older ? Previous : Newest;
        }

        cluster.World.StartAll();
        Write();
    }

    private void Restart(string name, string version)
    {
        var process = cluster.World.Find(name)!;
        process.Crash();
        process.Version = version;
        process.Start();
    }

    private void Write()
    {
        var write = cluster.Write("value");
        cluster.RunUntil(() => cluster.IsDone(write), "a write is answered");
    }

    private void UntilRaised() => cluster.RunUntil(() => Known.All(it => it == ClusterVersion.Newest), "every member knows the version");

    private void AssertStays()
    {
        cluster.Run(30_000);
        Write();
        Assert.All(Known, version => Assert.Equal(ClusterVersion.Previous, version));
    }
}
