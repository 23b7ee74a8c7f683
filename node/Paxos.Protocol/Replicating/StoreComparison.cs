using Paxos.Protocol.Store;
using Paxos.Protocol.Store.Engine;

namespace Paxos.Protocol.Replicating;

/// <summary>
/// Compares all keys with the source, slowly and again and again. Each page is compared at the replica's revision of that moment, so no
/// compaction can abort a long comparison.
/// </summary>
internal sealed class StoreComparison(FeederContext context) : FeederWorker(context, FeederTask.Comparison)
{
    // About 4 MiB a second.
    private const long BytesPerMillisecond = 4_096;
    private const long RetryMilliseconds = 1_000;

    // It outlives failures, or a source that fails now and then would never be compared completely.
    private Cursor cursor = new();

    private bool MayCompare => Tenure.MayFollow && State.Stage == ReplicaStage.Streaming;

    /// <summary>Compares everything at full speed, within another routine.</summary>
    public static IEnumerable<FeederCall> CompareAll(FeederContext context, FeederWorker worker)
    {
        for (var position = new Cursor(); !position.From.IsEmpty;)
        {
            foreach (var call in ComparePage(context, worker, position, isPaced: false))
            {
                yield return call;
            }
        }
    }

    private protected override IEnumerable<FeederCall> Work()
    {
        var last = Tenure.Report.Compared;
        var remaining = last.At == 0 ? 0 : Context.Options.ComparisonPauseMilliseconds - Math.Abs(Context.Date - last.At);
        if (!MayCompare || remaining > 0)
        {
            ClearProblem();
            return [MayCompare ? Wait(remaining) : Wait(IdleMilliseconds, () => MayCompare)];
        }

        var pass = (State.BaseRevision, State.Term, last);
        cursor = cursor.From.IsEmpty || cursor.Pass != pass ? new Cursor { Pass = pass } : cursor;
        return ComparePage(Context, this, cursor, isPaced: true);
    }

    private static IEnumerable<FeederCall> ComparePage(FeederContext context, FeederWorker worker, Cursor position, bool isPaced)
    {
        var own = new StoreCall(new ReadKeyDigest(position.From, context.Options.PageKeys));
        yield return own;
        var digest = own.Result.Digest!;
        var revision = own.Result.Revision;
        var range = new KeyRange(position.From, digest.Next.IsEmpty ? KeyRange.Unbounded : digest.Next);
        var read = new ReadSourceRange(range, revision, digest.Keys + 1);
        yield return read;
        worker.ClearProblem();
        if (read.Result.IsCompacted)
        {
            yield return worker.Wait(RetryMilliseconds);
            yield break;
        }

        if (read.Result.IsTooLarge || read.Result.Keys.Count != digest.Keys || KeyDigests.HashOf(read.Result.Keys) != digest.Hash)
        {
            yield return worker.Stop(ReplicaCondition.Diverged, revision);
            yield break;
        }

        position.From = digest.Next;
        position.Keys += digest.Keys;
        worker.Tenure.Report = worker.Tenure.Report with
        {
            Compared = digest.Next.IsEmpty ? new(context.Date, revision, position.Keys) : worker.Tenure.Report.Compared,
            ComparingKeys = digest.Next.IsEmpty && isPaced ? 0 : position.Keys,
        };
        if (isPaced)
        {
            yield return worker.Wait(digest.Bytes / BytesPerMillisecond);
        }
    }

    private sealed class Cursor
    {
        /// <summary>Tells this pass from those before a new copy, a switchover or another feeder's pass.</summary>
        public (long BaseRevision, long Term, CompletedComparison Previous) Pass { get; init; }

        /// <summary>The first key of the next page; empty at the end.</summary>
        public ReadOnlyMemory<byte> From { get; set; } = Entries.FirstKey;

        public long Keys { get; set; }
    }
}
