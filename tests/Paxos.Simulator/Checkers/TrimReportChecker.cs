using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;

namespace Paxos.Simulator.Checkers;

/// <summary>
/// A leader lets acceptors trim only by what enough learners have reported (rule T1), and each learner's last report is the one that
/// counts: one that has lost its disk says so, whatever it said before. When a leader counted the reports is unknown, so what it orders
/// must have been covered by the words of one moment, that of the order or an earlier one.
/// </summary>
internal sealed class TrimReportChecker(int trimCopies) : Checker
{
    private readonly Dictionary<Ballot, SortedDictionary<NodeId, SnapshotStatusResponse>> words = [];
    private readonly Dictionary<Ballot, Slot> covered = [];

    /// <inheritdoc/>
    public override string Name => "trim-word";

    /// <summary>The highest slot that any leader has let acceptors forget.</summary>
    public Slot Ordered { get; private set; }

    /// <inheritdoc/>
    public override void Received(NodeId to, Envelope envelope)
    {
        if (envelope.Message is not SnapshotStatusResponse reported)
        {
            return;
        }

        if (!words.TryGetValue(reported.Ballot, out var heard))
        {
            words[reported.Ballot] = heard = [];
        }

        // Two answers from one disk may overtake each other.
        var isNews = !heard.TryGetValue(envelope.From, out var before)
            || (before.Learner == reported.Learner ? before.Slot < reported.Slot : before.Sequence <= reported.Sequence);
        if (isNews)
        {
            heard[envelope.From] = reported;
            var held = heard.Values.Select(word => word.Slot).OrderDescending().ElementAtOrDefault(trimCopies - 1);
            covered[reported.Ballot] = Slot.Max(covered.GetValueOrDefault(reported.Ballot), held);
        }
    }

    /// <inheritdoc/>
    public override void Sent(Envelope envelope)
    {
        var (ballot, trimTo) = envelope.Message switch
        {
            Accept accept => (accept.Ballot, accept.TrimTo),
            Trim trim => (trim.Ballot, trim.TrimTo),
            _ => (Ballot.Zero, Slot.None),
        };
        Ordered = Slot.Max(Ordered, trimTo);
        if (trimTo > covered.GetValueOrDefault(ballot))
        {
            throw Violation(
                $"{envelope.From} trims up to {trimTo} at {ballot}: {trimCopies} learners must say that they hold that, and at no moment "
                + $"more than up to {covered.GetValueOrDefault(ballot)} was said by so many");
        }
    }
}
