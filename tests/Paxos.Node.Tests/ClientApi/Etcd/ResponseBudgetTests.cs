using Grpc.Core;
using Grpc.Net.Client;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;
using Paxos.Consensus.Reports;
using Paxos.Node.ClientApi.Etcd.Responses;
using Paxos.Node.ClientApi.Etcd.Watching;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Settings.Memory;
using Paxos.Primitives;
using static Paxos.Node.Tests.ClientApi.Etcd.EtcdPort;

namespace Paxos.Node.Tests.ClientApi.Etcd;

/// <summary>Callers that do not read hold a bounded amount for a bounded time, and others are served meanwhile.</summary>
public sealed class ResponseBudgetTests
{
    // Memory for two responses on each connection.
    private static readonly MemoryShares Shares = MemoryShares.For(new MemoryLimit(1L << 30, MemorySource.Setting), [Role.Client]) with
    {
        ResponseBytes = 4 << 20,
        WatchBytes = 1 << 20,
    };

    private static RangeRequest All => new() { Key = Bytes("k"), RangeEnd = Bytes("l") };

    private readonly FakeTimeProvider clock = new();

    [Theory]
    [InlineData(0, 6)]
    [InlineData(10, 20)]
    [InlineData(3_000, 48)]
    public void Prefetching_follows_the_round_trip_within_bounds(int milliseconds, int slices) =>
        Assert.Equal(slices, ResponseBudget.SlicesAhead(TimeSpan.FromMilliseconds(milliseconds)));

    [Fact]
    [Trait("Area", "slow")]
    public async Task A_connection_that_does_not_read_is_refused_more_responses_and_others_are_served()
    {
        await using var port = await StartAsync(services => services.AddSingleton(Shares));
        var written = await LargeResponseTests.FillAsync(port, scale: 3);
        using var idle = Connect(port);
        var client = new KV.KVClient(idle);
        using var first = client.RangeStream(All);
        using var second = client.RangeStream(All);
        await Task.WhenAll(first.ResponseStream.MoveNext(), second.ResponseStream.MoveNext());

        using var third = client.RangeStream(All, deadline: DateTime.UtcNow.AddSeconds(6));
        var refusal = await Assert.ThrowsAsync<RpcException>(third.ResponseStream.MoveNext);

        Assert.Equal(StatusCode.Unavailable, refusal.StatusCode);
        Assert.Contains("this node's 4 MiB", refusal.Trailers.GetValue("paxos-service"), StringComparison.Ordinal);
        Assert.InRange(port.Role.SlicesRead, 2, 40);
        Assert.Equal(written, (await port.Kv.RangeAsync(All)).Kvs);
    }

    [Theory]
    [InlineData("stream")]
    [InlineData("snapshot")]
    [Trait("Area", "slow")]
    public async Task A_caller_that_does_not_read_is_cancelled_and_its_memory_and_view_are_freed(string call)
    {
        await using var port = await StartAsync(WithFakeClock);
        await LargeResponseTests.FillAsync(port);
        using var idle = Connect(port);
        using var range = call == "stream" ? new KV.KVClient(idle).RangeStream(All) : null;
        using var save = call == "stream" ? null : new Maintenance.MaintenanceClient(idle).Snapshot(new());

        var budget = port.Services.GetRequiredService<ResponseBudget>();
        await AdvanceUntilAsync("the call is ended", () => port.Role.SlicesRead > 0 && port.Role.ViewCount == 0 && budget.UsedBytes == 0);

        var failure = await Assert.ThrowsAsync<RpcException>(async () =>
            await (range?.ResponseStream.ReadAllAsync().CountAsync() ?? save!.ResponseStream.ReadAllAsync().CountAsync()));
        Assert.Equal(StatusCode.Unavailable, failure.StatusCode);
    }

    [Fact]
    public async Task A_caller_that_goes_away_frees_its_memory_and_view()
    {
        await using var port = await StartAsync();
        await LargeResponseTests.FillAsync(port);
        using var idle = Connect(port);
        var budget = port.Services.GetRequiredService<ResponseBudget>();

        using (var call = new KV.KVClient(idle).RangeStream(All))
        {
            await call.ResponseStream.MoveNext();
            Assert.True(budget.UsedBytes > 0 && port.Role.ViewCount == 1);
        }

        await Wait.UntilAsync("the view and its bytes are freed", () => port.Role.ViewCount == 0 && budget.UsedBytes == 0);
    }

    [Fact]
    public async Task Watchers_that_hold_all_memory_and_do_not_read_are_reset_so_that_they_resume()
    {
        await using var port = await StartAsync(WithFakeClock);
        using var idle = Connect(port);
        using var stalled = new Watch.WatchClient(idle).Watch();
        await stalled.RequestStream.WriteAsync(new() { CreateRequest = new() { Key = Bytes("stalled") } });
        await stalled.ResponseStream.MoveNext();
        await using var reader = port.Watch();
        await reader.CreateAsync("k");

        await port.PutAsync("stalled", new string('v', 1_200_000));
        await port.PutAsync("k", new string('v', 100_000));
        var events = reader.EventsAsync(1);
        await AdvanceUntilAsync("the reader has its event", () => events.IsCompleted);

        Assert.Equal(["3 k"], await events);
        Assert.Equal(StatusCode.Unavailable, (await Assert.ThrowsAsync<RpcException>(stalled.ResponseStream.MoveNext)).StatusCode);
    }

    [Fact]
    public async Task Watches_that_do_not_read_share_one_bound_and_give_way_to_those_that_do()
    {
        await using var port = await StartAsync(WithFakeClock);
        using var idle = Connect(port);
        var stalled = Enumerable.Range(0, 20).Select(_ => new Watch.WatchClient(idle).Watch()).ToList();
        foreach (var call in stalled)
        {
            await call.RequestStream.WriteAsync(new() { CreateRequest = new() { Key = Bytes("k") } });
            await call.ResponseStream.MoveNext();
        }

        var watches = port.Services.GetRequiredService<WatchRegistry>();
        var most = 0L;
        for (var number = 0; number < 30; number++)
        {
            await port.PutAsync("k", new string('v', 100_000));
            most = Math.Max(most, watches.HeldBytes);
        }

        await using var reader = port.Watch();
        await reader.CreateAsync("k", from: 2);
        var events = reader.EventsAsync(30);
        await AdvanceUntilAsync("the reader has its events", () => events.IsCompleted);

        Assert.Equal(30, (await events).Count);
        Assert.InRange(most, 100_000, 4 * Shares.WatchBytes);
        stalled.ForEach(call => call.Dispose());
        await Wait.UntilAsync("the watches hold no bytes", () => watches.HeldBytes == 0);
    }

    // With a fixed window the client takes no more than that ahead of the test.
    private static GrpcChannel Connect(EtcdPort port) => GrpcChannel.ForAddress(
        port.Address, new GrpcChannelOptions { HttpHandler = new SocketsHttpHandler(), DisposeHttpClient = true });

    private void WithFakeClock(IServiceCollection services) => services.AddSingleton(Shares)
        .AddSingleton(provider => ActivatorUtilities.CreateInstance<WatchRegistry>(provider, clock))
        .AddSingleton(provider => ActivatorUtilities.CreateInstance<SlowCallers>(provider, clock));

    // The node sets its timers when a real connection has filled up, so the clock moves in steps, small enough for a caller that reads.
    private Task AdvanceUntilAsync(string what, Func<bool> holds) => Wait.UntilAsync(what, () =>
    {
        clock.Advance(TimeSpan.FromMilliseconds(200));
        return holds();
    });
}
