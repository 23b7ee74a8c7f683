using Grpc.Core;
using Grpc.Net.Client;
using Paxos.Etcd.Tests.Servers;
using Paxos.Etcd.Tests.Transcripts;
using Paxos.Node.Protos.Etcd;
using Paxos.Processes;
using Xunit.Abstractions;

namespace Paxos.Etcd.Tests.Clients;

/// <summary>etcd's procedures for members, by etcdctl, on processes with all roles.</summary>
public sealed class MemberTests(ITestOutputHelper output)
{
    private const string NotInSync = "can only promote a learner member which is in sync with leader";

    [Fact]
    public async Task One_member_grows_to_three_and_shrinks_to_another_one_and_each_keeps_its_id()
    {
        await using var server = await PaxosServer.StartAsync();
        var cluster = server.Cluster;
        var first = cluster["node1"];
        var second = cluster.Newcomer(PaxosServer.Place(2));
        var third = cluster.Newcomer(PaxosServer.Place(3));
        using var admin = new AcceptorsAdmin(cluster, first);
        await RunAsync(first, "put before 1");
        var firstId = await IdOfAsync(first, "node1");

        var secondId = await AddAsync(first, second);
        var thirdId = await AddAsync(first, third, " --learner");
        await AssertRefusedAsync(first, $"member promote {thirdId}", NotInSync);
        second.Start();
        third.Start();
        await cluster.UntilAsync("both have started", async () => (await ListAsync(first)).All(member => member.ClientURLs.Count > 0));
        Assert.Equal(["node1", "node2"], (await admin.UntilCompleteAsync(1)).Names);
        Assert.Equal("node3", Assert.Single(await ListAsync(first), member => member.IsLearner).Name);

        await cluster.UntilReadyAsync(second);
        await RunAsync(second, $"member promote {thirdId}");
        await cluster.UntilReadyAsync(third);
        Assert.Equal(
            [("node1", firstId, false), ("node2", secondId, false), ("node3", thirdId, false)],
            (await ListAsync(third)).Select(member => (member.Name, $"{member.ID:x}", member.IsLearner)));

        // The first removes itself, and still answers clients.
        await RunAsync(first, $"member remove {firstId}");
        await RunAsync(first, "put 0 0");
        await first.StopAsync();
        await RunAsync(third, $"member remove {secondId}");
        await second.KillAsync();

        await RunAsync(third, "put after 2");
        Assert.Equal("after\n2\nbefore\n1\n", await RunAsync(third, "get a z"));
        Assert.Equal(thirdId, $"{Assert.Single(await ListAsync(third)).ID:x}");
    }

    [LongFact]
    public async Task A_failed_member_is_removed_added_and_started_empty_and_has_its_new_id_after_a_restart()
    {
        await using var server = await PaxosServer.StartAsync(processes: 3);
        var cluster = server.Cluster;
        var failed = await cluster.LeaderAsync();
        var asked = cluster.Nodes.First(node => node != failed);
        var other = cluster.Nodes.Last(node => node != failed);
        using var admin = new AcceptorsAdmin(cluster, asked);
        await RunAsync(asked, "put before 1");
        var oldId = await IdOfAsync(asked, failed.Name);
        await failed.KillAsync();

        await AssertRefusedAsync(asked, $"member remove {await IdOfAsync(asked, other.Name)}", "unhealthy cluster");
        await RunAsync(asked, $"member remove {oldId}");
        var newId = await AddAsync(asked, failed);
        await failed.StartBlankAsync();
        await admin.UntilCompleteAsync(2);
        await Task.WhenAll(cluster.Nodes.Select(node => node.KillAsync()));
        cluster.StartMissing();
        await cluster.UntilReadyAsync();
        await other.KillAsync();

        await RunAsync(failed, "put after 2");
        Assert.Equal("after\n2\nbefore\n1\n", await RunAsync(failed, "get a z"));
        Assert.NotEqual(oldId, newId);
        Assert.Equal(newId, await IdOfAsync(failed, failed.Name));
    }

    [Fact]
    public async Task A_member_that_never_starts_blocks_nothing_and_mistakes_get_the_texts_of_etcd()
    {
        await using var server = await PaxosServer.StartAsync();
        var node = server.Cluster["node1"];
        var own = await IdOfAsync(node, "node1");
        var (url, otherUrl) = ($"http://{node.PeerAddress}", $"http://127.0.0.1:{FreePorts.Take()}");

        var id = await AddAsync(node, server.Cluster.Newcomer(PaxosServer.Place(2)));
        await RunAsync(node, "put foo bar");
        await RunAsync(node, $"member update {id} --peer-urls={otherUrl}");
        await RunAsync(node, $"member update {own} --peer-urls={url}");
        Assert.Contains($"{id}, unstarted, , {otherUrl}, , false", await RunAsync(node, "member list"), StringComparison.Ordinal);

        await AssertRefusedAsync(node, $"member add twin --peer-urls={url}", "Peer URLs already exists");
        await AssertRefusedAsync(node, $"member add twin --peer-urls={otherUrl}", "Peer URLs already exists");
        await AssertRefusedAsync(node, $"member update {id} --peer-urls={url}", "Peer URLs already exists");
        await AssertRefusedAsync(node, "member add wrong --peer-urls=http://127.0.0.1:65536", "given member URLs are invalid");
        await AssertRefusedAsync(node, $"member promote {own}", "can only promote a learner member");
        await AssertRefusedAsync(node, $"member remove {own}", "re-configuration failed due to not enough started members");

        await RunAsync(node, $"member remove {id}");
        await AssertRefusedAsync(node, $"member remove {id}", "member not found");
        await AssertRefusedAsync(node, $"member promote {id}", "member not found");
        await AssertRefusedAsync(node, $"member update {id} --peer-urls={otherUrl}", "member not found");
        Assert.Single(await ListAsync(node));
    }

    [LongFact]
    public async Task A_learner_that_has_stopped_is_not_promoted_until_it_runs_at_its_new_address()
    {
        await using var server = await PaxosServer.StartAsync();
        var cluster = server.Cluster;
        var node = cluster["node1"];
        var lost = cluster.Newcomer(PaxosServer.Place(2));
        var found = cluster.Newcomer(PaxosServer.Place(3));
        using var admin = new AcceptorsAdmin(cluster, node);
        var id = await AddAsync(node, lost, " --learner");
        lost.Start();
        await admin.UntilAsync("the learner has started", state => state.Expected.Members is [{ Name: "node2" }]);
        await lost.KillAsync();
        await admin.UntilAsync("the leader misses it", state => state.Disks.Count == 1);

        await AssertRefusedAsync(node, $"member promote {id}", NotInSync);
        await RunAsync(node, $"member update {id} --peer-urls=http://{found.PeerAddress}");
        found.Start();
        await admin.UntilAsync("the learner has started again", state => state.Expected.Members is [{ Name: "node3" }]);
        await RunAsync(node, $"member promote {id}");

        Assert.Equal(["node1", "node3"], (await admin.UntilCompleteAsync(1)).Names);
    }

    [LongFact]
    public async Task Members_that_are_added_at_once_are_all_kept_and_a_client_node_is_not_removed()
    {
        await using var server = await PaxosServer.StartAsync();
        var cluster = server.Cluster;
        var client = cluster.Newcomer(PaxosServer.Place(2) with { Roles = "client", HasDisk = false });
        client.Start();
        await cluster.UntilReadyAsync(client);

        var ids = await Task.WhenAll(
            Enumerable.Range(3, 5).Select(number => AddAsync(client, cluster.Newcomer(PaxosServer.Place(number)))));

        var unstarted = (await ListAsync(client)).Where(member => member.Name.Length == 0);
        Assert.Equal(ids.Order(), unstarted.Select(member => $"{member.ID:x}").Order());
        await AssertRefusedAsync(
            client,
            $"member remove {await IdOfAsync(client, "node2")}",
            "only members that vote are removed by this call, and this one is a client node: stop it, and it leaves the list");
    }

    // etcdctl 3.4 cannot ask for a linearizable list.
    private static async Task<IReadOnlyList<Member>> ListAsync(ClusterNode node)
    {
        using var channel = GrpcChannel.ForAddress($"http://{node.Host}:{node.ClientPort}");
        var options = new CallOptions(deadline: DateTime.UtcNow + ProcessCluster.Timeout);
        return (await new Cluster.ClusterClient(channel).MemberListAsync(new MemberListRequest { Linearizable = true }, options)).Members;
    }

    private static async Task<string> IdOfAsync(ClusterNode node, string name) =>
        $"{(await ListAsync(node)).Single(member => member.Name == name).ID:x}";

    // It prints "Member ID added to cluster …".
    private async Task<string> AddAsync(ClusterNode node, ClusterNode added, string options = "") =>
        (await RunAsync(node, $"member add {added.Name} --peer-urls=http://{added.PeerAddress}{options}"))
            .Split(' ', StringSplitOptions.RemoveEmptyEntries)[1];

    private async Task<string> RunAsync(ClusterNode node, string command)
    {
        var outcome = await TryAsync(node, command);
        Assert.True(outcome.ExitCode == 0, $"{command}: {outcome.Error}\n{node.LogTail(20)}");
        return outcome.Output;
    }

    private async Task AssertRefusedAsync(ClusterNode node, string command, string text) =>
        Assert.Contains($" etcdserver: {text}\n", (await TryAsync(node, command)).Error, StringComparison.Ordinal);

    private async Task<Outcome> TryAsync(ClusterNode node, string command)
    {
        var outcome = await new Etcdctl().RunAsync(
            [$"--endpoints={node.Host}:{node.ClientPort}", "--command-timeout=30s", .. command.Split(' ')], input: "", lines: null);
        output.WriteLine($"{DateTime.UtcNow:HH:mm:ss.f} {node.Name}: etcdctl {command}\n{outcome.Output}{outcome.Error}");
        return outcome;
    }
}
