using Paxos.Node.Clustering.Discovery;
using Paxos.Node.Settings.Etcd;
using Paxos.Node.Tests.ClientApi.Etcd;

namespace Paxos.Node.Tests.Clustering.Discovery;

public sealed class MemberDiscoveryTests
{
    private const string SizeKey = "/_etcd/registry/t/_config/size";

    [Fact]
    public async Task Members_that_start_together_or_again_find_the_same_cluster()
    {
        await using var service = await EtcdPort.StartAsync();
        await service.PutAsync(SizeKey, "2");

        var found = await Task.WhenAll(FindAsync(service, "a", "http://a:1"), FindAsync(service, "b", "http://b:1"));

        Assert.Equal(["a=http://a:1", "b=http://b:1"], found[0].Split(',').Order());
        Assert.Equal(found[0], found[1]);
        Assert.Equal(found[0], await FindAsync(service, "b", "http://b:1"));
    }

    [Theory]
    [InlineData("b", "http://b:1", "is full: it has a=http://a:1")]
    [InlineData("a", "http://b:1", "its own --name and peer URL")]
    [InlineData("b", "http://a:1", "its own --name and peer URL")]
    public async Task A_member_that_does_not_fit_gets_the_reason_and_leaves_nothing(string name, string url, string expected)
    {
        await using var service = await EtcdPort.StartAsync();
        await service.PutAsync(SizeKey, "1");
        await FindAsync(service, "a", "http://a:1");

        var refusal = await Assert.ThrowsAsync<DiscoveryException>(() => FindAsync(service, name, url));

        Assert.Contains(expected, refusal.Message, StringComparison.Ordinal);
        await service.UntilKeysAsync("/_etcd/registry/t/members/", 1);
    }

    [Theory]
    [InlineData("other", "3", "It has none.")]
    [InlineData(SizeKey, "0", "It has \"0\".")]
    [InlineData(SizeKey, "three", "It has \"three\".")]
    public async Task A_token_without_a_size_is_refused_with_the_command_that_sets_it(string key, string size, string expected)
    {
        await using var service = await EtcdPort.StartAsync();
        await service.PutAsync(key, size);

        var refusal = await Assert.ThrowsAsync<DiscoveryException>(() => FindAsync(service, "a", "http://a:1"));

        Assert.EndsWith($"{expected} Set it there: etcdctl put {SizeKey} 3", refusal.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--discovery-token=t", "needs --discovery-endpoints")]
    [InlineData("--discovery-endpoints=a:1", "needs --discovery-token")]
    [InlineData("--discovery-token=t --discovery-endpoints=a:1 --discovery-user=u", "needs --discovery-password")]
    [InlineData("--discovery-token=t --discovery-endpoints=ftp://a:1", "a list of host:port")]
    [InlineData("--discovery-token=t --discovery-endpoints=a:1 --initial-cluster=a=http://a:1", "--initial-cluster must be left out")]
    public void Flags_that_do_not_fit_together_are_named(string start, string expected)
    {
        var flags = new GivenFlags(start.Split(' '), new Dictionary<string, string>());

        DiscoveryOptions.Read(flags);

        Assert.Contains(expected, Assert.Single(flags.Errors.Messages), StringComparison.Ordinal);
    }

    private static Task<string> FindAsync(EtcdPort service, string name, string url)
    {
        var flags = new GivenFlags(["--discovery-token=t", $"--discovery-endpoints={service.Address}"], new Dictionary<string, string>());
        return new MemberDiscovery(DiscoveryOptions.Read(flags)!, TextWriter.Null, TimeProvider.System)
            .FindAsync(name, url, CancellationToken.None).WaitAsync(TimeLimits.Process);
    }
}
