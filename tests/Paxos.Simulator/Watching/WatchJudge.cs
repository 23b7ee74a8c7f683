using Paxos.Serving.Watching;
using Paxos.Store;

namespace Paxos.Simulator.Watching;

/// <summary>Judges one watch against the store's history, as if it were the only one, across all streams on which it resumes.</summary>
internal sealed class WatchJudge(WatchWorld world, string client, CreateWatch first)
{
    private readonly StoreHistory history = world.History;
    private readonly long requestedAt = world.History.Revision;

    // The first revision that it has not been told of, from which Go's client resumes; 0 before a watch without a start is created.
    private long next = first.StartRevision;
    private long start;
    private bool beganCompacted;

    public long Id => first.Id;

    public bool IsCreated { get; private set; }

    public bool IsComplete => IsCreated && Expected(history.Revision).Count == 0;

    /// <summary>The request on a new stream.</summary>
    public CreateWatch Resume()
    {
        IsCreated = false;
        start = next;
        return first with { StartRevision = next };
    }

    public void OnCreated(long revision, bool mayBeStale)
    {
        Expect(revision <= history.Revision && (mayBeStale || revision >= requestedAt), "watch-events", $"is created at {revision}");
        IsCreated = true;
        beganCompacted = (next > 0 && next < history.CompactRevision) || mayBeStale;
        next = next > 0 ? next : revision + 1;
    }

    public void OnEvents(IEnumerable<Change> changes, long completeTo)
    {
        var expected = Expected(completeTo);
        var got = changes.Select(ToModel).ToList();
        if (got.Count != expected.Count || !got.Zip(expected).All(pair => Matches(pair.First, pair.Second)))
        {
            Expect(false, "watch-events", $"gets up to {completeTo}: {string.Join(", ", got)}, and not {string.Join(", ", expected)}");
        }

        Take(expected, completeTo);
    }

    public void OnLargeRevision(long revision)
    {
        var expected = Expected(revision);
        Expect(expected.TrueForAll(it => it.Revision == revision), "watch-events", $"skips events before the large revision {revision}");
        Take(expected, revision);
    }

    public void OnProgress(long revision)
    {
        Expect(revision >= Math.Max(start, next - 1), "watch-progress", $"is sent back to {revision}");
        Expect(revision <= history.Revision && Expected(revision).Count == 0, "watch-progress", $"is told {revision} too early");
        next = revision + 1;
    }

    public void OnCompacted(long revision)
    {
        Expect(IsCompaction(revision) && revision > next, "watch-compaction", $"is compacted at {revision}");
        var age = world.Agenda.Now - history.Compactions.Find(it => it.Revision > next).At;
        Expect(
            beganCompacted || (world.IsHarsh && age >= ViewLimits.UsualRetainedMilliseconds),
            "watch-compaction",
            $"had begun, and is cancelled {age} ms after a compaction");
    }

    public void OnDenied() => Expect(history.WasRevoked((string)first.Caller), "watch-rights", "is denied, though it has the right");

    public override string ToString() => $"watch {Id} of {client}, at {next},";

    private static ModelEvent ToModel(Change change) => new(
        change.Current.ModRevision,
        (char)change.Current.Key.Span[0],
        change.Current.IsTombstone ? -1 : change.Current.Value.Length,
        change.Previous?.ModRevision ?? 0);

    private bool IsCompaction(long revision) => history.Compactions.Exists(it => it.Revision == revision);

    // The key before the compacted revision itself may be gone.
    private bool Matches(ModelEvent got, ModelEvent expected) => first.Options.HasFlag(EventOptions.Previous)
        ? got == expected || (got == expected with { PreviousRevision = 0 } && IsCompaction(got.Revision))
        : got == expected with { PreviousRevision = 0 };

    private void Take(List<ModelEvent> events, long completeTo)
    {
        Expect(IsCreated && events.Count > 0 && completeTo <= history.Revision, "watch-events", $"gets a reply up to {completeTo}");
        Expect(events[^1].Revision <= history.VisibleTo((string)first.Caller), "watch-rights", "gets an event without the right");
        world.Counters.EventsJudged += events.Count;
        next = completeTo + 1;
    }

    private List<ModelEvent> Expected(long until) => history.Events.FindAll(it =>
        it.Revision >= next && it.Revision <= until && first.Keys.Contains([(byte)it.Key])
        && !first.Options.HasFlag(it.Length < 0 ? EventOptions.NoDeletions : EventOptions.NoPuts));

    private void Expect(bool holds, string checker, string otherwise) => WatchWorld.Expect(holds, checker, () => $"{this} {otherwise}");
}
