using System.Buffers.Binary;
using System.Runtime.CompilerServices;
using Google.Protobuf;
using Paxos.Node.Protos.Etcd;
using Paxos.Replication;
using Paxos.Store;
using KeyValue = Paxos.Store.KeyValue;

namespace Paxos.Node.Replication.Source;

/// <summary>A watch on all keys of the source. It reads only when asked to, so HTTP/2's windows bound what waits.</summary>
internal sealed class SourceWatch : IAsyncDisposable
{
    private const int BufferBytes = 64 << 10;

    private static readonly TimeSpan WaitMax = TimeSpan.FromSeconds(1);

    private readonly CancellationTokenSource closed = new();
    private readonly SourceConnection source;
    private readonly SourceIdentity target;
    private readonly IAsyncEnumerator<WatchItem> items;
    private Task<bool> next;

    public SourceWatch(SourceConnection source, SourceIdentity target, long from)
    {
        this.source = source;
        this.target = target;
        items = ReadAllAsync(new WatchSegments(from, source.Kind), closed.Token).GetAsyncEnumerator();
        next = items.MoveNextAsync().AsTask();
    }

    /// <summary>Takes the changes that have arrived: at most <paramref name="bytesMax"/>, or one.</summary>
    /// <param name="current">The client's connection. A watch on an earlier one may hang without an error.</param>
    public async Task<SourceChanges> TakeAsync(SourceConnection current, long bytesMax)
    {
        ObjectDisposedException.ThrowIf(current != source, source);
        await ((Task)next).WaitAsync(WaitMax).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (next.IsCompleted && await next && items.Current.Change is null)
        {
            return new SourceChanges([], IsComplete: true) { CompactRevision = items.Current.SourceRevision };
        }

        var changes = new List<KeyValue>();
        var isComplete = true;
        while (next.IsCompletedSuccessfully && items.Current.Change is { } change)
        {
            bytesMax -= change.Key.Length + change.Value.Length + StoreLimits.KeyOverheadBytes;
            if (bytesMax < 0 && changes.Count > 0)
            {
                break;
            }

            changes.Add(change);
            isComplete = items.Current.IsLast;
            next = items.MoveNextAsync().AsTask();
        }

        return new SourceChanges(changes, isComplete);
    }

    public async ValueTask DisposeAsync()
    {
        await closed.CancelAsync();
        await ((Task)next).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await items.DisposeAsync();
        closed.Dispose();
    }

    // It ends only by an exception.
    private async IAsyncEnumerable<WatchItem> ReadAllAsync(WatchSegments plan, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        while (true)
        {
            // This renews an expired token.
            await source.IdentifyAsync(target).WaitAsync(cancellationToken);
            var segments = plan.Plan().Select(it => (it.To, Response: OpenAsync(it.From, cancellationToken))).ToList();
            try
            {
                foreach (var (to, response) in segments)
                {
                    await foreach (var item in ReadSegmentAsync(await response, to, plan, cancellationToken))
                    {
                        yield return item;
                    }
                }
            }
            finally
            {
                segments.ForEach(segment => segment.Response.ContinueWith(
                    it => it.Result.Dispose(), default, TaskContinuationOptions.OnlyOnRanToCompletion, TaskScheduler.Default));
            }
        }
    }

    private async IAsyncEnumerable<WatchItem> ReadSegmentAsync(
        HttpResponseMessage response, long? to, WatchSegments plan, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        var content = response.EnsureSuccessStatusCode().Content;
        await using var stream = new BufferedStream(await content.ReadAsStreamAsync(cancellationToken), BufferBytes);
        await foreach (var item in new WatchReader(stream, header => source.Check(header, target)).ReadAsync(cancellationToken))
        {
            yield return item;
            plan.Add(item.Change!, item.IsLast, item.SourceRevision);
            if (item.IsLast && (to is null ? plan.ShouldSplit : item.Change!.ModRevision >= to))
            {
                yield break;
            }
        }

        var reason = response.Headers.Concat(response.TrailingHeaders).FirstOrDefault(it => it.Key == "grpc-message").Value?.First();
        throw new IOException($"the watch has ended: {Uri.UnescapeDataString(reason ?? "no reason was given")}");
    }

    private Task<HttpResponseMessage> OpenAsync(long from, CancellationToken cancellationToken)
    {
        var all = SourceConnection.ZeroKey;
        var request = new WatchRequest { CreateRequest = new() { Key = all, RangeEnd = all, StartRevision = from } };
        byte[] body = [.. new byte[WatchReader.PrefixBytes], .. request.ToByteArray()];
        BinaryPrimitives.WriteInt32BigEndian(body.AsSpan(1), request.CalculateSize());
        return source.PostAsync("/etcdserverpb.Watch/Watch", body, cancellationToken);
    }
}
