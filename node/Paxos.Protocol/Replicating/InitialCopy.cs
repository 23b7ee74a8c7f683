using Paxos.Protocol.Store;
using Paxos.Protocol.Store.Engine;

namespace Paxos.Protocol.Replicating;

/// <summary>Copies the source's keys at one revision, page by page through the log. A new feeder continues behind the last key.</summary>
internal sealed class InitialCopy(FeederContext context, FeederWorker worker)
{
    private const int FirstPageKeys = 16;
    private const int CommandsPerPage = 4;

    public IEnumerable<FeederCall> Run() => context.State.BaseRevision == context.Revision ? CopyPages() : Begin();

    private IEnumerable<FeederCall> Begin()
    {
        var probe = new ProbeSource();
        yield return probe;
        var lowest = context.Revision == KeyValueStore.FirstRevision ? KeyValueStore.FirstRevision : context.State.BaseRevision;
        var high = probe.Result.Revision;
        if (high < lowest)
        {
            yield return worker.Fail(ReplicaCondition.SourceRestored, ReplicaHealth.DescribeLowRevision(high, lowest));
        }

        // A later attempt takes no history, which may be compacted soon, or have the value that was too large.
        var low = Math.Max(lowest, high - (context.State.BaseRevision == 0 ? context.Options.HistoryRevisions : 0));
        var oldest = new OldestRevisionSearch(low, high);
        foreach (var call in oldest.Run())
        {
            yield return call;
        }

        yield return worker.Write(new BeginCopy(probe.Result.ClusterId, oldest.Found));
        worker.ClearProblem();
    }

    private IEnumerable<FeederCall> CopyPages()
    {
        var from = Entries.FirstKey;
        var copiedKeys = 0;
        for (var next = from; !next.IsEmpty;)
        {
            from = next;
            var copied = new StoreCall(new ReadKeyDigest(from, long.MaxValue));
            yield return copied;
            next = copied.Result.Digest!.Next;
            copiedKeys = (int)copied.Result.Digest.Keys;
        }

        for (var limit = (long)Math.Min(FirstPageKeys, context.Options.PageKeys); !from.IsEmpty;)
        {
            var read = new ReadSourceRange(new(from, KeyRange.Unbounded), context.Revision, limit);
            yield return read;
            var page = read.Result;
            if (page.IsTooLarge && limit > 1)
            {
                limit = Math.Max(1, limit / 16);
                continue;
            }

            // The store's last page is read again to find its end. Writing it again would fill the log while a problem lasts.
            foreach (var call in CopyPage(page with { Keys = [.. page.Keys.Skip(copiedKeys)] }))
            {
                yield return call;
            }

            copiedKeys = Math.Max(0, copiedKeys - page.Keys.Count);

            // The source has no limit in bytes, so the number of keys follows their size.
            var fitting = limit * CommandsPerPage * context.Options.CommandBytes / Math.Max(1, page.Keys.Sum(Entries.BytesOf));
            limit = Math.Clamp(fitting, 1, Math.Min(2 * limit, context.Options.PageKeys));
            from = page is { More: true, Keys: [.., var last] } ? (byte[])[.. last.Key.Span, 0] : [];
        }

        yield return worker.MoveTo(ReplicaStage.Replaying);
    }

    private IEnumerable<FeederCall> CopyPage(SourcePage page)
    {
        if (page.IsCompacted)
        {
            yield return worker.Stop(ReplicaCondition.SourceCompacted, context.Revision);
        }

        if (page.IsTooLarge)
        {
            yield return worker.Fail(
                ReplicaCondition.TooLarge,
                $"a value of the source has more than {StoreLimits.EntryBytesMax} bytes: shrink it, and run 'paxosctl replica reinit'");
        }

        if (Entries.FindTooLarge(page.Keys, context.Options.EntryBytesMax) is { } large)
        {
            yield return worker.Fail(ReplicaCondition.TooLarge, Entries.DescribeTooLarge(large, context.Options.EntryBytesMax));
        }

        foreach (var part in Entries.Split(page.Keys, Entries.BytesOf, context.Options.CommandBytes))
        {
            yield return worker.Write(new CopyKeys(part));
            worker.ClearProblem();
        }
    }
}
