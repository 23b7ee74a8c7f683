using Paxos.Linearizability.Models;
using Paxos.Store;
using Paxos.Testing.Store;

namespace Paxos.Linearizability.ByRevision;

/// <summary>
/// Places the calls where a decided log has them, when there is one: what happened to a pending write is known then.
/// </summary>
internal sealed class DecidedOrder
{
    private readonly IReadOnlyList<StoreCall> calls;
    private readonly IReadOnlyList<StoreCall> decided;
    private readonly long decidedUntil;

    /// <summary>A log that is not yet compared.</summary>
    /// <param name="calls">The history.</param>
    /// <param name="decided">The writes that were executed, in order, each once.</param>
    /// <param name="decidedUntil">Cluster time at the log's end, in milliseconds.</param>
    public DecidedOrder(IReadOnlyList<StoreCall> calls, IReadOnlyList<StoreCall> decided, long decidedUntil)
    {
        this.decidedUntil = decidedUntil;
        this.calls = calls;
        this.decided = decided;
    }

    /// <summary>Where the decided writes stand.</summary>
    public List<Placed> Writes { get; } = [];

    /// <summary>Executes the log.</summary>
    /// <returns>Null when every answer is right.</returns>
    public Verdict? Run()
    {
        if (CheckOnce() is { } violation)
        {
            return violation;
        }

        var reads = calls.Where(call => call is { IsAnswered: true, IsWrite: false });
        var replay = new Replay(reads.Select(ReportedRevisions.Place).OfType<Placed>()
            .ToLookup(place => place.Revision, place => place.Call))
        {
            Compactions = decided.Select(call => call.Operation).OfType<CompactOperation>().Select(it => it.Revision).ToHashSet(),
        };
        var wrong = replay.CheckObservers();
        foreach (var call in decided)
        {
            wrong ??= replay.Pass(call.ExecutedAt, lease => PlaceEnd(lease, replay.Store.Revision));
            var before = replay.Store.Revision;
            var compacted = replay.Store.CompactRevision;
            wrong ??= replay.Execute(call);
            if (replay.Store.Revision != before)
            {
                wrong ??= replay.CheckObservers();
            }

            if (call.Operation is CompactOperation && replay.Store.CompactRevision == compacted)
            {
                // The store has refused it.
                continue;
            }

            Writes.Add(new Placed(call, replay.Store.Revision, replay.Store.Revision != before));
        }

        wrong ??= replay.Pass(decidedUntil, lease => PlaceEnd(lease, replay.Store.Revision));
        wrong ??= reads
            .Where(call => ReportedRevisions.Place(call)?.Revision is { } reported
                && (reported > replay.Store.Revision || reported < ModelStore.FirstRevision))
            .Select(call => $"{call} is from a revision that never was; the last one is {replay.Store.Revision}")
            .FirstOrDefault();
        return wrong is null ? null : Verdict.Violation(Rule.Answers, wrong);
    }

    // No client calls this: it may happen at any time.
    private void PlaceEnd(long lease, long revision) => Writes.Add(new Placed(
        new StoreCall
        {
            Number = -1 - Writes.Count,
            Process = "time",
            InvokedAt = 0,
            Outcome = Outcome.Unknown,
            Operation = new RevokeLeaseOperation(lease),
        },
        revision,
        IsMaker: true));

    private Verdict? CheckOnce()
    {
        var executed = new HashSet<int>();
        foreach (var call in decided)
        {
            if (!executed.Add(call.Number))
            {
                return Verdict.Violation(Rule.ExactlyOnce, $"{call} is executed twice");
            }

            if (call.Outcome == Outcome.Refused)
            {
                return Verdict.Violation(Rule.ExactlyOnce, $"{call} is executed");
            }
        }

        var lost = calls.FirstOrDefault(call => call is { IsWrite: true, IsAnswered: true } && !executed.Contains(call.Number));
        return lost is null ? null : Verdict.Violation(Rule.ExactlyOnce, $"{lost} is not in the decided log");
    }
}
