using System.Text.RegularExpressions;
using Grpc.Core;
using Grpc.Net.Client;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Tests.ClientApi.Users;
using Paxos.Node.Tests.Processes;
using Paxos.Processes;
using static Paxos.Node.Tests.ClientApi.Etcd.EtcdPort;

namespace Paxos.Node.Tests.Observability.Pages;

/// <summary>A write on the pages of real nodes in a real browser.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class WritesPageTests(BrowserFixture browser) : IClassFixture<BrowserFixture>
{
    private const string AppliedTwice = "writeRow({ steps: [4, 5].map((slot) => ({ role: 'learner', time: 0, slot })) }).textContent";

    [Fact]
    public async Task One_write_is_followed_through_the_four_roles_and_its_key_is_nowhere()
    {
        await using var cluster = new ProcessCluster(NodeUnderTest.Path, new ClusterShape(1, 3, 2, 1), "replaceAfterSeconds: 0");
        cluster.StartMissing();
        await cluster.UntilReadyAsync();
        await using var page = new ClusterPage(await browser.OpenAsync());
        await page.Tab.GoToAsync($"http://127.0.0.1:{cluster["client1"].WebPort}/view-logs");
        await page.UntilShownAsync("#writes", "No write has passed this node");
        await cluster.Clients[0].PutAsync("secret-key", "secret-value");
        var revision = await cluster.Clients[0].PutAsync("secret-key", "secret-value");
        await cluster.Clients[0].PutAsync("secret-key", "secret-value");
        await page.UntilShownAsync("#writes li", $"revision {revision + 1}");

        await page.ClickAsync("#writes li:nth-child(2) a", "put");
        Assert.Matches(
            $@"^Client node received it, and answered after [\d.,]+ ms: revision {revision}$", await ReadStepAsync(page, "client"));
        await FollowAsync(page, "proposer1");
        var proposal = Regex.Match(
            await ReadStepAsync(page, "leader"),
            @"^Leader proposed it in ((slot \d+) at ballot \d+\.\d+); chosen after [\d.,]+ ms by the votes of (acceptor\d), acceptor\d$");
        Assert.True(proposal.Success);
        await FollowAsync(page, proposal.Groups[3].Value);
        Assert.Equal($"Acceptor voted for it in {proposal.Groups[1]}", await ReadStepAsync(page, "acceptor"));
        await FollowAsync(page, "learner2");
        Assert.Equal($"Learner applied it from {proposal.Groups[2]}: revision {revision}", await ReadStepAsync(page, "learner"));

        Assert.Contains("did not apply it twice", await page.Tab.EvaluateExpressionAsync<string>(AppliedTwice), StringComparison.Ordinal);
        await page.GoAsync("write=nonsense");
        await page.UntilShownAsync("#writes-failure", "The id of a write is two numbers");
        await page.GoAsync("write=1-1");
        await page.UntilShownAsync("#followed", "This node has not seen it");
    }

    [Fact]
    public async Task Both_pages_work_below_the_path_of_a_proxy()
    {
        await using var cluster = await CombinedCluster.StartAsync(3, "pageShowKeys: true");
        await cluster.Clients[0].PutAsync("colour", "red");
        await using var proxy = await PrefixProxy.StartAsync(cluster.Nodes[0].WebPort);
        await using var page = new ClusterPage(await browser.OpenAsync());

        await page.Tab.GoToAsync($"{proxy.Url}/");
        await page.UntilShownAsync("#tree", "colour");
        await page.UntilShownAsync("#events", "started");
        await page.ClickAsync("footer a", "This node");
        await page.Tab.WaitForAsync("location.pathname.endsWith('/view-logs')");
        await page.UntilShownAsync("#lines", "node1 starts");
        await page.UntilShownAsync("#members", "node3");
        await page.ClickAsync("#writes a", "put");
        await page.UntilShownAsync("#followed", "Client node received it");
        await page.AssertUsableAsync("write-combined");

        Assert.All(
            await page.Tab.EvaluateExpressionAsync<string[]>("[...document.links].map((it) => it.href)"),
            link => Assert.StartsWith(proxy.Url, link, StringComparison.Ordinal));
        await FollowAsync(page, "node2");
        await page.UntilShownAsync("#followed", "Learner applied it");
        await page.UntilShownAsync("#lines", "node2 starts");
    }

    [Fact]
    public async Task On_a_client_port_root_sees_the_writes_and_a_refusal_but_not_their_user()
    {
        using var folder = new Disk.ScratchFolder();
        using var member = new EtcdMember("node1", folder.Sub("data"), EtcdMember.NodeCommand);
        member.StartIn([member], "--bcrypt-cost=4");
        using var channel = GrpcChannel.ForAddress($"http://{member.Endpoint}");
        await new KV.KVClient(channel).RangeAsync(new() { Key = Bytes("apple") }, new CallOptions().WithWaitForReady());
        var users = await SampleUsers.EnableAsync(channel);
        await users.PutAsync(users.Alice, "apple");
        Assert.Equal(SampleUsers.Denied, await SampleUsers.RefusalOfAsync(users.PutAsync(users.Alice, "pear")));
        await using var page = new ClusterPage(await browser.OpenAsync());

        await page.Tab.GoToAsync($"http://root:{Uri.EscapeDataString(SampleUsers.Password)}@{member.Endpoint}/view-logs");

        await page.UntilShownAsync("#writes li:first-child", "refused (PermissionDenied)");
        await page.ClickAsync("#writes li:last-child a", "put");
        await page.UntilShownAsync("#followed", "revision 2");
        Assert.DoesNotMatch("alice|apple|pear", await page.Tab.TextAsync(".writes"));
        await page.AssertUsableAsync("write-with-login");
    }

    private static async Task FollowAsync(ClusterPage page, string node)
    {
        await page.ClickAsync(".way a", node);
        await page.Tab.WaitForAsync($"location.pathname.endsWith('/{node}/')");
    }

    private static async Task<string> ReadStepAsync(ClusterPage page, string role)
    {
        await page.UntilShownAsync("#followed li", "put");
        await page.UntilShownAsync(".way a", "acceptor");
        await page.AssertUsableAsync($"write-{role}");
        var sent = await page.Tab.EvaluateExpressionAsync<string>("fetch('api/writes').then((response) => response.text())");
        Assert.DoesNotMatch("secret|c2VjcmV0", sent + await page.Tab.TextAsync("main"));

        // A slow machine may have sent the write twice.
        return (await page.TextsAsync("#followed li p"))[0];
    }
}
