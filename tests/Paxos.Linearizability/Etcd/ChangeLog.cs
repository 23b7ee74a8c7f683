using Paxos.Linearizability.ByRevision;
using Paxos.Linearizability.Models;
using Paxos.Linearizability.Text;
using Paxos.Store;
using Paxos.Testing.Store;

namespace Paxos.Linearizability.Etcd;

/// <summary>
/// Runs a history on the model, revision by revision, and compares the answers. The answer of a write names its revision; where no answer
/// does, the events that watches received show what happened. So nothing is searched.
/// </summary>
internal sealed class ChangeLog
{
    private readonly Replay replay;
    private readonly bool isAlone;
    private readonly ILookup<long, StoreCall> claims;
    private readonly ILookup<long, StoreCall> revocations;
    private readonly ILookup<string, StoreCall> writers;
    private readonly StoreCall[] pendingDeletions;
    private readonly Dictionary<long, (long At, KeyValue Event)> sightings = [];
    private readonly Dictionary<long, Change[]> changes = [];
    private readonly HashSet<int> executed = [];

    /// <param name="calls">In the order of their invocations.</param>
    public ChangeLog(IReadOnlyList<StoreCall> calls, IReadOnlyList<WatchCall> watches)
    {
        isAlone = watches.Any(watch => watch.Asked is { Key.Span: [0], RangeEnd.Span: [0] });
        Placed = [.. calls.Select(ReportedRevisions.Place).OfType<Placed>()];
        claims = Placed.Where(place => place.IsMaker).ToLookup(place => place.Revision, place => place.Call);
        replay = new Replay(Placed.Where(place => !place.IsMaker).ToLookup(place => place.Revision, place => place.Call));
        revocations = calls.Where(call => call.Result is RevokedResult).ToLookup(call => ((RevokedResult)call.Result!).Revision);
        writers = calls.SelectMany(call => Steps(call).OfType<PutOperation>(), (call, put) => (call, put.Value))
            .ToLookup(write => ModelStore.Text(write.Value), write => write.call, StringComparer.Ordinal);

        // A guarded deletion fits one revision only, so it is taken first, and the others stay free for later ones.
        pendingDeletions =
        [
            .. calls.Where(call => call.IsPending && Steps(call) is [DeleteRangeOperation])
                .OrderBy(call => call.Operation is DeleteRangeOperation),
        ];

        // The model's time stands still: its leases end when the history shows it.
        foreach (var grant in calls.Select(call => call.Operation).OfType<GrantLeaseOperation>())
        {
            Store.Execute(grant);
        }

        NoteSightings(watches);
    }

    /// <summary>Where the calls stand, with stand-ins for what no call of the history did.</summary>
    public List<Placed> Placed { get; }

    /// <summary>The leases whose keys were seen to go, and when that was first known.</summary>
    public List<(long Lease, long At)> LeaseEnds { get; } = [];

    private ModelStore Store => replay.Store;

    /// <summary>What happened from one revision to another, both included.</summary>
    public IEnumerable<Change> Between(long first, long last)
    {
        for (var revision = first; revision <= Math.Min(last, Store.Revision); revision++)
        {
            foreach (var change in changes.GetValueOrDefault(revision, []))
            {
                yield return change;
            }
        }
    }

    /// <returns>Null when every change has its call and every answer is right.</returns>
    public Verdict? Run()
    {
        foreach (var (revision, knownAt) in Revisions())
        {
            var verdict = revision == ModelStore.FirstRevision ? null : Make(revision, knownAt);
            if ((verdict ?? Wrong(replay.CheckObservers() ?? CheckRevocations(revision))) is { } violation)
            {
                return violation;
            }
        }

        return null;
    }

    private static IReadOnlyList<Operation> Steps(StoreCall call) =>
        call.Operation is TransactionOperation transaction ? transaction.Then : [call.Operation];

    private static Verdict? Wrong(string? complaint) => complaint is null ? null : Verdict.Violation(Rule.Answers, complaint);

    // It may have happened at any time.
    private static StoreCall StandIn(string process, Operation operation) =>
        new() { Number = 0, Process = process, InvokedAt = 0, Outcome = Outcome.Unknown, Operation = operation };

    // An event is like a serializable read: it may be late, but what it has shown stays.
    private void NoteSightings(IReadOnlyList<WatchCall> watches)
    {
        var answers = watches.SelectMany(watch => watch.Answers, (watch, answer) => (watch, answer)).OrderBy(pair => pair.answer.At);
        foreach (var (watch, answer) in answers)
        {
            foreach (var change in answer.Events)
            {
                var revision = change.Current.ModRevision;
                if (sightings.TryAdd(revision, (answer.At, change.Current)))
                {
                    var read = StandIn(watch.Process, watch.Asked) with
                    {
                        InvokedAt = watch.InvokedAt,
                        ReturnedAt = answer.At,
                        Outcome = Outcome.Answered,
                        IsSerializable = true,
                        Result = new ChangesResult(revision, revision + 1, [change]),
                    };
                    Placed.Add(new Placed(read, revision, IsMaker: false));
                }
            }
        }
    }

    // Every revision that somebody named, in order, with the first time at which it or a later one was known.
    private Stack<(long Revision, long KnownAt)> Revisions()
    {
        var named = Placed.Select(place => (place.Revision, place.Call.ReturnedAt))
            .Concat(revocations.Select(group => (Revision: group.Key, ReturnedAt: Call.Never)));
        var revisions = new Stack<(long, long)>();
        var knownAt = Call.Never;
        foreach (var group in named.GroupBy(pair => pair.Revision).OrderByDescending(group => group.Key))
        {
            knownAt = Math.Min(knownAt, group.Min(pair => pair.ReturnedAt));
            revisions.Push((group.Key, knownAt));
        }

        return revisions;
    }

    private Verdict? Make(long revision, long knownAt)
    {
        var isSeen = sightings.TryGetValue(revision, out var seen);
        var isOurs = isSeen || claims.Contains(revision);
        if (revision < ModelStore.FirstRevision || (isAlone && (!isOurs || revision > Store.Revision + 1)))
        {
            return Wrong($"no call has made revision {Math.Min(revision, Store.Revision + 1)}");
        }

        Store.SkipTo(isOurs ? revision - 1 : revision);
        if (!isOurs)
        {
            Placed.Add(new Placed(StandIn("others", new AppendOperation(default)), revision, IsMaker: true));
            return null;
        }

        var maker = claims[revision].FirstOrDefault() ?? FindMaker(seen.Event, knownAt);
        if (claims[revision].Skip(1).FirstOrDefault() is { } second)
        {
            return Wrong($"two writes made revision {revision}: {maker} and {second}");
        }

        if (maker is null)
        {
            return Wrong($"no call can have made revision {revision}, in which a watch saw {StoreText.Format(seen.Event)}");
        }

        return Execute(maker, revision);
    }

    private StoreCall? FindMaker(KeyValue seen, long knownAt)
    {
        if (!seen.IsTombstone)
        {
            return writers[ModelStore.Text(seen.Value)].FirstOrDefault();
        }

        if (Store.Living(seen.Key) is not { Lease: not 0 and var lease })
        {
            return pendingDeletions.FirstOrDefault(call =>
                call.InvokedAt <= knownAt && !executed.Contains(call.Number) && Deletes(call, seen));
        }

        LeaseEnds.Add((lease, knownAt));
        return StandIn("time", new RevokeLeaseOperation(lease));
    }

    private bool Deletes(StoreCall call, KeyValue seen)
    {
        Store.Execute(call.Operation);
        if (Store.Revision < seen.ModRevision)
        {
            return false;
        }

        var deletes = Store.ChangesAt(seen.ModRevision).Any(change => ModelStore.AreSame(change.Current, seen));
        Store.Undo();
        return deletes;
    }

    private Verdict? Execute(StoreCall maker, long revision)
    {
        var isRepeated = maker.Operation is not RevokeLeaseOperation && !executed.Add(maker.Number);
        if (isRepeated || !(maker.IsPending || claims[revision].Any()))
        {
            return Verdict.Violation(Rule.ExactlyOnce, $"{maker} has made revision {revision}{(isRepeated ? " and an earlier one" : "")}");
        }

        var wrong = replay.Execute(maker);
        if (wrong is not null || Store.Revision < revision)
        {
            return Wrong(wrong ?? $"{maker} would change nothing where revision {revision} was made");
        }

        changes[revision] = [.. Store.ChangesAt(revision)];
        if (maker.IsPending)
        {
            Placed.Add(new Placed(maker, revision, IsMaker: true));
        }

        return null;
    }

    // The answer to a revocation may name a later revision than the one that it made.
    private string? CheckRevocations(long revision) => revocations[revision]
        .Where(call => Store.NamesOf(((RevokeLeaseOperation)call.Operation).Lease).Any())
        .Select(call => $"{call} has left keys of its lease")
        .FirstOrDefault();
}
