using Paxos.Replication;
using Paxos.Serving.Messages;
using Paxos.Store;

namespace Paxos.Simulator.Lifecycle;

/// <summary>A feeder's watch of its source. It hands revisions over in parts, and may stall or lose a change.</summary>
internal sealed class SourceWatch(Region region, Site source, long from)
{
    private const long PollMilliseconds = 100;
    private const long WaitMilliseconds = 1_000;

    private readonly int incarnation = source.Incarnation;
    private readonly Queue<KeyValue> received = new();
    private long nextRevision = from;
    private bool isStalled;

    /// <param name="respond">Gets null if the watch has broken.</param>
    public void Read(Caller? login, Action<SourceChanges?> respond, long waited = 0)
    {
        isStalled |= waited == 0 && region.Random.Chance(region.TimeoutRate / 4);
        if (source.IsStopped || !source.IsUp || source.Incarnation != incarnation)
        {
            respond(null);
        }
        else if (received.Count > 0 || waited >= WaitMilliseconds)
        {
            respond(Take());
        }
        else if (isStalled || (source is EtcdSite && source.Store.Revision < nextRevision))
        {
            region.Deliver(PollMilliseconds, () => Read(login, respond, waited + PollMilliseconds));
        }
        else
        {
            var asked = new ChangesOperation(default, KeyRange.Unbounded, nextRevision) { ReturnsPrevious = source is EtcdSite };
            source.Send(login, asked, RequestKind.Watch, result =>
            {
                if (region.IsHolding)
                {
                    region.Deliver(0, () => Read(login, respond, waited));
                }
                else
                {
                    respond(Receive(result));
                }
            });
        }
    }

    private SourceChanges? Receive(OperationResult? result)
    {
        if (result is FailedResult failure)
        {
            var isCompacted = failure.Error == StoreError.Compacted && source.IsUp;
            return isCompacted ? new([], IsComplete: true) { CompactRevision = source.Store.CompactRevision } : null;
        }

        if (result is ChangesResult news)
        {
            var lost = news.Changes.FirstOrDefault(change => change.Current.ModRevision == source.LossyRevision);
            foreach (var change in news.Changes.Where(change => change != lost))
            {
                if ((source as EtcdSite)?.FindEarlierEvent(change) is { } earlier)
                {
                    received.Enqueue(earlier);
                }

                received.Enqueue(change.Current);
            }

            nextRevision = news.Next;
        }

        return source.IsUp ? Take() : null;
    }

    private SourceChanges Take()
    {
        var changes = new List<KeyValue>();
        var count = source.KeepsRevisionsWhole ? received.Count : region.Random.Next(1, Math.Max(3, region.Feeders.CommandBytes / 20));
        while (changes.Count < count && received.TryDequeue(out var change))
        {
            changes.Add(change);
        }

        return new(changes, IsComplete: received.Count == 0 || received.Peek().ModRevision != changes[^1].ModRevision);
    }
}
