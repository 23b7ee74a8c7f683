using Paxos.Primitives.Modes;
using Paxos.Store;
using Paxos.Store.Engine;

namespace Paxos.Replication;

/// <summary>Copies the source's keys at one revision, page by page through the log. A new feeder continues behind the last key.</summary>
internal sealed class InitialCopy(FeederContext context, FeederWorker worker)
{
    private const int FirstPageKeys = 16;

    // Null for a cluster of this store.
    private SourceSizes? sizes;
    private (ulong SourceId, long Revision) surveyedFor;

    public IEnumerable<FeederCall> Run() => context.State.BaseRevision == context.Revision ? Prepare().Concat(CopyPages()) : Begin();

    private IEnumerable<FeederCall> Survey(SourceKind kind, long revision)
    {
        surveyedFor = default;
        sizes = kind == SourceKind.Etcd ? new SourceSizes(context.Options, revision) : null;
        return sizes is null ? [] : [new SurveySource(sizes)];
    }

    private IEnumerable<FeederCall> Begin()
    {
        var probe = new ProbeSource();
        yield return probe;
        if (!PairRules.MayCopy(probe.Result, context.ClusterId))
        {
            yield return worker.Wait(SourceMonitor.IntervalMilliseconds);
            yield break;
        }

        var lowest = context.Revision == KeyValueStore.FirstRevision ? KeyValueStore.FirstRevision : context.State.BaseRevision;
        var high = probe.Result.Revision;
        if (high < lowest)
        {
            yield return worker.Fail(ReplicaCondition.SourceRestored, ReplicaHealth.DescribeLowRevision(high, lowest));
        }

        foreach (var call in Survey(probe.Result.Kind, high))
        {
            yield return call;
        }

        // A later attempt takes no history, which may be compacted soon, or have the value that was too large.
        var low = Math.Max(lowest, high - (context.State.BaseRevision == 0 ? context.Options.HistoryRevisions : 0));
        var oldest = new OldestRevisionSearch(Math.Max(low, sizes?.FindHistoryStart() ?? low), high);
        foreach (var call in oldest.Run())
        {
            yield return call;
        }

        surveyedFor = (probe.Result.ClusterId, oldest.Found);
        yield return worker.Write(new BeginCopy(probe.Result.ClusterId, oldest.Found));
        worker.ClearProblem();
    }

    // A key counts for more here than in etcd, so an equal quota may not be enough. That should not show only at the end of a long copy.
    private IEnumerable<FeederCall> Prepare()
    {
        var wanted = (context.State.SourceId, context.Revision);
        foreach (var call in surveyedFor == wanted ? [] : Survey(worker.Tenure.Report.Kind, context.Revision))
        {
            yield return call;
        }

        surveyedFor = wanted;
        if (sizes is null)
        {
            yield break;
        }

        var count = new ReadSourceRange(new(Entries.FirstKey, KeyRange.Unbounded), context.Revision, Limit: 0) { HasCountOnly = true };
        yield return count;
        var (least, most) = sizes.EstimateStoreBytes(count.Result.Count);
        if (Entries.DescribeOverQuota(least, most, context.Options) is { } need)
        {
            yield return worker.Fail(ReplicaCondition.NoSpace, need);
        }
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

        // Otherwise each retry would read up to a page again before it made progress, and a bad link could keep it from making any.
        if (copiedKeys > 1)
        {
            var allButLast = new StoreCall(new ReadKeyDigest(from, copiedKeys - 1));
            yield return allButLast;
            (from, copiedKeys) = (allButLast.Result.Digest!.Next, 1);
        }

        var rest = new ReadSourceRange(new(from, KeyRange.Unbounded), context.Revision, FirstPageKeys);
        for (var pager = new SourcePager(context.Options, rest, sizes); !pager.IsDone;)
        {
            var read = pager.Next();
            yield return read;
            var page = read.Result;
            if (!pager.TryAdvance(read))
            {
                continue;
            }

            // The store's last key is read again. Writing it again would fill the log while a problem lasts.
            foreach (var call in CopyPage(page with { Keys = [.. page.Keys.Skip(copiedKeys)] }))
            {
                yield return call;
            }

            copiedKeys = Math.Max(0, copiedKeys - page.Keys.Count);
        }

        yield return worker.MoveTo(ReplicaStage.Replaying);
    }

    private IEnumerable<FeederCall> CopyPage(SourcePage page)
    {
        if (page.IsCompacted)
        {
            yield return worker.Stop(ReplicaCondition.SourceCompacted, context.Revision);
        }

        if (Entries.FindProblem(page, context.Options) is { } problem)
        {
            yield return worker.Fail(problem.Condition, problem.Detail);
        }

        foreach (var part in Entries.Split(page.Keys, Entries.BytesOf, context.Options.CommandBytes))
        {
            yield return worker.Write(new CopyKeys(part));
            worker.ClearProblem();
        }
    }
}
