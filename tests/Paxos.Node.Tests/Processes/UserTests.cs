using System.Text;
using Grpc.Core;
using Grpc.Net.Client;
using Paxos.Node.ClientApi.Guarding;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Tests.ClientApi.Users;
using Paxos.Processes;
using static Paxos.Node.Tests.ClientApi.Etcd.EtcdPort;
using static Paxos.Node.Tests.ClientApi.Users.SampleUsers;
using static Paxos.Node.Tests.Processes.AllMethods;

namespace Paxos.Node.Tests.Processes;

[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class UserTests
{
    [Fact]
    public void Every_method_has_a_rule_and_every_rule_a_method() => Assert.Equal(
        Methods.Select(method => $"/{method.Service.FullName}/{method.Name}").Order(),
        CallRules.ByMethod.Keys.Where(name => !name.StartsWith("/grpc.", StringComparison.Ordinal)).Order());

    [Fact]
    public async Task Every_method_refuses_anonymous_callers_and_a_user_without_roles_reaches_no_key()
    {
        await using var cluster = await StartAsync();
        using GrpcChannel first = Connect(cluster, 0), second = Connect(cluster, 1);
        var guest = await (await EnableAsync(first)).LogInAsync("guest");

        // The second client node has not heard of users yet.
        string[] open = ["Auth.AuthStatus", "Auth.Authenticate"];
        Assert.Equal(open, await FindUnrefusedAsync(second, [], NoUser));
        Assert.Equal(open, await FindUnrefusedAsync(second, new() { { "token", "garbage" } }, InvalidToken));
        var allowed = await FindUnrefusedAsync(second, guest, Denied);
        Assert.Equal(
            [
                "Acceptors.GetAcceptors", "Activity.GetOverview", .. open, "ClientNode.Nodes", "ClientNode.Status", "Cluster.MemberList",
                "KV.Txn", "Lease.LeaseGrant", "Lease.LeaseKeepAlive", "Lease.LeaseLeases", "Lease.LeaseRevoke", "Lease.LeaseTimeToLive",
                "Maintenance.Alarm", "Maintenance.Status", "Usage.GetTop", "Usage.GetUsage", "Usage.ListKeys", "Usage.ListLeasedKeys",
                "Usage.ListQuotas", "Usage.ListVersions",
            ],
            allowed);
    }

    [Fact]
    public async Task A_token_works_at_every_client_node_and_after_a_restart_of_all_and_no_file_has_it_or_the_password()
    {
        await using var cluster = await StartAsync();
        using GrpcChannel first = Connect(cluster, 0), second = Connect(cluster, 1);
        var users = await EnableAsync(first);
        var other = new SampleUsers(second);
        await other.PutAsync(users.Alice, "a");

        // The second client node still has the key that signed the old token.
        await users.Auth.AuthDisableAsync(new(), users.Root);
        await users.Auth.AuthEnableAsync(new());
        Assert.Equal(InvalidToken, await RefusalOfAsync(other.PutAsync(users.Alice, "a")));
        var alice = await users.LogInAsync("alice");
        Assert.Equal(Denied, await RefusalOfAsync(other.PutAsync(alice, "b")));
        await cluster.UntilAsync("the audit has the refusal and the change", () => Task.FromResult(
            cluster["client2"].Log.Contains("call=\"/etcdserverpb.KV/Put\" range=\"b\"", StringComparison.Ordinal)
            && cluster["client1"].Log.Contains("disable authentication: done", StringComparison.Ordinal)));

        await Task.WhenAll(cluster.Nodes.Select(node => node.KillAsync()));
        var texts = cluster.Nodes.Where(node => Directory.Exists(node.DataFolder))
            .SelectMany(node => Directory.GetFiles(node.DataFolder, "*", SearchOption.AllDirectories))
            .Select(file => File.ReadAllText(file, Encoding.Latin1)).Concat(cluster.Nodes.Select(node => node.Log)).ToList();
        Assert.Equal(["$2a$04$"], new[] { "$2a$04$", Password, alice[0].Value }.Where(word => texts.Exists(text => text.Contains(word))));

        cluster.StartMissing();
        await cluster.UntilReadyAsync();
        using var again = Connect(cluster, 1);
        Assert.Equal(3, (await new SampleUsers(again).PutAsync(alice, "a")).Header.Revision);
    }

    [Fact]
    public async Task A_revocation_at_one_client_node_cancels_a_watch_at_another()
    {
        await using var cluster = await StartAsync();
        using GrpcChannel first = Connect(cluster, 0), second = Connect(cluster, 1);
        var users = await EnableAsync(first);
        await using var watch = new SampleUsers(second).Watch(users.Alice);
        await watch.CreateAsync("a");
        await users.PutAsync(users.Root, "a");
        Assert.Equal(["2 a"], await watch.EventsAsync(1));

        await users.RevokeAsync();
        await users.PutAsync(users.Root, "a");

        Assert.EndsWith(Denied, (await watch.NextAsync()).CancelReason, StringComparison.Ordinal);
    }

    [LongFact]
    public async Task No_option_of_a_call_reaches_beyond_the_users_keys()
    {
        await using var cluster = await StartAsync();
        using var channel = Connect(cluster, 0);
        var users = await EnableAsync(channel);
        var keys = new KV.KVClient(channel);
        var leases = new Lease.LeaseClient(channel);
        var alice = users.Alice;
        var writeOnly = new Permission { PermType = Permission.Types.Type.Write, Key = Bytes("w") };
        await users.Auth.RoleGrantPermissionAsync(new() { Name = "app", Perm = writeOnly }, users.Root);
        await leases.LeaseGrantAsync(new() { ID = 7, TTL = 3_600 }, users.Root);
        await keys.PutAsync(new() { Key = Bytes("z"), Lease = 7 }, users.Root);
        await users.PutAsync(alice, "w");
        var nested = new RequestOp { RequestTxn = new() { Failure = { new RequestOp { RequestRange = new() { Key = Bytes("z") } } } } };

        var refusals = await Task.WhenAll(
            RefusalOfAsync(keys.TxnAsync(new() { Success = { nested } }, alice)),
            RefusalOfAsync(keys.PutAsync(new() { Key = Bytes("w"), PrevKv = true }, alice)),
            RefusalOfAsync(keys.DeleteRangeAsync(new() { Key = Bytes("w"), PrevKv = true }, alice)),
            RefusalOfAsync(keys.PutAsync(new() { Key = Bytes("a"), Lease = 7 }, alice)),
            RefusalOfAsync(leases.LeaseRevokeAsync(new() { ID = 7 }, alice)),
            RefusalOfAsync(leases.LeaseTimeToLiveAsync(new() { ID = 7, Keys = true }, alice)),
            RefusalOfAsync(leases.LeaseLeasesAsync(new(), alice)));

        Assert.All(refusals, refusal => Assert.Equal(Denied, refusal));
        await using var watch = users.Watch(alice);
        foreach (var (key, end) in new[] { ("a", "\0"), ("w", ""), ("z", "a") })
        {
            Assert.EndsWith(Denied, (await watch.CreateAsync(key, end)).CancelReason, StringComparison.Ordinal);
        }

        // The learner cannot know from here on whether it has missed a revocation.
        await cluster["proposer1"].KillAsync();
        var stale = keys.RangeAsync(new() { Key = Bytes("a"), Serializable = true }, alice);
        Assert.Equal("etcdserver: no leader", await RefusalOfAsync(stale));
    }

    [LongFact]
    public async Task Tokens_end_with_their_password_or_user_and_guessing_is_limited()
    {
        await using var cluster = await StartAsync();
        using var channel = Connect(cluster, 0);
        var users = await EnableAsync(channel);
        var token = users.Alice[0].Value;
        var altered = new Metadata { { "token", $"{token[..20]}{(char)(token[20] ^ 1)}{token[21..]}" } };
        Assert.Equal(InvalidToken, await RefusalOfAsync(users.PutAsync(altered, "a")));
        await users.Auth.UserChangePasswordAsync(new() { Name = "alice", Password = Password }, users.Root);
        Assert.Equal(InvalidToken, await RefusalOfAsync(users.PutAsync(users.Alice, "a")));

        var second = await users.LogInAsync("alice");
        await users.Auth.UserDeleteAsync(new() { Name = "alice" }, users.Root);
        await users.Auth.UserAddAsync(new() { Name = "alice", Password = Password }, users.Root);
        Assert.Equal(InvalidToken, await RefusalOfAsync(users.PutAsync(second, "a")));

        await Task.WhenAll(Enumerable.Range(0, 10)
            .Select(guess => RefusalOfAsync(users.Auth.AuthenticateAsync(new() { Name = "alice", Password = $"{guess}" }))));
        var eleventh = users.Auth.AuthenticateAsync(new() { Name = "alice", Password = Password });
        Assert.Equal("etcdserver: too many requests", await RefusalOfAsync(eleventh));
    }

    [Fact]
    public async Task A_denied_login_mentions_white_space_around_the_password()
    {
        await using var cluster = await CombinedCluster.StartAsync(1, "bcryptCost: 4");
        await EnableAsync(cluster.Clients[0].Channel);

        var outcome = await Cli.CommandLine.RunAsync($"--endpoints={cluster.Clients[0].Endpoint}", $"--user=root:{Password} ", "get", "a");

        Assert.Matches("etcdserver: authentication failed.*white space", outcome.Error);
    }

    [Fact]
    public async Task A_token_in_use_outlives_one_that_is_not_and_the_web_port_hides_the_audit()
    {
        await using var cluster = await StartAsync("authTokenTtl: 3");
        using var channel = Connect(cluster, 0);
        var users = await EnableAsync(channel);
        var unused = await users.LogInAsync("guest");

        // A call that is denied is no use.
        await cluster.UntilAsync("the younger token is refused", async () =>
        {
            await users.PutAsync(users.Alice, "a");
            return await RefusalOfAsync(users.PutAsync(unused, "z")) == InvalidToken;
        });

        await users.PutAsync(users.Alice, "a");
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        var logs = new Uri($"http://127.0.0.1:{cluster.Of("client")[0].WebPort}/logs");
        Assert.DoesNotContain("guest", await http.GetStringAsync(logs), StringComparison.Ordinal);
        http.DefaultRequestHeaders.Authorization = new("Bearer", (await users.LogInAsync("root"))[0].Value);
        Assert.Contains("guest", await http.GetStringAsync(logs), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Slow_calls_are_in_every_log_but_their_users_and_prefixes_only_for_root()
    {
        await using var cluster = await StartAsync("warningUnaryRequestDuration: 1us");
        using var channel = Connect(cluster, 0);
        var users = await EnableAsync(channel);
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        http.BaseAddress = new Uri($"http://127.0.0.1:{cluster.Of("client")[0].WebPort}/");

        await users.PutAsync(users.Alice, "a/payroll/7");

        const string Line = "request stats: /etcdserverpb.KV/Put from";
        await cluster.UntilAsync("the call is logged", async () => (await ReadAsync("logs")).Contains(Line, StringComparison.Ordinal));
        foreach (var log in new[] { await ReadAsync("logs"), await SearchMergedLogAsync("request stats") })
        {
            Assert.Contains(Line, log, StringComparison.Ordinal);
            Assert.DoesNotMatch("alice|payroll", log);
        }

        Assert.DoesNotContain(Line, await SearchMergedLogAsync("payroll"), StringComparison.Ordinal);
        http.DefaultRequestHeaders.Authorization = new("Bearer", users.Root[0].Value);
        Assert.Contains("a/payroll/", await ReadAsync("logs"), StringComparison.Ordinal);

        Task<string> ReadAsync(string path) => http.GetStringAsync(new Uri(path, UriKind.Relative));

        async Task<string> SearchMergedLogAsync(string search)
        {
            using var question = new StringContent($$"""{"search":"{{search}}"}""");
            question.Headers.Add(SiteGuard.PageHeader, "1");
            using var answer = await http.PostAsync(new Uri("/api/log", UriKind.Relative), question);
            return await answer.EnsureSuccessStatusCode().Content.ReadAsStringAsync();
        }
    }

    [LongFact]
    public async Task A_fixed_token_expires_in_use()
    {
        await using var cluster = await StartAsync("authTokenTtl: 3", "authTokenFixed: true");
        using var channel = Connect(cluster, 0);
        var users = await EnableAsync(channel);

        await cluster.UntilAsync("it is refused", async () =>
            await Record.ExceptionAsync(() => users.PutAsync(users.Alice, "a").ResponseAsync)
                is RpcException { Status.Detail: InvalidToken });
    }

    private static async Task<ProcessCluster> StartAsync(params string[] settings)
    {
        var shape = new ClusterShape(Proposers: 1, Acceptors: 1, Learners: 1);
        var cluster = new ProcessCluster(NodeUnderTest.Path, shape, ["journalSegmentMebibytes: 4", "bcryptCost: 4", .. settings]);
        cluster.StartMissing();
        await cluster.UntilReadyAsync();
        return cluster;
    }

    private static GrpcChannel Connect(ProcessCluster cluster, int client) =>
        GrpcChannel.ForAddress($"http://{cluster.Clients[client].Endpoint}");
}
