using Paxos.Node.Tests.Disk;
using Paxos.Processes;
using Paxos.Processes.Gray;
using Paxos.Processes.Load;

namespace Paxos.Node.Tests.Processes;

/// <summary>Real nodes with TLS, users and an archive, while one link is cut or the leader stutters.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class GrayFailureTests
{
    [RootFact]
    [Trait("Rule", "Q6")]
    public Task Every_member_serves_while_the_link_between_leader_and_follower_is_cut() => RunAsync(isCombined: true, CutAsync);

    [RootFact(IsLong = true)]
    [Trait("Rule", "Q6")]
    public Task Every_client_node_serves_while_one_is_cut_off_from_the_leader() => RunAsync(isCombined: false, CutAsync);

    [RootFact]
    [Trait("Rule", "Q5")]
    public Task A_leader_that_stutters_is_replaced() => RunAsync(isCombined: true, async (cluster, leader) =>
    {
        await using var stutter = new Stutter(leader.ProcessId, _ => (Pause: 900, Work: 150));
        await cluster.Nodes!.UntilAsync("another member leads", async () => await cluster.FindLeaderAsync(except: leader) is not null);
    });

    [RootFact]
    public Task An_uploader_that_is_cut_off_from_the_leader_is_replaced() => RunAsync(isCombined: false, async (cluster, leader) =>
    {
        var nodes = cluster.Nodes!;
        var uploader = await UntilUploaderAsync(nodes, except: null);
        await CutBetweenAsync(leader, cluster.Members.Single(member => member.Name == uploader.Name));
        await UntilUploaderAsync(nodes, except: uploader);
    });

    private static async Task<ClusterNode> UntilUploaderAsync(ProcessCluster nodes, ClusterNode? except)
    {
        ClusterNode? uploader = null;
        await nodes.UntilAsync("a learner uploads", async () =>
        {
            foreach (var learner in nodes.Of("learner").Where(learner => learner != except))
            {
                uploader = (bool?)(await nodes.LookAsync(learner)).Document["archive"]?["uploads"] == true ? learner : uploader;
            }

            return uploader is not null;
        });
        return uploader!;
    }

    private static Task CutAsync(IsolatedCluster cluster, IsolatedMember leader) =>
        CutBetweenAsync(leader, cluster.Serving.First(member => member != leader));

    private static async Task CutBetweenAsync(IsolatedMember leader, IsolatedMember other)
    {
        await other.Network.DropFromAsync([leader.Network.Address]);
        await leader.Network.DropFromAsync([other.Network.Address]);
    }

    private static async Task RunAsync(bool isCombined, Func<IsolatedCluster, IsolatedMember, Task> fault)
    {
        await using var cluster = new IsolatedCluster();
        await cluster.StartAsync(NodeUnderTest.Path, isCombined, hasTls: true, hasArchive: true);
        var nodes = cluster.Nodes!;
        await nodes.EnableUsersAsync();
        await using var load = ClientLoad.Start("gray", nodes.Clients, writers: 3, readers: 3, TimeSpan.FromMilliseconds(20));
        await load.UntilAcknowledgedAsync(20, load.Now);
        var leader = await nodes.LeaderAsync();

        await fault(cluster, cluster.Members.Single(member => member.Name == leader.Name));

        foreach (var client in nodes.Clients)
        {
            await client.ReadRevisionAsync();
        }

        await load.UntilAcknowledgedAsync(50, load.Now);
        await load.StopAsync();
        var verdict = await Audit.CheckAsync(load, nodes.Clients[0]);
        Assert.True(verdict.IsLinearizable, verdict.ToString());
        foreach (var member in cluster.Serving)
        {
            Assert.True(await IsolatedCluster.ServesAsync(member, StoreClient.LongTimeout), member.Name);
        }
    }
}
