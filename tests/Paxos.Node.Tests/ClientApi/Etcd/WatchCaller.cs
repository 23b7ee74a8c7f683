using Google.Protobuf;
using Grpc.Core;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Node.Tests.ClientApi.Etcd;

/// <summary>A caller with one stream of watches. It reads when the test calls it.</summary>
internal sealed class WatchCaller : IAsyncDisposable
{
    private readonly AsyncDuplexStreamingCall<WatchRequest, WatchResponse> call;

    public WatchCaller(Watch.WatchClient client, IEnumerable<(string Name, string Value)> metadata)
    {
        var headers = new Metadata();
        foreach (var (name, value) in metadata)
        {
            headers.Add(name, value);
        }

        call = client.Watch(headers);
    }

    public Task SendAsync(WatchCreateRequest create) =>
        call.RequestStream.WriteAsync(new WatchRequest { CreateRequest = create });

    public Task CancelAsync(long id) =>
        call.RequestStream.WriteAsync(new WatchRequest { CancelRequest = new WatchCancelRequest { WatchId = id } });

    public Task RequestProgressAsync() =>
        call.RequestStream.WriteAsync(new WatchRequest { ProgressRequest = new WatchProgressRequest() });

    /// <summary>Starts a watch, and reads that it was created.</summary>
    public async Task<WatchResponse> CreateAsync(string key, string end = "", long from = 0)
    {
        await SendAsync(new WatchCreateRequest
        {
            Key = ByteString.CopyFromUtf8(key),
            RangeEnd = ByteString.CopyFromUtf8(end),
            StartRevision = from,
        });
        return await NextAsync();
    }

    public async Task<WatchResponse> NextAsync()
    {
        using var limit = new CancellationTokenSource(TimeLimits.Response);
        Assert.True(await call.ResponseStream.MoveNext(limit.Token), "The stream has ended.");
        return call.ResponseStream.Current;
    }

    /// <summary>Events until there are as many as expected, each as "revision key".</summary>
    public async Task<List<string>> EventsAsync(int count)
    {
        var events = new List<string>();
        while (events.Count < count)
        {
            events.AddRange((await NextAsync()).Events.Select(change => $"{change.Kv.ModRevision} {change.Kv.Key.ToStringUtf8()}"));
        }

        return events;
    }

    public ValueTask DisposeAsync()
    {
        call.Dispose();
        return ValueTask.CompletedTask;
    }
}
