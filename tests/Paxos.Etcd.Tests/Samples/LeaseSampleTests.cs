using System.Globalization;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Etcd.Tests.Samples;

/// <summary>The samples of lock, election and registration, in all languages at once.</summary>
public sealed class LeaseSampleTests : IClassFixture<SampleLanguages>, IAsyncLifetime
{
    private SampleCluster cluster = null!;
    private RunningSample[] leaders = [];
    private RunningSample[] followers = [];
    private RunningSample[] lockers = [];
    private RunningSample[] rivals = [];
    private RunningSample[] instances = [];

    public async Task InitializeAsync()
    {
        cluster = await SampleCluster.StartAsync();
        leaders = cluster.StartEach("election", "*-office", "first");
        lockers = cluster.StartEach("lock", "*-lock");
        await cluster.UntilSaidAsync(leaders, "leading");
        followers = cluster.StartEach("election", "*-office", "second");
        rivals = cluster.StartEach("lock", "*-lock");
        instances = cluster.StartEach("register", "*-service/a", "10.0.0.1:80");
        await cluster.UntilSaidAsync(instances, "registered");
        await cluster.UntilAsync(followers, "two campaign", async one => (await cluster.ListAsync($"{one.Language}-office/")).Count == 2);
        await cluster.UntilSaidAsync([.. lockers, .. rivals], "counted");
    }

    public Task DisposeAsync() => cluster.DisposeAsync().AsTask();

    [Fact]
    public async Task A_killed_leader_and_a_rolling_restart_cost_no_leadership_and_no_registration()
    {
        await (await cluster.Nodes.LeaderAsync()).KillAsync();
        await UntilAllCountAsync();
        await cluster.StartNodesAsync();
        foreach (var node in cluster.Nodes.Nodes)
        {
            await node.StopAsync();
            await cluster.StartNodesAsync();
        }

        await cluster.UntilUnrenewedLeasesEndAsync();

        Assert.All([.. leaders, .. instances], one => Assert.True(one.Lines.Count == 1 && one.ExitCode is null, $"{one}"));
        Assert.All(followers, one => Assert.True(one.Said("leading").Count == 0, $"{one}"));
        await UntilRegisteredAsync(1);
        await AssertOneAtATimeAsync();
    }

    [LongFact]
    public async Task Who_was_paused_beyond_the_lease_says_so_and_writes_nothing_more()
    {
        RunningSample[] paused = [.. leaders, .. lockers, .. instances];
        Array.ForEach(paused, one => one.Pause());
        await cluster.UntilSaidAsync(followers, "leading");
        await UntilRegisteredAsync(0);

        Array.ForEach(paused, one => one.Resume());

        await cluster.UntilSaidAsync([.. leaders, .. instances], "lost");
        await UntilRegisteredAsync(1);
        Assert.All(leaders, one => Assert.Single(one.Said("leading")));
        await AssertOneAtATimeAsync();
    }

    // The holder cannot know it before its next call, so only the guard keeps it from writing.
    [Fact]
    public async Task Whose_lease_was_revoked_writes_nothing_more()
    {
        foreach (var language in SampleLanguages.All)
        {
            await RevokeOldestAsync($"{language}-office/");
            await RevokeOldestAsync($"{language}-service/");
        }

        await cluster.UntilAsync(lockers, "a lock is lost", async one =>
        {
            await RevokeOldestAsync($"{one.Language}-lock/");
            return one.Said("lost").Count > 0;
        });

        await cluster.UntilSaidAsync(followers, "leading");
        await cluster.UntilSaidAsync(leaders, "lost");
        await cluster.UntilSaidAsync(instances, "registered", times: 2);
        await AssertOneAtATimeAsync();
    }

    [LongFact]
    public async Task A_leader_that_cannot_renew_its_lease_stops_leading_and_one_leads_again_afterwards()
    {
        await Task.WhenAll(cluster.Nodes.Nodes.Skip(1).Select(node => node.KillAsync()));

        await cluster.UntilSaidAsync([.. leaders, .. instances], "lost");

        await cluster.StartNodesAsync();
        await cluster.UntilAsync(leaders, "one leads again", one =>
            Task.FromResult(one.Said("leading").Count + followers[Array.IndexOf(leaders, one)].Said("leading").Count >= 2));
        await cluster.UntilSaidAsync(instances, "registered", times: 2);
        await AssertOneAtATimeAsync();
    }

    [Fact]
    public async Task Who_is_asked_to_stop_leaves_no_key_behind()
    {
        RunningSample[] stopped = [.. leaders, .. lockers, .. instances];

        Array.ForEach(stopped, one => one.Terminate());

        await cluster.UntilAsync(stopped, "they end well", one => Task.FromResult(one.ExitCode == 0));
        foreach (var language in SampleLanguages.All)
        {
            Assert.Equal("second", Assert.Single(await cluster.ListAsync($"{language}-office/")).Value.ToStringUtf8());
            Assert.Empty(await cluster.ListAsync($"{language}-service/"));
        }
    }

    private static long NumberOf(KeyValue pair) => long.Parse(pair.Value.ToStringUtf8(), CultureInfo.InvariantCulture);

    private Task UntilRegisteredAsync(int count) => cluster.UntilAsync(
        instances, $"{count} are registered", async one => (await cluster.ListAsync($"{one.Language}-service/")).Count == count);

    private Task UntilAllCountAsync()
    {
        var before = lockers.Concat(rivals).ToDictionary(one => one, one => one.Said("counted").Count);
        return cluster.UntilAsync([.. before.Keys], "they count on", one => Task.FromResult(one.Said("counted").Count > before[one] + 1));
    }

    private async Task RevokeOldestAsync(string prefix)
    {
        if ((await cluster.ListAsync(prefix)).MinBy(pair => pair.CreateRevision) is { } oldest)
        {
            try
            {
                await new Lease.LeaseClient(cluster.Client.Channel).LeaseRevokeAsync(new() { ID = oldest.Lease });
            }
            catch (Grpc.Core.RpcException gone) when (gone.StatusCode == Grpc.Core.StatusCode.NotFound)
            {
                // Its holder was faster.
            }
        }
    }

    // Each leader writes its token, so two at once would make the tokens fall. Two holders of a lock would count one number twice.
    private async Task AssertOneAtATimeAsync()
    {
        await UntilAllCountAsync();
        foreach (var (locker, rival) in lockers.Zip(rivals))
        {
            var tokens = (await cluster.HistoryAsync($"{locker.Language}-office-work")).Select(NumberOf).ToList();
            Assert.True(tokens.SequenceEqual(tokens.Order()), $"Two have led in {locker.Language}: {string.Join(' ', tokens)}");
            string[] counted = [.. locker.Said("counted"), .. rival.Said("counted")];
            Assert.True(counted.Distinct().Count() == counted.Length, $"Two have held the lock.{locker}{rival}");
        }
    }
}
