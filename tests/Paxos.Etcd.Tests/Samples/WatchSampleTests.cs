using Google.Protobuf;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Etcd.Tests.Samples;

/// <summary>The samples that write and watch, in all languages at once.</summary>
public sealed class WatchSampleTests : IClassFixture<SampleLanguages>
{
    [LongFact]
    public async Task Each_change_is_seen_once_through_a_killed_leader_and_a_rolling_restart()
    {
        await using var cluster = await SampleCluster.StartAsync();
        var watchers = cluster.StartEach("watch", "data/");
        await cluster.UntilSaidAsync(watchers, "listed");

        await (await cluster.Nodes.LeaderAsync()).KillAsync();
        await PutInEachAsync(cluster, "killed");
        await cluster.StartNodesAsync();
        foreach (var node in cluster.Nodes.Nodes)
        {
            await node.StopAsync();
            await PutInEachAsync(cluster, node.Name);
            await cluster.StartNodesAsync();
        }

        var puts = (await cluster.HistoryAsync("data/"))
            .Select(put => $"put {put.ModRevision} {put.Key.ToStringUtf8()} {put.Value.ToStringUtf8()}");
        var deleted = await new KV.KVClient(cluster.Client.Channel).DeleteRangeAsync(new() { Key = SampleCluster.Text("data/go") });
        await cluster.UntilSaidAsync(watchers, "delete");
        Assert.All(watchers, one => Assert.Equal(["listed 1", .. puts, $"delete {deleted.Header.Revision} data/go"], one.Lines));
    }

    [Fact]
    public async Task After_a_compaction_the_keys_are_listed_anew_in_pages()
    {
        await using var cluster = await SampleCluster.StartAsync();
        var watchers = cluster.StartEach("watch", "data/");
        await cluster.UntilSaidAsync(watchers, "listed");
        Array.ForEach(watchers, one => one.Pause());
        await Task.WhenAll(cluster.Nodes.Nodes.Select(node => node.KillAsync()));
        await cluster.StartNodesAsync();
        string[] keys = [.. Enumerable.Range(0, 1_200).Select(number => $"data/{number:D4}")];
        var revision = (await Task.WhenAll(keys.Select(key => cluster.Client.PutAsync(key, "olá")))).Max();
        await cluster.Client.CompactAsync(revision);

        Array.ForEach(watchers, one => one.Resume());

        await cluster.UntilSaidAsync(watchers, "has", keys.Length);
        Assert.All(watchers, one => Assert.Equal(["listed 1", $"listed {revision}", .. keys.Select(key => $"has {key} olá")], one.Lines));
    }

    [LongFact]
    public async Task They_connect_with_TLS_and_a_password_and_stop_where_the_user_has_no_right()
    {
        await using var cluster = await SampleCluster.StartAsync(hasTls: true);
        await AddUserAsync(cluster);

        // URLs, as in a user's Secret.
        cluster.Variables["ETCD_ENDPOINTS"] = string.Join(',', cluster.Nodes.Nodes.Select(node => $"https://localhost:{node.ClientPort}"));
        cluster.Variables["ETCD_CACERT"] = cluster.Nodes.Tls!.Files.ClientsAuthority.TrustFile;
        (cluster.Variables["ETCD_USER"], cluster.Variables["ETCD_PASSWORD"]) = ("shop", "secret");
        var watchers = cluster.StartEach("watch", "data/");
        await cluster.UntilSaidAsync(watchers, "listed");

        await PutInEachAsync(cluster, "secured");

        await cluster.UntilSaidAsync(watchers, "put", SampleLanguages.All.Count);
        await cluster.UntilSaidAsync(cluster.StartEach("lock", "data/*-lock"), "counted", times: 2);
        var refused = cluster.StartEach("put", "other", "value");
        await cluster.UntilAsync(refused, "they are refused", one =>
            Task.FromResult(one.ExitCode > 0 && $"{one}".Contains("permission denied", StringComparison.Ordinal)));
    }

    [LongFact]
    public async Task Options_reload_after_restarts_and_after_a_value_that_cannot_be_bound()
    {
        await using var cluster = await SampleCluster.StartAsync();
        await cluster.Client.PutAsync("shop/Shop/Greeting", "olá");
        RunningSample[] host = [cluster.Start("csharp", "configuration", "shop/")];
        await cluster.UntilSaidAsync(host, "options");
        await Task.WhenAll(cluster.Nodes.Nodes.Select(node => node.KillAsync()));
        await cluster.StartNodesAsync();

        await cluster.Client.PutAsync("shop/Shop/PageSize", "many");
        await cluster.Client.PutAsync("shop/Shop/PageSize", "50");
        await cluster.UntilSaidAsync(host, "options", times: 2);
        await new KV.KVClient(cluster.Client.Channel).DeleteRangeAsync(new() { Key = SampleCluster.Text("shop/Shop/Greeting") });

        await cluster.UntilSaidAsync(host, "options", times: 3);
        Assert.Equal(["options olá 20", "options olá 50", "options hello 50"], host[0].Lines);
    }

    private static Task PutInEachAsync(SampleCluster cluster, string value) => cluster.UntilAsync(
        cluster.StartEach("put", "data/*", value), "they have written", one => Task.FromResult(one.ExitCode == 0));

    private static async Task AddUserAsync(SampleCluster cluster)
    {
        var auth = new Auth.AuthClient(cluster.Client.Channel);
        await auth.RoleAddAsync(new() { Name = "shop" });
        var key = ByteString.CopyFromUtf8("data/");
        var end = ByteString.CopyFromUtf8("data0");
        await auth.RoleGrantPermissionAsync(
            new() { Name = "shop", Perm = new() { PermType = Permission.Types.Type.Readwrite, Key = key, RangeEnd = end } });
        await auth.UserAddAsync(new() { Name = "shop", Password = "secret" });
        await auth.UserGrantRoleAsync(new() { User = "shop", Role = "shop" });
        await cluster.Nodes.EnableUsersAsync();
    }
}
