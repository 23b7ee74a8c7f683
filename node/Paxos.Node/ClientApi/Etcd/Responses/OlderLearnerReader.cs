using Grpc.Core;
using Paxos.Node.ClientApi.Users;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Store;
using Paxos.Protocol.Store.Engine;
using Paxos.Protocol.Store.Views;

namespace Paxos.Node.ClientApi.Etcd.Responses;

/// <summary>
/// Emulates a view (a read snapshot from which a large response is streamed) for learners before 0.5.0, which have none: reads all pages of
/// a response and buffers them in this process. Used only during an upgrade.
/// </summary>
internal sealed class OlderLearnerReader(EtcdStore store, ByteBudget budget, Credentials credentials, CancellationToken cancellationToken)
{
    /// <exception cref="RpcException">A page could not be read, or there is no memory for it.</exception>
    public async Task<ISliceSource> GatherAsync(IReadOnlyList<Scan> scans)
    {
        var reservation = new StreamingReservation();
        try
        {
            var gathered = new List<(StoreView, Scan)>();
            var counts = new List<long>();
            foreach (var scan in scans)
            {
                var (changes, count) = scan.Source is RangeOperation range
                    ? await ReadKeysAsync(range, reservation)
                    : (await ReadChangesAsync((ChangesOperation)scan.Source, reservation), 0);
                gathered.Add((StoreView.Of(scan.Revision, changes), scan));
                counts.Add(count);
            }

            return new BufferedView(new LocalView(gathered, reservation), counts);
        }
        catch
        {
            reservation.Dispose();
            throw;
        }
    }

    // Paging works only in ascending key order; for any other order all keys are read. One extra key is read to detect "more".
    private async Task<(List<Change>, long)> ReadKeysAsync(RangeOperation range, StreamingReservation reservation)
    {
        var isKeyOrder = range is { SortBy: KeyField.Key, IsDescending: false };
        var limit = isKeyOrder && range.Limit is > 0 and < long.MaxValue ? range.Limit + 1 : long.MaxValue;
        var pageRequest = range with
        {
            SortBy = KeyField.Key,
            IsDescending = false,
            HasKeysOnly = range.HasKeysOnly && range.SortBy != KeyField.Value,
        };
        var keys = new List<Change>();
        var count = 0L;
        while (true)
        {
            var page = await ReadAsync<RangeResult>(pageRequest with { Limit = limit - keys.Count });
            count = Math.Max(count, page.Count);
            ReserveAndAppend(keys, [.. page.KeyValues.Select(pair => new Change(pair, null))], reservation);
            if (!page.More || keys.Count == limit)
            {
                return (keys, count);
            }

            pageRequest = pageRequest with { Key = CutAnswer.KeyAfter(page.KeyValues[^1].Key) };
        }
    }

    // Reads all changes of the single revision request.From. FromOrder and NextOrder are indexes of a change within that revision.
    private async Task<List<Change>> ReadChangesAsync(ChangesOperation request, StreamingReservation reservation)
    {
        var changes = new List<Change>();
        for (var pageRequest = request; pageRequest.From == request.From;)
        {
            var page = await ReadAsync<ChangesResult>(pageRequest);
            ReserveAndAppend(changes, [.. page.Changes.Where(change => change.Current.ModRevision == request.From)], reservation);
            pageRequest = pageRequest with { From = page.NextOrder > 0 ? page.Next : 0, FromOrder = page.NextOrder };
        }

        return changes;
    }

    private void ReserveAndAppend(List<Change> buffered, Change[] page, StreamingReservation reservation)
    {
        var bytes = page.Sum(change => change.Bytes);
        if (!budget.TryTake(bytes))
        {
            throw new RpcException(new Status(
                StatusCode.ResourceExhausted,
                "etcdserver: while this node's learner is older than version 0.5.0, "
                + $"large responses are limited to {budget.Capacity} bytes in total. Set a limit, or upgrade the learners"));
        }

        reservation.Add(budget, bytes);
        buffered.AddRange(page);
    }

    private Task<TResult> ReadAsync<TResult>(Operation operation)
        where TResult : OperationResult => store.RunAsync<TResult>(credentials, operation, RequestKind.LinearizableRead, cancellationToken);

    // The local view holds only the fetched keys, so each range's total key count is taken from the learner's responses.
    private sealed class BufferedView(LocalView view, List<long> counts) : ISliceSource
    {
        public IReadOnlyList<ScanSize> Sizes { get; } = [.. view.Sizes.Zip(counts, (size, count) => size with { Count = count })];

        public Task<OperationResult> ReadAsync(int index, CancellationToken cancellationToken) => view.ReadAsync(index, cancellationToken);

        public void Dispose() => view.Dispose();
    }
}
