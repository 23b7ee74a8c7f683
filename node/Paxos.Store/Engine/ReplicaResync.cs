using Paxos.Store.Work;

namespace Paxos.Store.Engine;

/// <summary>
/// Moves a stopped replica across revisions that its source has compacted. No key changes before all differences are staged (rule Y11 in
/// protocol.md). Each method returns the next state, or null to ignore its command.
/// </summary>
/// <param name="changes">Holds the staged parts.</param>
public sealed class ReplicaResync(KeyValueStore store, ReplicaChanges changes, ReplicaLeases leases)
{
    /// <summary>The largest difference. It is held in memory, and later commands wait while it is applied.</summary>
    public const long StagedBytesMax = 1L << 30;

    /// <summary>Whether a resynchronization has begun.</summary>
    public bool IsStaging => State.Fault is not null && changes.Staged.Count > 0;

    private ReplicaState State => store.Replica;

    public ReplicaState? Request(RequestResync request) => State.MayResynchronize && request.Revision == store.Revision
        ? Restart() with { Fault = ReplicaFault.ForRequestedResync(request.SourceRevision) }
        : null;

    public ReplicaState? Stage(StageDifference command)
    {
        var earlier = command.Part == 0 ? [] : changes.Staged;
        if (!State.MayResynchronize || command.Part != earlier.Count || earlier.Sum(part => (long)part.Length) > StagedBytesMax)
        {
            return null;
        }

        changes.Staged = [.. earlier, ReplicaChanges.Encode(command.Changes)];
        return State;
    }

    public async Resumable<ReplicaState?> Apply(ApplyDifference command)
    {
        // Keys are deleted at the next revision, which must be below the new one to be compacted away.
        if (!IsStaging || command.Parts != changes.Staged.Count || command.Revision < store.Revision + 2
            || await VisitStaged(visit: null) > command.Revision)
        {
            return null;
        }

        store.KeySpace.BeginOperation(keysVisited: int.MaxValue);
        await VisitStaged(Delete);
        store.KeySpace.Advance(command.Revision);
        await VisitStaged(Put);
        return Restart() with { Fault = null, BaseRevision = command.Revision, CopyRestarts = 0, IsResynchronized = true };
    }

    // In a new epoch the feeder starts afresh. A replica that is closed for lack of a login stays closed.
    private ReplicaState Restart() => State with
    {
        Epoch = State.Epoch + 1,
        Report = State.Report with { ComparingKeys = 0, Problem = State.Report.Problem is { NeedsLogin: true } closure ? closure : null },
    };

    // Returns the highest revision.
    private async Resumable<long> VisitStaged(Action<KeyValue>? visit)
    {
        var highest = 0L;
        foreach (var change in changes.Staged.SelectMany(ReplicaChanges.Decode))
        {
            await store.Budget.PauseIfSpent(ReplicaChanges.VisitsPerChange);
            visit?.Invoke(change);
            highest = Math.Max(highest, change.ModRevision);
        }

        return highest;
    }

    private void Delete(KeyValue change)
    {
        if (change.IsTombstone && store.KeySpace.Keys.Find(change.Key.Span) is { IsLive: true } history)
        {
            store.KeySpace.Delete(history);
        }
    }

    private void Put(KeyValue change)
    {
        if (!change.IsTombstone && store.KeySpace.Keys.Find(change.Key.Span) is var history
            && change.ModRevision > (history?.Newest.ModRevision ?? 0))
        {
            leases.Ensure(change.Lease);
            store.KeySpace.Load(change, history);
        }
    }
}
