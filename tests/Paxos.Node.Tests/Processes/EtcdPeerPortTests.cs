using Grpc.Core;
using Grpc.Net.Client;
using Paxos.Node.Network.Peers;
using Paxos.Node.Protos;
using Paxos.Node.Tests.Cli;
using Paxos.Node.Tests.Disk;
using Paxos.Processes;

namespace Paxos.Node.Tests.Processes;

/// <summary>Two members with etcd's flags and a plaintext peer port, and somebody else who reaches that port.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class EtcdPeerPortTests : IAsyncLifetime, IDisposable
{
    private const string Secret = "a-value-for-members";

    private readonly ScratchFolder folder = new();
    private readonly List<EtcdMember> members = [];

    public async Task InitializeAsync()
    {
        EtcdMember[] first = [NewMember("m1"), NewMember("m2")];
        Array.ForEach(first, member => member.StartIn(first));
        await UntilAsync("the cluster serves", async () => (await RunAsync(first[0].Endpoint, "put", "key", Secret)).ExitCode == 0);
    }

    public Task DisposeAsync() => Task.CompletedTask;

    public void Dispose()
    {
        members.ForEach(member => member.Dispose());
        folder.Dispose();
    }

    [Fact]
    public async Task A_node_gets_the_data_only_after_member_add()
    {
        var guest = NewMember("guest");
        guest.StartIn(members, "--initial-cluster-state=existing");

        await UntilRefusedAsync(guest);
        Assert.DoesNotContain("guest", (await RunAsync(members[0].Endpoint, "nodes")).Output, StringComparison.Ordinal);
        Assert.Equal(0, (await RunAsync(members[1].Endpoint, "member", "add", "guest", $"--peer-urls={guest.PeerUrl}")).ExitCode);

        await UntilAsync("the new member has the value", () => HasSecretAsync(guest));
    }

    [Fact]
    public async Task The_name_of_a_member_that_is_down_admits_nobody_at_another_address()
    {
        await members[1].KillAsync();
        var namesake = NewMember("m2");

        namesake.StartIn([members[0], namesake], "--initial-cluster-state=existing");

        await UntilRefusedAsync(namesake);
    }

    [Fact]
    public async Task A_removed_member_does_not_return_with_an_empty_folder()
    {
        var removed = members[1];
        var list = (await RunAsync(members[0].Endpoint, "member", "list")).Output.Split('\n');
        var id = list.Single(line => line.Contains(removed.PeerUrl, StringComparison.Ordinal)).Split(',')[0];
        Assert.Equal(0, (await RunAsync(members[0].Endpoint, "member", "remove", id)).ExitCode);
        await removed.UntilEndedAsync();
        Directory.Delete(removed.DataFolder, recursive: true);

        removed.StartIn(members, "--initial-cluster-state=existing");

        await UntilRefusedAsync(removed);
    }

    [Fact]
    public async Task Only_the_client_port_serves_administration()
    {
        foreach (var member in members)
        {
            foreach (var command in new[] { "acceptors", "acceptors remove m2", "rescue plan" })
            {
                var outcome = await RunAsync($"127.0.0.1:{member.PeerPort}", command.Split(' '));
                Assert.Contains("serves only the members", outcome.Error, StringComparison.Ordinal);
            }

            // One of them forwards it to the leader.
            Assert.Equal(0, (await RunAsync(member.Endpoint, "acceptors")).ExitCode);
            Assert.Contains("m2", (await RunAsync(member.Endpoint, "rescue", "plan")).Output, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task A_guessed_pass_admits_no_call()
    {
        using var channel = GrpcChannel.ForAddress(members[0].PeerUrl);
        Metadata headers = [new(PeerPasses.ShownHeader, new PeerPasses().Own), new(PeerPasses.GivenHeader, new PeerPasses().Own)];

        var refusal = await Assert.ThrowsAsync<RpcException>(
            () => new RescueSource.RescueSourceClient(channel).InspectAsync(new() { VotesFrom = 1 }, headers).ResponseAsync);

        Assert.Equal(StatusCode.PermissionDenied, refusal.StatusCode);
    }

    [Fact]
    public async Task A_call_that_is_meant_for_another_member_finds_that_one_unavailable()
    {
        using var channel = GrpcChannel.ForAddress(members[0].PeerUrl);
        Metadata headers = [new(PeerConnection.ReceiverHeader, "m2")];

        var refusal = await Assert.ThrowsAsync<RpcException>(
            () => new Admin.AdminClient(channel).GetStatusAsync(new(), headers).ResponseAsync);

        Assert.Equal(StatusCode.Unavailable, refusal.StatusCode);
        Assert.Contains("m2", refusal.Status.Detail, StringComparison.Ordinal);
    }

    private static Task<CommandLine.Outcome> RunAsync(string endpoint, params string[] arguments) =>
        CommandLine.RunAsync([$"--endpoints={endpoint}", .. arguments]);

    private static async Task<bool> HasSecretAsync(EtcdMember member) =>
        (await RunAsync(member.Endpoint, "get", "key", "--consistency=s", "--timeout", "3s")).Output
            .Contains(Secret, StringComparison.Ordinal);

    private async Task UntilRefusedAsync(EtcdMember stranger)
    {
        var advice = $"etcdctl member add {stranger.Name} --peer-urls {stranger.PeerUrl}";
        await UntilAsync("the stranger is told why", () => Task.FromResult(stranger.Log.Contains(advice, StringComparison.Ordinal)));
        Assert.False(await HasSecretAsync(stranger));
    }

    private Task UntilAsync(string what, Func<Task<bool>> holds) =>
        Wait.UntilAsync(what, holds, evidence: () => Task.FromResult(string.Concat(members.Select(member => member.Evidence))));

    private EtcdMember NewMember(string name)
    {
        members.Add(new EtcdMember(name, folder.Sub($"member{members.Count}"), EtcdMember.NodeCommand));
        return members[^1];
    }
}
