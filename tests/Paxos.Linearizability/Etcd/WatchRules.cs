using Paxos.Linearizability.Models;
using Paxos.Linearizability.Text;
using Paxos.Store;
using Paxos.Testing.Store;

namespace Paxos.Linearizability.Etcd;

/// <summary>What etcd promises of a watch. A watch may always be late, so nothing is demanded beyond its last response.</summary>
/// <param name="log">What happened; it has run before a watch is checked.</param>
internal sealed class WatchRules(ChangeLog log, IEnumerable<StoreCall> calls, WatchPromise promise)
{
    private readonly StoreCall[] compactions =
        [.. calls.Where(call => call is { Operation: CompactOperation, Outcome: not Outcome.Refused })];

    /// <returns>Null when the watch got what it should.</returns>
    public Verdict? Check(WatchCall watch)
    {
        var received = new HashSet<(string, long)>();
        var next = watch.Asked.From;
        var progress = 0L;
        foreach (var answer in watch.Answers)
        {
            var last = answer.Events is [.., var newest] ? newest.Current.ModRevision : answer.Progress;
            Change[] expected = [.. log.Between(next, last).Where(change => Covers(watch.Asked, change))];
            var breach = CheckOrder(answer, received, next, progress)
                ?? CheckComplete(answer, expected, received)
                ?? CheckContent(answer, expected, watch.Asked.ReturnsPrevious)
                ?? CheckCompaction(answer, next)
                ?? CheckPromise(watch, answer, next);
            if (breach is var (rule, text))
            {
                return Verdict.Violation(rule, $"{watch with { Answers = [] }} at {answer.At}: {text}");
            }

            next = Math.Max(next, last + 1);
            progress = Math.Max(progress, answer.Progress);
        }

        return null;
    }

    private static bool Covers(ChangesOperation asked, Change change)
    {
        var order = change.Current.Key.Span.SequenceCompareTo(asked.Key.Span);
        return asked.RangeEnd.IsEmpty
            ? order == 0
            : order >= 0 && (asked.RangeEnd.Span is [0] || change.Current.Key.Span.SequenceCompareTo(asked.RangeEnd.Span) < 0);
    }

    private static (string, long) IdOf(Change change) => (ModelStore.Text(change.Current.Key), change.Current.ModRevision);

    private static (string Rule, string Text)? CheckOrder(WatchAnswer answer, HashSet<(string, long)> received, long next, long progress)
    {
        foreach (var change in answer.Events)
        {
            var revision = change.Current.ModRevision;
            var (rule, text) = !received.Add(IdOf(change)) ? (Rule.UniqueEvents, "comes twice")
                : revision <= progress ? (Rule.Progress, $"comes after progress to revision {progress}")
                : revision < next ? (Rule.OrderedEvents, $"comes where revision {next} was reached")
                : (null, null);
            if (rule is not null)
            {
                return (rule, $"{StoreText.Format(change)} {text}");
            }

            next = revision;
        }

        return null;
    }

    private static (string Rule, string Text)? CheckComplete(WatchAnswer answer, Change[] expected, HashSet<(string, long)> received)
    {
        if (Array.Find(expected, change => !received.Contains(IdOf(change))) is not { } missing)
        {
            return null;
        }

        var rule = answer.Events.Count == 0 ? Rule.Progress
            : answer.Events.Any(change => change.Current.ModRevision == missing.Current.ModRevision) ? Rule.WholeRevisions
            : Rule.NoGap;
        return (rule, $"{StoreText.Format(missing)} is missing");
    }

    private (string Rule, string Text)? CheckContent(WatchAnswer answer, Change[] expected, bool hasPrevious)
    {
        foreach (var (index, change) in answer.Events.Index())
        {
            if (index == expected.Length || !ModelStore.AreSame(change.Current, expected[index].Current))
            {
                return (Rule.Answers, $"{StoreText.Format(change)} has not happened there");
            }

            // A compaction at the event's own revision gives up the value before it.
            var should = hasPrevious ? expected[index] : expected[index] with { Previous = null };
            if (!ModelStore.AreSame(change.Previous, should.Previous)
                && !(change.Previous is null && CompactedBy(answer.At).Any(revision => revision >= change.Current.ModRevision)))
            {
                return (Rule.PreviousValue, $"{StoreText.Format(change)} should be {StoreText.Format(should)}");
            }
        }

        return null;
    }

    private (string Rule, string Text)? CheckCompaction(WatchAnswer answer, long next) =>
        answer.CompactRevision == 0 || (answer.CompactRevision > next && CompactedBy(answer.At).Contains(answer.CompactRevision))
            ? null
            : (Rule.NoGap, $"it ends as compacted at {answer.CompactRevision}, but no such compaction has given up revision {next}");

    private (string Rule, string Text)? CheckPromise(WatchCall watch, WatchAnswer answer, long next)
    {
        if (promise >= WatchPromise.Monotonic && answer.Progress > 0 && answer.Progress < next - 1)
        {
            return (Rule.MonotonicProgress, $"it is told progress {answer.Progress} where revision {next - 1} was reached");
        }

        if (promise >= WatchPromise.Uninterrupted && answer.CompactRevision > 0 && watch.BeginsAtPresent)
        {
            return (Rule.UninterruptedWatch, $"it ends as compacted at {answer.CompactRevision}, although it asked for no history");
        }

        return null;
    }

    private IEnumerable<long> CompactedBy(long time) =>
        compactions.Where(call => call.InvokedAt <= time).Select(call => ((CompactOperation)call.Operation).Revision);
}
