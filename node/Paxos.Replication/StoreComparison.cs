using Paxos.Primitives.Modes;
using Paxos.Store;
using Paxos.Store.Engine;

namespace Paxos.Replication;

/// <summary>
/// Compares all keys with the source, slowly and again and again, and at once after a break in the stream. Each page is compared at the
/// replica's revision of that moment, so no compaction can abort a long comparison.
/// </summary>
internal sealed class StoreComparison(FeederContext context) : FeederWorker(context, FeederTask.Comparison)
{
    private const long RetryMilliseconds = 1_000;
    private const long RequestBytes = 512;

    private readonly ComparisonBudget budget = new(context.Options.ComparisonDailyBytes);

    // It outlives failures and breaks, or a source that fails now and then would never be compared completely.
    private Cursor cursor = new();

    // The stream in which the last complete pass began.
    private (long Epoch, long Breaks) comparedStream;

    private (long Epoch, long Breaks) Stream => (Tenure.Epoch, Tenure.Breaks);

    private bool MayCompare => Tenure.MayFollow && State.Stage == ReplicaStage.Streaming && Context.Options.ComparisonDailyBytes > 0;

    private bool IsUrgent => comparedStream != Stream;

    // The bytes that were read and not yet waited for.
    private long UnpaidBytes { get; set; }

    /// <summary>Compares everything at full speed, within another routine.</summary>
    public static IEnumerable<FeederCall> CompareAll(FeederContext context, FeederWorker worker)
    {
        for (var position = new Cursor(); !position.From.IsEmpty;)
        {
            foreach (var call in ComparePage(context, worker, position))
            {
                yield return call;
            }
        }
    }

    private protected override IEnumerable<FeederCall> Work()
    {
        if (UnpaidBytes > 0)
        {
            return Pay();
        }

        comparedStream = cursor.From.IsEmpty ? cursor.Stream : comparedStream;
        var last = Tenure.Report.Compared;
        var remaining = IsUrgent ? 0 : Context.Options.ComparisonPauseMilliseconds - Math.Abs(Context.Date - last.At);
        if (!MayCompare || remaining > 0)
        {
            ClearProblem();
            return [MayCompare ? Wait(remaining, () => IsUrgent) : Wait(IdleMilliseconds, () => MayCompare)];
        }

        var pass = (State.BaseRevision, State.Term, last);
        cursor = cursor.From.IsEmpty || cursor.Pass != pass ? new Cursor { Pass = pass, Stream = Stream } : cursor;
        return ComparePage(Context, this, cursor);
    }

    private static IEnumerable<FeederCall> ComparePage(FeederContext context, FeederWorker worker, Cursor position)
    {
        var own = new StoreCall(new ReadKeyDigest(position.From, context.Options.PageKeys));
        yield return own;
        var digest = own.Result.Digest!;
        var revision = own.Result.Revision;
        var range = new KeyRange(position.From, digest.Next.IsEmpty ? KeyRange.Unbounded : digest.Next);

        // A read that fails may have cost as much as one that succeeds.
        var background = worker as StoreComparison;
        background?.UnpaidBytes = digest.Bytes + RequestBytes;

        // The replica knows the page's size only if the source has the same keys, so they are counted first.
        var read = new ReadSourceRange(range, revision, digest.Keys + 1) { HasCountOnly = digest.Keys >= SourcePager.CautiousKeys };
        yield return read;
        if (read.HasCountOnly && read.Result.Count == digest.Keys)
        {
            read = new ReadSourceRange(range, revision, digest.Keys + 1);
            yield return read;
        }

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
            ComparingKeys = digest.Next.IsEmpty && background is not null ? 0 : position.Keys,
        };
    }

    // A break ends a slow pause, and the bucket may pay for its rest.
    private IEnumerable<FeederCall> Pay()
    {
        var wasUrgent = IsUrgent;
        var isHurried = wasUrgent && budget.TryHurry(Context.Now, UnpaidBytes, Context.Capacity.ClientNodes);
        var pause = budget.FindPause(UnpaidBytes, isHurried);
        if (!isHurried)
        {
            // The pause may be long, and the monitor reports a source that stays away.
            Tenure.Problems.Remove(FeederTask.Comparison);
        }

        yield return Wait(pause, () => IsUrgent != wasUrgent);
        UnpaidBytes = IsUrgent == wasUrgent ? 0 : UnpaidBytes;
    }

    private sealed class Cursor
    {
        /// <summary>Tells this pass from those before a new copy, a switchover or another feeder's pass.</summary>
        public (long BaseRevision, long Term, CompletedComparison Previous) Pass { get; init; }

        /// <summary>The stream in which the pass began. After a break, its earlier pages must be compared again.</summary>
        public (long Epoch, long Breaks) Stream { get; init; }

        /// <summary>The first key of the next page; empty at the end.</summary>
        public ReadOnlyMemory<byte> From { get; set; } = Entries.FirstKey;

        public long Keys { get; set; }
    }
}
