using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using Paxos.Api.Network;

namespace Paxos.Node.Tests.Network.Connections;

public sealed class HostResolverTests
{
    private readonly TaskCompletionSource<IPAddress[]> response = new();
    private readonly ConcurrentQueue<(string Name, bool IsOnPool)> lookups = [];
    private readonly HostResolver resolver;

    public HostResolverTests() => resolver = new(name =>
    {
        lookups.Enqueue((name, Thread.CurrentThread.IsThreadPoolThread));
        return response.Task.GetAwaiter().GetResult();
    });

    [Fact]
    public async Task Callers_that_give_up_and_ask_again_share_one_lookup_outside_the_pool()
    {
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => resolver.ResolveAsync("peer", new(canceled: true)));
        var again = resolver.ResolveAsync("peer", default);

        response.SetResult([IPAddress.Loopback]);

        Assert.Equal([IPAddress.Loopback], await again);
        Assert.Equal([("peer", false)], lookups);
    }

    [Fact]
    public async Task A_failure_is_not_remembered()
    {
        response.SetException(new SocketException((int)SocketError.HostNotFound));

        await Assert.ThrowsAsync<SocketException>(() => resolver.ResolveAsync("peer", default));
        await Assert.ThrowsAsync<SocketException>(() => resolver.ResolveAsync("peer", default));

        Assert.Equal(2, lookups.Count);
    }

    [Fact]
    public async Task Beyond_the_limit_a_name_is_refused_at_once_and_an_address_is_not()
    {
        var waiting = Task.WhenAll(Enumerable.Range(0, HostResolver.LookupsMax).Select(it => resolver.ResolveAsync($"peer{it}", default)));

        await Assert.ThrowsAsync<SocketException>(() => resolver.ResolveAsync("another", default));
        Assert.Equal([IPAddress.IPv6Loopback], await resolver.ResolveAsync("::1", default));

        response.SetResult([IPAddress.Loopback]);
        await waiting;
        Assert.Equal([IPAddress.Loopback], await resolver.ResolveAsync("another", default));
    }
}
