using Paxos.Protocol.Log;
using Paxos.Protocol.Messages;

namespace Paxos.Protocol.Nodes;

/// <summary>
/// Direct calls between the roles of one process, without messages. The roles never run concurrently, so a result is current when it is
/// returned.
/// </summary>
public sealed class LocalRoles
{
    private Func<Confirmation?>? acceptor;
    private Func<Slot, bool>? learner;
    private Func<bool>? tally;

    /// <summary>Whether the process has a learner that needs the acceptor's votes (rule L6 in protocol.md).</summary>
    internal bool LearnerCountsVotes => tally?.Invoke() ?? false;

    internal void AddAcceptor(Func<Confirmation?> confirm) => acceptor = confirm;

    internal void AddLearner(Func<Slot, bool> isReadyAt) => learner = isReadyAt;

    internal void AddVoteTally(Func<bool> isCounting) => tally = isCounting;

    /// <summary>The acceptor's confirmation (rule R2); null if the process has no acceptor, or one that may not vote.</summary>
    internal Confirmation? Confirm() => acceptor?.Invoke();

    /// <summary>
    /// Whether the process has a ready learner, which implies contact with a leader, that has applied <paramref name="slot"/>.
    /// </summary>
    internal bool IsLearnerReadyAt(Slot slot) => learner?.Invoke(slot) ?? false;
}
