using Paxos.Protocol.Log;
using Paxos.Protocol.Messages;

namespace Paxos.Protocol.Nodes;

/// <summary>
/// What the roles of a process may ask one another without a message. They run one at a time, so an answer holds for the moment of the
/// question.
/// </summary>
public sealed class LocalRoles
{
    private Func<Confirmation?>? acceptor;
    private Func<Slot, bool>? learner;

    internal void AddAcceptor(Func<Confirmation?> confirm) => acceptor = confirm;

    internal void AddLearner(Func<Slot, bool> isReadyAt) => learner = isReadyAt;

    /// <summary>The acceptor's confirmation (rule R2); null if the process has no acceptor, or one that may not vote.</summary>
    internal Confirmation? Confirm() => acceptor?.Invoke();

    /// <summary>Whether the process has a learner that is ready, so hears a leader, and has applied <paramref name="slot"/>.</summary>
    internal bool IsLearnerReadyAt(Slot slot) => learner?.Invoke(slot) ?? false;
}
