using Google.Protobuf;
using Grpc.Core;
using Grpc.Net.Client;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Etcd.Tests.Differential;

/// <summary>All changes according to the reference, which determine how many events each watch must receive.</summary>
internal sealed class History : IDisposable
{
    private static readonly ByteString AllKeys = ByteString.CopyFrom(0);

    private readonly GrpcChannel channel;
    private readonly AsyncDuplexStreamingCall<WatchRequest, WatchResponse> call;
    private readonly List<Event> events = [];

    private History(string endpoint)
    {
        channel = GrpcChannel.ForAddress($"http://{endpoint}");
        call = new Watch.WatchClient(channel).Watch();
    }

    /// <summary>Begins to follow a server on which nothing has happened.</summary>
    public static async Task<History> FollowAsync(string endpoint)
    {
        var history = new History(endpoint);
        var everything = new WatchCreateRequest { Key = AllKeys, RangeEnd = AllKeys };
        await history.call.RequestStream.WriteAsync(new WatchRequest { CreateRequest = everything });
        await history.call.ResponseStream.MoveNext(CancellationToken.None).WaitAsync(TimeLimits.Response);
        return history;
    }

    /// <summary>Waits until all up to a revision is known.</summary>
    public async Task ReachAsync(long revision)
    {
        while (revision > 1 && (events.Count == 0 || events[^1].Kv.ModRevision < revision))
        {
            await call.ResponseStream.MoveNext(CancellationToken.None).WaitAsync(TimeLimits.Response);
            events.AddRange(call.ResponseStream.Current.Events);
        }
    }

    /// <summary>How many events a watch must have received by now.</summary>
    /// <param name="watch">The watch's request.</param>
    /// <param name="current">The store's revision at that time.</param>
    public int CountFor(WatchCreateRequest watch, long current)
    {
        var first = watch.StartRevision == 0 ? current + 1 : watch.StartRevision;
        return events.Count(happened => happened.Kv.ModRevision >= first && Spans(watch, happened.Kv.Key)
            && !watch.Filters.Contains((WatchCreateRequest.Types.FilterType)happened.Type));
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        call.Dispose();
        channel.Dispose();
    }

    private static bool Spans(WatchCreateRequest watch, ByteString key) =>
        watch.RangeEnd.IsEmpty ? key == watch.Key
        : key.Span.SequenceCompareTo(watch.Key.Span) >= 0
            && (watch.RangeEnd == AllKeys || key.Span.SequenceCompareTo(watch.RangeEnd.Span) < 0);
}
