using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;

namespace Paxos.Simulator.Checkers;

/// <summary>
/// 2f+1 acceptors survive the loss of any f disks, learners' included. So whichever f learners lose theirs when a leader orders a trim,
/// another one must have made a durable snapshot of those slots. With fewer learners, all but one may be lost. Copies that were really
/// lost since are the business of <see cref="TrimChecker"/>.
/// </summary>
/// <param name="learners">How many the cluster has, whatever the leader knows of them.</param>
internal sealed class DiskLossChecker(CheckerSet checkers, int learners) : Checker
{
    private readonly SortedDictionary<NodeId, Slot> made = [];

    /// <inheritdoc/>
    public override string Name => "disk-loss";

    /// <summary>The highest slot that a leader has trimmed with fewer copies because disks were full, and has said so.</summary>
    public Slot ExcusedTo { get; private set; }

    /// <summary>How many disks of any kind may be lost.</summary>
    public int CountLosable(Configuration acceptors) => Math.Min((acceptors.Acceptors.Count - 1) / 2, learners - 1);

    /// <inheritdoc/>
    public override void SnapshotHeld(NodeId learner, Slot slot) => made[learner] = Slot.Max(made.GetValueOrDefault(learner), slot);

    /// <inheritdoc/>
    public override void Reported(NodeId role, Event fact) =>
        ExcusedTo = fact is TrimmedWithFewerCopies trimmed ? Slot.Max(ExcusedTo, trimmed.TrimTo) : ExcusedTo;

    /// <inheritdoc/>
    public override void Received(NodeId to, Envelope envelope)
    {
        var (ballot, trimTo) = envelope.Message switch
        {
            Accept accept => (accept.Ballot, accept.TrimTo),
            Trim trim => (trim.Ballot, trim.TrimTo),
            _ => (Ballot.Zero, Slot.None),
        };
        if (trimTo <= ExcusedTo)
        {
            return;
        }

        var lost = made.OrderByDescending(it => it.Value).Take(CountLosable(checkers.Configurations[(int)ballot.Epoch])).ToList();
        if (!made.Except(lost).Any(survivor => survivor.Value >= trimTo))
        {
            throw Violation(
                $"{envelope.From} trims up to {trimTo}, which is lost with the disks of {string.Join(", ", lost.Select(it => it.Key))}");
        }
    }
}
