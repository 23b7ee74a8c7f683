using System.Runtime.CompilerServices;
using dotnet_etcd;
using Etcdserverpb;
using Google.Protobuf;
using Grpc.Core;
using Mvccpb;

namespace Samples;

/// <summary>Lists a prefix and follows its changes, without missing one or seeing one twice.</summary>
/// <param name="client">The store.</param>
/// <param name="prefix">What the keys begin with.</param>
/// <param name="listed">Gets a revision and all its keys, which replace whatever was known before.</param>
/// <param name="changed">Gets the changes of one or more whole revisions.</param>
internal sealed class Follower(
    EtcdClient client, string prefix, Action<long, IReadOnlyList<KeyValue>> listed, Action<IReadOnlyList<Event>> changed)
{
    private readonly ByteString start = ByteString.CopyFromUtf8(prefix);
    private readonly ByteString end = ByteString.CopyFromUtf8(EtcdClient.GetRangeEnd(prefix));

    // The revision that has been reached, from which any endpoint can go on; 0 when a list is needed.
    private long revision;

    /// <summary>The responses of one watch. With the metadata hasleader, a node that is cut off from the others cancels it.</summary>
    public static async IAsyncEnumerable<WatchResponse> WatchAsync(
        EtcdClient client, WatchCreateRequest request, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        using var call = client.GetConnection().WatchClient.Watch(new Metadata { { "hasleader", "true" } }, null, cancellationToken);
        await call.RequestStream.WriteAsync(new WatchRequest { CreateRequest = request }, cancellationToken);
        while (await call.ResponseStream.MoveNext(cancellationToken))
        {
            yield return call.ResponseStream.Current;
        }
    }

    /// <summary>Runs until it is cancelled, or the store refuses for good.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            try
            {
                revision = await Store.RetryAsync(
                    () => revision == 0 ? ListAsync(cancellationToken) : FollowAsync(cancellationToken), cancellationToken);
            }
            catch (RpcException error) when (error.StatusCode == StatusCode.OutOfRange)
            {
                // The list's revision was compacted between two pages, so it starts again.
            }
        }
    }

    private async Task<long> ListAsync(CancellationToken cancellationToken)
    {
        var request = new RangeRequest { Key = start, RangeEnd = end, Limit = 500 };
        var page = await client.GetAsync(request, null, Store.Deadline, cancellationToken);
        List<KeyValue> pairs = [.. page.Kvs];

        // All pages are read at the revision of the first.
        request.Revision = page.Header.Revision;
        while (page.More)
        {
            request.Key = ByteString.CopyFrom([.. pairs[^1].Key.Span, 0]);
            page = await client.GetAsync(request, null, Store.Deadline, cancellationToken);
            pairs.AddRange(page.Kvs);
        }

        listed(request.Revision, pairs);
        return request.Revision;
    }

    private async Task<long> FollowAsync(CancellationToken cancellationToken)
    {
        var request = new WatchCreateRequest { Key = start, RangeEnd = end, StartRevision = revision + 1 };
        await foreach (var answer in WatchAsync(client, request, cancellationToken))
        {
            if (answer.Canceled)
            {
                // The changes since the revision are compacted, or the right to them is gone. A list tells which.
                return 0;
            }

            if (answer.Events.Count > 0)
            {
                changed(answer.Events);
                revision = answer.Events[^1].Kv.ModRevision;
            }
        }

        return revision;
    }
}
