using Paxos.Primitives.Modes;
using Paxos.Store;
using Paxos.Store.Engine;

namespace Paxos.Replication;

/// <summary>
/// Stages the keys in which a stopped replica differs from a later revision of its source. All values are read, because one may be
/// the only sign of a restore. A cluster of this store also keeps its id if all its disks are rolled back.
/// </summary>
/// <param name="sizes">Null for a cluster of this store.</param>
internal sealed class DifferenceScan(FeederContext context, FeederWorker worker, long revision, SourceSizes? sizes)
{
    private const long ReportMilliseconds = 2 * FeederElection.HeartbeatMilliseconds;

    private readonly List<KeyValue> pending = [];
    private SummaryPage own = new([], Entries.FirstKey);
    private long pendingBytes;
    private long stagedBytes;
    private long growthBytes;

    /// <summary>The staged parts, with the empty one that began the resynchronization.</summary>
    public long Parts { get; private set; } = 1;

    public IEnumerable<FeederCall> Run() => CompareAll().Concat(CheckQuota()).Concat(Flush());

    private IEnumerable<FeederCall> CompareAll()
    {
        for (var keys = 0L; !own.Next.IsEmpty; keys += own.Keys.Count)
        {
            worker.Tenure.Report = worker.Tenure.Report with { ComparingKeys = keys };
            var from = own.Next;
            var query = new StoreCall(new ReadKeySummaries(from, context.Options.PageKeys));
            yield return query;
            own = query.Result.Summaries!;
            var whole = new ReadSourceRange(new(from, own.RangeEnd), revision, context.Options.PageKeys);
            foreach (var call in CompareRange(whole))
            {
                yield return call;
            }
        }
    }

    private IEnumerable<FeederCall> CompareRange(ReadSourceRange whole)
    {
        for (var pager = new SourcePager(context.Options, whole, sizes); !pager.IsDone;)
        {
            var read = pager.Next();
            yield return read;
            if (read.Result.IsCompacted)
            {
                yield return worker.Fail(ReplicaCondition.Lagging, "the source compacted again meanwhile; let it keep more history");
            }

            if (!pager.TryAdvance(read))
            {
                continue;
            }

            foreach (var call in Entries.FindProblem(read.Result, context.Options) is { } large ? GiveUp(large.Detail) : Compare(read))
            {
                yield return call;
            }
        }
    }

    private IEnumerable<FeederCall> Compare(ReadSourceRange read)
    {
        var pairs = KeyPair.Join(own, read).ToList();
        if (pairs.Exists(pair => pair.Conflicts(context.Revision, isSourceLater: true)))
        {
            return [worker.Stop(ReplicaCondition.SourceRestored, context.Revision)];
        }

        pairs.RemoveAll(pair => pair.Source?.ModRevision <= context.Revision);
        growthBytes -= pairs.Sum(pair => pair.Own?.Bytes ?? 0);
        return Stage(pairs.Select(pair => pair.Source ?? Entries.Deletion(pair.Key, revision)));
    }

    private IEnumerable<FeederCall> Stage(IEnumerable<KeyValue> changes)
    {
        foreach (var change in changes)
        {
            foreach (var call in pendingBytes + Entries.BytesOf(change) > context.Options.CommandBytes ? Flush() : [])
            {
                yield return call;
            }

            var bytes = KeySpace.LiveBytesOf(change.Key.Length, change.Value.Length);
            pending.Add(change);
            pendingBytes += Entries.BytesOf(change);
            stagedBytes += bytes;
            growthBytes += change.IsTombstone ? 0 : bytes;
        }
    }

    private IEnumerable<FeederCall> Flush()
    {
        if (pending.Count == 0)
        {
            yield break;
        }

        foreach (var call in ResyncRules.FindStagingLimit(context, own, stagedBytes) is { } limit ? GiveUp(limit) : [])
        {
            yield return call;
        }

        yield return worker.Write(new StageDifference(Parts++, [.. pending]));
        pending.Clear();
        pendingBytes = 0;
    }

    // Later keys may be deleted, so only the final size counts.
    private IEnumerable<FeederCall> CheckQuota()
    {
        var bytes = own.LiveBytes + growthBytes;
        foreach (var call in Entries.DescribeOverQuota(bytes, bytes, context.Options) is { } need ? GiveUp($"the replica {need}") : [])
        {
            yield return call;
        }
    }

    // Another attempt would only load the source, so the fault waits for an administrator. A fault has no text, so a report precedes it.
    private IEnumerable<FeederCall> GiveUp(string limit)
    {
        var problem = new ReplicaProblem(ReplicaCondition.NoSpace, limit);
        worker.Tenure.Problems[FeederTask.Resync] = problem;
        yield return worker.Wait(ReportMilliseconds, () => context.State.Report.Problem == problem);
        yield return worker.Stop(ReplicaCondition.NoSpace, revision);
    }
}
