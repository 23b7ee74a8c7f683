using Paxos.Serving.Messages;
using Paxos.Store;

namespace Paxos.Serving.Watching;

/// <summary>
/// Reads the history once for many watches of different ranges that start in the past, as after a restart. Watches that arrive during a
/// pass wait for the next. Once begun, it waits for nobody: a watch that meets any obstacle leaves it, for <see cref="CatchUp"/>.
/// </summary>
/// <param name="gathers">Whether a pass begins with a delay, in which further watches can join it.</param>
internal sealed class SharedPass(WatchHub hub, bool gathers)
{
    /// <summary>As long as the period in which etcd serves its lagging watches.</summary>
    public const int GatherMilliseconds = 100;

    private readonly LinkedList<Watch> waiting = [];
    private readonly WatchSet watches = new();
    private bool isReading;
    private bool isGathering;

    // Every watch of the pass has received all its events below this revision.
    private long position;

    // The store's revision at the first result. A pass ends there at the latest, so that writes cannot delay the next one forever.
    private long lastRevision;

    public bool IsBusy => watches.Count > 0 || waiting.Count > 0;

    public void Add(Watch watch)
    {
        if (gathers && waiting.Count == 0 && !isGathering)
        {
            isGathering = true;
            hub.Timers.After(GatherMilliseconds, () => isGathering = false);
        }

        watch.MoveTo(waiting);
    }

    public void Remove(Watch watch)
    {
        watch.Position = Math.Max(watch.Position, position);
        watch.Pass = null;
        watches.Remove(watch);
    }

    /// <summary>Starts the next read, if one is due.</summary>
    public void Advance()
    {
        if (!isReading && (watches.Count > 0 || (waiting.Count > 0 && !isGathering)))
        {
            Read();
        }
    }

    private void Read()
    {
        if (watches.Count == 0)
        {
            position = waiting.Min(watch => watch.Position);
            lastRevision = long.MaxValue;
            while (waiting.First is { Value: var watch })
            {
                watch.Pass = this;
                watches.Add(watch);
            }
        }

        isReading = true;
        var read = new ChangesOperation(watches.Keys.From, watches.Keys.RangeEnd, position) { ReturnsPrevious = watches.NeedsPrevious };
        hub.ReadChanges(read, RequestKind.SerializableRead, new RevisionJoiner(hub, read, OnRead).OnResult);
    }

    private void OnRead(OperationResult? result, KeyRange? omitted)
    {
        isReading = false;
        if (result is not ChangesResult changes || changes.Next <= position)
        {
            Separate([.. watches.All]);
            return;
        }

        Separate(watches.FindOverlapping(omitted));
        Deliver(changes);
        position = changes.Next;
        lastRevision = Math.Min(lastRevision, changes.Revision);
        if (position > lastRevision)
        {
            End(changes);
        }
    }

    private void Deliver(ChangesResult result)
    {
        var buffer = hub.Memory.BufferOf(result);
        foreach (var (group, changes) in watches.Distribute(result.Changes))
        {
            var selector = new EventSelector(changes, buffer);
            Separate([.. group.Where(watch => !TryQueue(watch, selector.For(watch)))]);
        }

        bool TryQueue(Watch watch, EventBatch? batch) =>
            batch is null || watch.Session.Replies.TryAdd(watch, batch, result.Next - 1, isReserved: false);
    }

    private void End(ChangesResult last)
    {
        foreach (var watch in watches.All.ToArray())
        {
            Remove(watch);
            if (hub.Feed.IsReachedBy(last))
            {
                hub.Feed.Join(watch);
            }
            else
            {
                hub.CatchUp.Start(watch, last.Revision);
            }
        }
    }

    private void Separate(List<Watch> leaving)
    {
        leaving.ForEach(Remove);
        leaving.ForEach(hub.CatchUp.Add);
    }
}
