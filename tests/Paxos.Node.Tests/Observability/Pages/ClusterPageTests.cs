using Google.Protobuf;
using Grpc.Core;
using Grpc.Net.Client;
using Paxos.Node.Protos;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Tests.ClientApi.Users;
using Paxos.Node.Tests.Processes;
using Paxos.Processes;
using static Paxos.Node.Tests.ClientApi.Etcd.EtcdPort;
using PutRequest = Paxos.Node.Protos.Etcd.PutRequest;

namespace Paxos.Node.Tests.Observability.Pages;

/// <summary>The page at <c>/</c> of real nodes in a real browser. Pictures go to <c>screenshots/</c> in the test's output folder.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class ClusterPageTests(BrowserFixture browser) : IClassFixture<BrowserFixture>
{
    private const string ShowKeys = "pageShowKeys: true";
    private const string Markup = "<img src=x onerror=\"document.title='run'\">";

    [Fact]
    public async Task It_shows_each_state_of_the_cluster_through_one_port()
    {
        await using var cluster = new ProcessCluster(NodeUnderTest.Path, new ClusterShape(), ShowKeys, "replaceAfterSeconds: 0");
        await StartAsync(cluster);
        await cluster.Clients[0].PutAsync("app/settings", """{"colour": "green", "replicas": 3}""");
        await cluster.Clients[0].PutAsync("app/settings", """{"colour": "blue", "replicas": 3}""");
        await cluster.Clients[0].PutAsync("app/leader/orders", "10.0.0.7");
        using var pace = new PeriodicTimer(TimeSpan.FromMilliseconds(25));
        var load = WriteAndReadAsync(cluster.Clients[0], pace);
        await using var page = await ClusterPage.OpenAsync(browser, cluster["acceptor1"]);
        await page.ClickAsync("#tree a", "app/");
        await page.ClickAsync("#tree a", "settings");
        await page.UntilShownAsync("#versions del", "\"colour\": \"green\"");
        await page.UntilShownAsync("#verdict", "Any one node may fail");
        await page.UntilShownAsync("title", ", primary: Serving.");
        await page.Tab.WaitForAsync("parseFloat(document.querySelector('.figure')?.textContent) > 0");
        await page.AssertUsableAsync("well");

        await cluster["acceptor2"].KillAsync();
        await page.UntilShownAsync("#events", "acceptor2 is unreachable");
        await page.UntilShownAsync("#way", "2 of 3, 2 needed");
        await page.UntilShownAsync("#way .address", cluster["acceptor2"].PeerAddress);
        await page.AssertUsableAsync("acceptor-away");
        pace.Dispose();
        await load;

        var leader = await cluster.LeaderAsync();
        await leader.KillAsync();
        await page.UntilShownAsync("#events", $"{(await cluster.LeaderAsync()).Name} leads");
        await page.ClickAsync("#events a", $"{leader.Name} is unreachable");
        await page.UntilShownAsync("#lines li", $"Member {leader.Name} was declared dead");
        await page.AssertUsableAsync("leader-died");

        await page.GoAsync("");
        await cluster["acceptor3"].KillAsync();
        await page.UntilShownAsync("#reason", "No majority");
        await page.AssertUsableAsync("no-majority");

        await using var other = await ClusterPage.OpenAsync(browser, cluster["client1"]);
        await other.ClickAsync("#way a", "learner2");
        await other.Tab.WaitForAsync("location.pathname !== '/'");
        await other.UntilShownAsync("#name", "learner2");
        await other.UntilShownAsync("#lines", "learner2 starts");
    }

    [LongFact]
    public async Task A_replica_shows_its_lag_its_last_comparison_and_the_loss_of_its_source()
    {
        await using var source = await CombinedCluster.StartAsync(1);
        await source.Clients[0].PutAsync("key", "value");
        await using var replica = await CombinedCluster.StartAsync(1, $"replicaOf: [http://127.0.0.1:{source.Nodes[0].ClientPort}]");
        await using var page = await ClusterPage.OpenAsync(browser, replica.Nodes[0]);

        await page.UntilShownAsync("#notices", "at revision 2.");
        await page.UntilShownAsync("#notices", "Lag: ");
        await page.UntilShownAsync("title", ", standby: Serving reads");
        await page.AssertUsableAsync("replica");

        await source.Nodes[0].KillAsync();
        await page.UntilShownAsync("#notices .notice", "the source is unavailable");
        await page.UntilShownAsync("title", "SourceUnreachable");
        await page.UntilShownAsync("#numbers .panel:first-child .figure", " s");
        await page.Tab.WaitForAsync("new Set([...document.querySelector('.curve polyline').points].map((it) => it.y)).size > 1");
        await page.AssertUsableAsync("replica-alone");
    }

    [Fact]
    public async Task It_names_the_cluster_its_recovery_window_and_who_holds_a_lock_and_says_when_the_archive_fails()
    {
        using var scratch = new Disk.ScratchFolder();
        var archive = Directory.CreateDirectory(Path.Combine(scratch.Path, "archive")).FullName;
        await using var cluster = await CombinedCluster.StartAsync(
            1, ShowKeys, "clusterName: orders", $"archive: {archive}", "archiveInterval: 1s");
        var client = cluster.Clients[0];
        await Task.WhenAll(Enumerable.Range(1_000, 120).Select(lease => PutLeasedAsync(client, lease, $"hosts/{lease}", "10.0.0.7")));
        await PutLeasedAsync(client, 0xb2, "jobs/nightly/b2", "worker-7");
        await PutLeasedAsync(client, 0xa1, "jobs/nightly/a1", Markup);
        await using var page = await ClusterPage.OpenAsync(browser, cluster.Nodes[0]);

        await page.UntilShownAsync("h1", "orders, primary: Serving");
        await page.UntilShownAsync("#numbers .panel:has(time)", "Recovery window");
        await page.ClickAsync("#tree a", "hosts/");
        await page.UntilShownAsync("#tree a", "1000");
        await page.ClickAsync("#tabs a", "Leases");
        await page.UntilShownAsync("#locks tr", "holdsjobs/nightly/b2 = worker-7");
        await page.UntilShownAsync("#locks tr", $"waitsjobs/nightly/a1 = {Markup}");
        await page.AssertUsableAsync("lock");
        Assert.Equal((0, 100), (await page.Tab.CountAsync("img"), await page.Tab.CountAsync("#leases .leased")));

        await new Lease.LeaseClient(client.Channel).LeaseRevokeAsync(new() { ID = 0xb2 });
        await page.UntilShownAsync("#locks tr", "holdsjobs/nightly/a1");
        await page.ClickAsync("#leases a", "Next keys");
        await page.ClickAsync("#leases a", $"{1_119:x}");
        await page.UntilShownAsync("#leases tbody tr:only-child", "hosts/1119");

        Directory.Move(archive, $"{archive}-away");
        await File.WriteAllTextAsync(archive, "no folder");
        await client.PutAsync("key", "that is not archived");
        await page.UntilShownAsync("title", "The archive is not healthy");
        await page.UntilShownAsync("h1", "The archive is not healthy");
    }

    [Fact]
    public async Task Keys_stay_text_whatever_they_are_and_the_page_says_when_its_node_is_dead()
    {
        var places = ClusterShape.PlaceCombined(3).Select(node => new NodePlace(node, "127.0.0.1", NodeUnderTest.Path));
        await using var cluster = new ProcessCluster(Directory.CreateTempSubdirectory("paxos-").FullName, [.. places], ShowKeys);
        await StartAsync(cluster);
        await FillAsync(new KV.KVClient(cluster.Clients[0].Channel));
        await using var page = await ClusterPage.OpenAsync(browser, cluster["node1"]);

        await page.UntilShownAsync("#tree a", "many/100,000 keys");
        await page.ClickAsync("#tree a", Markup);
        await page.UntilShownAsync("#versions", $"{Markup}\\x1b[31m\\xe2\\x80\\xae");
        await page.ClickAsync("#tree a", @"\xff\x00");
        await page.UntilShownAsync("#versions", "ff 00");
        await page.ClickAsync("#tree a", "kkk…");
        await page.UntilShownAsync("#versions", "of the long key");
        await page.ClickAsync("#tree a", "large");
        await page.UntilShownAsync("#versions", "1.0 MiB, of which the first 32.0 KiB");
        await cluster.Clients[1].PutAsync("large", "small now");
        await page.UntilShownAsync("#versions ins", "small now");
        await page.AssertUsableAsync("odd-keys");
        Assert.Equal(0, await page.Tab.CountAsync("img"));

        await page.ClickAsync("#tree a", "many/");
        await page.ClickAsync("#tree a", "Next keys");
        await page.UntilShownAsync("#tree a", "000100");
        await page.FillAsync("[data-filter=find]", "99999");
        await page.UntilShownAsync("#tree a", "099999");

        await SetQuotaAsync(cluster, "many/", 25_100_000);
        await page.GoAsync("");
        await page.ClickAsync("#notices a", "See which one");
        await page.UntilShownAsync("#quotas", "100%");
        await page.UntilShownAsync("#sizes", "100,000");
        await page.AssertUsableAsync("prefix-full");

        await page.GoAsync("");
        await cluster["node1"].KillAsync();
        await page.UntilShownAsync("#verdict", "node1 does not respond");
        await page.AssertUsableAsync("node-dead");
    }

    [Fact]
    public async Task A_user_with_one_prefix_sees_that_and_others_see_no_key()
    {
        await using var cluster = new ProcessCluster(NodeUnderTest.Path, new ClusterShape(1, 1, 1, 1));
        await StartAsync(cluster);
        foreach (var prefix in new[] { "shop/", "hidden/" })
        {
            await SetQuotaAsync(cluster, prefix, 1 << 20);
            await PutLeasedAsync(cluster.Clients[0], prefix.Length, $"{prefix}{prefix.Length:x}", "blue");
        }

        await SetQuotaAsync(cluster, "hidden/", 260);
        await using var page = await ClusterPage.OpenAsync(browser, cluster["learner1"]);
        await page.UntilShownAsync("#failure", "page-show-keys");
        await page.UntilShownAsync("#notices", "of its quota");
        await AddShopperAsync(new Auth.AuthClient(cluster.Clients[0].Channel));
        await cluster.EnableUsersAsync();

        await page.GoAsync("tab=keys");
        await page.UntilShownAsync("#failure", "Log in");
        await LogInAsync(page, "wrong");
        await page.UntilShownAsync("#failure", "authentication failed");
        await LogInAsync(page, "right");
        await page.UntilShownAsync("#tree", "shop/");
        await page.Tab.EvaluateExpressionAsync("refreshQuotaShare()");
        Assert.DoesNotContain("of its quota", await page.Tab.TextAsync("#notices"), StringComparison.Ordinal);
        await page.GoAsync("tab=keys&key=secret");
        await page.UntilShownAsync("#versions", "Your user may not read this key.");
        await page.GoAsync("tab=keys&key=shop/none");
        await page.UntilShownAsync("#versions", "No versions of this key.");
        await page.AssertUsableAsync("one-prefix");
        await page.GoAsync("tab=leases");
        await page.UntilShownAsync("#locks", "shop/5");
        await page.GoAsync("tab=usage");
        await page.UntilShownAsync("#quotas", "shop/");
        await page.GoAsync("tab=log");
        await page.UntilShownAsync("#lines", "client1 starts");

        Assert.DoesNotContain("hidden/", await page.Tab.TextAsync("main"), StringComparison.Ordinal);
        var open = await page.Tab.EvaluateExpressionAsync<string>(
            "Promise.all(['metrics', 'api/status', 'api/overview'].map(async (path) => (await fetch(path)).text())).then(String)");
        Assert.DoesNotMatch("hidden/|shop/", open);
        await page.GoAsync("tab=keys");
        await page.ClickAsync("#logout", "Log out");
        await page.UntilShownAsync("#failure:not([hidden])", "Log in");
        Assert.DoesNotContain("shop/", await page.Tab.TextAsync("main"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_client_port_asks_for_one_login_and_standing_advice_is_no_warning()
    {
        using var folder = new Disk.ScratchFolder();
        using var member = new EtcdMember("node1", folder.Sub("data"), EtcdMember.NodeCommand);
        member.StartIn([member], "--bcrypt-cost=4");
        using var channel = GrpcChannel.ForAddress($"http://{member.Endpoint}");
        await new KV.KVClient(channel).PutAsync(new() { Key = Bytes("apple") }, new CallOptions().WithWaitForReady());
        await SampleUsers.EnableAsync(channel);
        await using var page = new ClusterPage(await browser.OpenAsync());

        await page.Tab.GoToAsync($"http://alice:{Uri.EscapeDataString(SampleUsers.Password)}@{member.Endpoint}/#tab=keys");

        await page.UntilShownAsync("#tree", "apple");
        await page.UntilShownAsync("#notices .panel", "over plaintext");
        await page.ClickAsync("#session:not([hidden]) #logout", "Log out");
        await page.UntilShownAsync("#failure:not([hidden])", "Log in");
    }

    private static Task StartAsync(ProcessCluster cluster)
    {
        cluster.StartMissing();
        return cluster.UntilReadyAsync();
    }

    // The common load compacts, which would take the older versions off the page.
    private static async Task WriteAndReadAsync(StoreClient client, PeriodicTimer pace)
    {
        for (var number = 0; await pace.WaitForNextTickAsync(); number++)
        {
            await client.PutAsync($"app/sessions/{number % 40}", $"{number}");
            await client.ReadRevisionAsync();
        }
    }

    private static async Task PutLeasedAsync(StoreClient client, long lease, string key, string value)
    {
        await new Lease.LeaseClient(client.Channel).LeaseGrantAsync(new() { ID = lease, TTL = 600 });
        await new KV.KVClient(client.Channel).PutAsync(new() { Key = Bytes(key), Value = Bytes(value), Lease = lease });
    }

    private static async Task SetQuotaAsync(ProcessCluster cluster, string prefix, long bytes) =>
        await new Usage.UsageClient(cluster.Clients[0].Channel).SetQuotaAsync(
            new() { Quota = new() { Prefix = Bytes(prefix), LimitBytes = bytes }, Force = true });

    private static async Task FillAsync(KV.KVClient keys)
    {
        var binary = ByteString.CopyFrom(255, 0);
        await keys.PutAsync(new() { Key = Bytes(Markup), Value = Bytes($"{Markup}\u001b[31m\u202e") });
        await keys.PutAsync(new() { Key = binary, Value = binary });
        await keys.PutAsync(new() { Key = Bytes(new string('k', 1 << 20)), Value = Bytes("of the long key") });
        await keys.PutAsync(new() { Key = Bytes("large"), Value = Bytes(new string('v', 1 << 20)) });
        await Parallel.ForEachAsync(Enumerable.Range(0, 100_000).Chunk(125), async (numbers, cancellationToken) => await keys.TxnAsync(
            new() { Success = { numbers.Select(it => new RequestOp { RequestPut = new PutRequest { Key = Bytes($"many/{it:d6}") } }) } },
            cancellationToken: cancellationToken));
    }

    private static async Task AddShopperAsync(Auth.AuthClient auth)
    {
        await auth.UserAddAsync(new() { Name = "ann", Password = "right" });
        await auth.RoleAddAsync(new() { Name = "shop" });
        await auth.RoleGrantPermissionAsync(new() { Name = "shop", Perm = new() { Key = Bytes("shop/"), RangeEnd = Bytes("shop0") } });
        await auth.UserGrantRoleAsync(new() { User = "ann", Role = "shop" });
    }

    private static async Task LogInAsync(ClusterPage page, string password)
    {
        await page.FillAsync("#user", "ann");
        await page.FillAsync("#password", password);
        await page.Tab.Keyboard.PressAsync("Enter");
    }
}
