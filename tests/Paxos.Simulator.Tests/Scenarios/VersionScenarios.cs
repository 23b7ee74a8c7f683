using Paxos.Protocol.Encoding;
using Paxos.Protocol.Gossip;
using Paxos.Protocol.Log;
using Paxos.Protocol.Roles;
using Paxos.Simulator.Health;

namespace Paxos.Simulator.Tests.Scenarios;

[Trait("Rule", "U3")]
public sealed class VersionScenarios : IDisposable
{
    private readonly ScenarioCluster cluster = new(Topology.Apart(proposers: 1, acceptors: 3, learners: 2, clients: 1));

    private IEnumerable<ClusterVersion?> Known => cluster.World.Processes.Select(process => process.Membership!.ClusterVersion);

    public void Dispose() => cluster.Dispose();

    [Fact]
    public void A_new_cluster_starts_at_the_newest_version_and_every_disk_remembers_it()
    {
        Start(older: null);
        cluster.RunUntil(() => Known.All(version => version == ClusterVersion.Newest), "every member knows the version");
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
    public void One_older_member_keeps_the_version_and_its_upgrade_does_not_raise_it(string older)
    {
        Start(older);
        Assert.Equal([$"upgrade {older} from 0.7.0"], FindBlockers());

        Restart(older, "0.8.0");
        Write();
        cluster.RunUntil(() => FindBlockers().Count == 0, "gossip has the upgrade");
        cluster.Run(3_000);

        Assert.All(Known, version => Assert.Equal(ClusterVersion.Initial, version));
    }

    [Theory]
    [InlineData(null, true)]
    [InlineData("client1", false)]
    public void Batches_are_hashed_with_XXH3_once_the_version_has_risen(string? older, bool isRaised)
    {
        Start(older);
        var version = isRaised ? ClusterVersion.Newest : ClusterVersion.Initial;
        cluster.RunUntil(() => cluster.World.Find("proposer1")!.Membership!.ClusterVersion == version, "the leader knows the version");
        var log = cluster.World.Checkers.Log;
        var before = log.Prefix;

        Write();

        Assert.True(log.Prefix > before);
        Assert.Equal(isRaised ? BatchKind.CommandsWithXxHash : BatchKind.Commands, (BatchKind)log.Find(log.Prefix)!.Bytes.Span[0]);
    }

    [Fact]
    public void An_absent_member_is_named()
    {
        Start(older: "learner2");

        cluster.World.Find("learner2")!.Crash();
        cluster.World.Find("acceptor3")!.Crash();
        cluster.Run(20_000);

        Assert.Equal(["start acceptor3", "start learner2"], FindBlockers());
    }

    [Fact]
    public void An_older_client_node_of_a_raised_cluster_gets_no_response_and_is_named()
    {
        var claims = new Claims(cluster.World, syncMilliseconds: 0);
        Start(older: null);
        cluster.RunUntil(() => Known.All(version => version == ClusterVersion.Newest), "every member knows the version");

        Restart("client1", "0.7.0");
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
            process.Version = process.Name == older ? "0.7.0" : "0.8.0";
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

    private List<string> FindBlockers() =>
    [
        .. VersionBlocker.FindAll(cluster.World.Find("learner1")!.Membership!.Members, cluster.Node<Learner>("learner1").Configuration!)
            .Select(blocker => blocker.ToString()),
    ];
}
