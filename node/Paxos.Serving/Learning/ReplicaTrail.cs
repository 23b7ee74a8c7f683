using System.Collections.Immutable;
using Paxos.Consensus.Log;
using Paxos.Store;

namespace Paxos.Serving.Learning;

/// <summary>The replica's state from a slot on, and the store's revision at that slot.</summary>
public sealed record ReplicaStep(Slot Slot, ReplicaState State, long Revision);

/// <summary>The recent states of a cluster's relation to its partner, by slot. It is immutable, so another thread may read it.</summary>
public sealed class ReplicaTrail
{
    // A standby adds one a second, so this covers an hour in which the archive is unreachable.
    private const int StepsMax = 4_096;

    private static readonly Comparer<ReplicaStep> BySlot = Comparer<ReplicaStep>.Create((one, other) => one.Slot.CompareTo(other.Slot));

    private readonly ImmutableList<ReplicaStep> steps;
    private readonly ReplicaState? last;

    private ReplicaTrail(ImmutableList<ReplicaStep> steps)
    {
        this.steps = steps;
        last = steps.IsEmpty ? null : steps[^1].State;
    }

    public static ReplicaTrail Empty { get; } = new([]);

    /// <summary>The last step up to a slot; null if the trail begins later.</summary>
    public ReplicaStep? Find(Slot slot)
    {
        var found = steps.BinarySearch(new(slot, ReplicaState.Initial, Revision: 0), BySlot);
        var index = found < 0 ? ~found - 1 : found;
        return index < 0 ? null : steps[index];
    }

    /// <summary>Adds the state after a slot. A replica's changes with each batch, so only its mode and its lag count.</summary>
    internal ReplicaTrail With(Slot slot, ReplicaState state, long revision) =>
        state.Sequence == last?.Sequence
        || (state.IsReplica && (state.Mode, state.Report.CurrentAt) == (last?.Mode, last?.Report.CurrentAt))
            ? this
            : new((steps.Count < StepsMax ? steps : steps.RemoveAt(0)).Add(new(slot, state, revision)));
}
