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

            return new GatheredView(new LocalView(gathered, reservation), counts);
        }
        catch
        {
            reservation.Dispose();
            throw;
        }
    }

    // Reading can continue after the last key only in the order of the keys. One key more than the limit shows that there are more.
    private async Task<(List<Change>, long)> ReadKeysAsync(RangeOperation range, StreamingReservation reservation)
    {
        var isInOrder = range is { SortBy: KeyField.Key, IsDescending: false };
        var limit = isInOrder && range.Limit is > 0 and < long.MaxValue ? range.Limit + 1 : long.MaxValue;
        var next = range with
        {
            SortBy = KeyField.Key,
            IsDescending = false,
            HasKeysOnly = range.HasKeysOnly && range.SortBy != KeyField.Value,
        };
        var keys = new List<Change>();
        var count = 0L;
        while (true)
        {
            var page = await ReadAsync<RangeResult>(next with { Limit = limit - keys.Count });
            count = Math.Max(count, page.Count);
            Add(keys, [.. page.KeyValues.Select(pair => new Change(pair, null))], reservation);
            if (!page.More || keys.Count == limit)
            {
                return (keys, count);
            }

            next = next with { Key = CutAnswer.KeyAfter(page.KeyValues[^1].Key) };
        }
    }

    private async Task<List<Change>> ReadChangesAsync(ChangesOperation request, StreamingReservation reservation)
    {
        var changes = new List<Change>();
        for (var next = request; next.From == request.From;)
        {
            var page = await ReadAsync<ChangesResult>(next);
            Add(changes, [.. page.Changes.Where(change => change.Current.ModRevision == request.From)], reservation);
            next = next with { From = page.NextOrder > 0 ? page.Next : 0, FromOrder = page.NextOrder };
        }

        return changes;
    }

    private void Add(List<Change> all, Change[] page, StreamingReservation reservation)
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
        all.AddRange(page);
    }

    private Task<TResult> ReadAsync<TResult>(Operation operation)
        where TResult : OperationResult => store.RunAsync<TResult>(credentials, operation, RequestKind.LinearizableRead, cancellationToken);

    // The view has only the keys that were asked for, so the counts are the learner's.
    private sealed class GatheredView(LocalView view, List<long> counts) : ISliceSource
    {
        public IReadOnlyList<ScanSize> Sizes { get; } = [.. view.Sizes.Zip(counts, (size, count) => size with { Count = count })];

        public Task<OperationResult> ReadAsync(int index, CancellationToken cancellationToken) => view.ReadAsync(index, cancellationToken);

        public void Dispose() => view.Dispose();
    }
}
