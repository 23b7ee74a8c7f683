using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Paxos.Node.ClientApi.Etcd.Watching;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Tests.ClientApi.Http;
using static Paxos.Node.Tests.ClientApi.Etcd.EtcdPort;

namespace Paxos.Node.Tests.ClientApi.Etcd;

/// <summary>Kestrel's HTTP/2 writer can spin while a call waits with bytes that it has not flushed, so no call does that.</summary>
public sealed class FlushTests
{
    private const int Keys = 500;
    private const int ValueBytes = 10_000;
    private const int DeletionRevision = Keys + 2;

    private readonly UnflushedBytes unflushed = new();

    [Theory]
    [MemberData(nameof(LargeResponseTests.Ways), MemberType = typeof(LargeResponseTests))]
    public async Task A_large_read_flushes_before_it_waits(string way)
    {
        await using var port = await StartFilledAsync();

        var response = await LargeResponseTests.ReadAsync(port, way, new() { Key = Bytes("k"), RangeEnd = Bytes("l") });

        Assert.Equal(Keys, response.Kvs.Count);
        AssertAllWasFlushedInTime();
    }

    [Theory]
    [InlineData(2, false, false)]
    [InlineData(2, true, false)]
    [InlineData(DeletionRevision, false, false)]
    [InlineData(DeletionRevision, true, false)]
    [InlineData(DeletionRevision, false, true)]
    public async Task A_watch_flushes_before_it_waits(long from, bool isCrowded, bool allowsFragments)
    {
        await using var port = await StartFilledAsync();
        var request = await DeleteAllAsync(port, from);
        request.Fragment = allowsFragments;
        while (isCrowded && await port.Services.GetRequiredService<PieceBudget>().YieldThenAcquireAsync())
        {
        }

        await using var caller = port.Watch();
        await caller.SendAsync(request);
        await caller.EventsAsync(from == DeletionRevision ? Keys : 2 * Keys);

        AssertAllWasFlushedInTime();
    }

    [Fact]
    public async Task A_watch_in_JSON_flushes_before_it_waits()
    {
        await using var port = await StartFilledAsync();
        var request = new WatchRequest { CreateRequest = await DeleteAllAsync(port, DeletionRevision) };
        using var http = JsonGatewayTests.Client(port);
        using var message = new HttpRequestMessage(HttpMethod.Post, "/v3/watch") { Content = new StringContent($"{request}") };

        using var response = await http.SendAsync(message, HttpCompletionOption.ResponseHeadersRead);
        using var lines = new StreamReader(await response.Content.ReadAsStreamAsync());

        Assert.Contains("\"created\"", await lines.ReadLineAsync(), StringComparison.Ordinal);
        Assert.Contains("\"events\"", await lines.ReadLineAsync(), StringComparison.Ordinal);
        AssertAllWasFlushedInTime();
    }

    private static async Task<WatchCreateRequest> DeleteAllAsync(EtcdPort port, long watchFrom)
    {
        await port.Kv.DeleteRangeAsync(new() { Key = Bytes("k"), RangeEnd = Bytes("l") });
        return new() { Key = Bytes("k"), RangeEnd = Bytes("l"), StartRevision = watchFrom, PrevKv = true };
    }

    private async Task<EtcdPort> StartFilledAsync()
    {
        var port = await StartAsync(services => services.AddSingleton<IStartupFilter>(unflushed));
        for (var number = 0; number < Keys; number++)
        {
            await port.PutAsync($"k{number:D3}", new string('v', ValueBytes));
        }

        return port;
    }

    private void AssertAllWasFlushedInTime()
    {
        Assert.InRange(unflushed.FlushedBytes, Keys * ValueBytes, long.MaxValue);
        Assert.True(unflushed.Waits.IsEmpty, unflushed.Waits.FirstOrDefault());
    }
}
