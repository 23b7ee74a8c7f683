using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;

namespace Paxos.Consensus.Nodes;

/// <summary>
/// Direct calls between the roles of one process, without messages. The roles never run concurrently, so a result is current when it is
/// returned.
/// </summary>
public sealed class LocalRoles
{
    private Func<Confirmation?>? readConfirmation;
    private Func<Slot, bool>? checkLearnerReady;
    private Func<bool>? checkCountingVotes;

    /// <summary>
    /// Whether the local learner counts votes itself to detect commits early, and so needs the local acceptor's votes (rule L6 in
    /// protocol.md).
    /// </summary>
    internal bool LearnerCountsVotes => checkCountingVotes?.Invoke() ?? false;

    /// <summary>
    /// Whether one batch has occupied the local learner for over two heartbeats. All learners have the same work, so none can acknowledge
    /// the renewal of a lease meanwhile (rule C4).
    /// </summary>
    public bool IsLearnerBusy { get; set; }

    internal void AddAcceptor(Func<Confirmation?> confirm) => readConfirmation = confirm;

    public void AddLearner(Func<Slot, bool> isReadyAt) => checkLearnerReady = isReadyAt;

    public void AddVoteTally(Func<bool> isCounting) => checkCountingVotes = isCounting;

    /// <summary>
    /// The local acceptor's current promise, which confirms the leader for a linearizable read (rule R2). Null if the process has no
    /// acceptor that may vote.
    /// </summary>
    public Confirmation? Confirm() => readConfirmation?.Invoke();

    /// <summary>
    /// Whether the local learner has applied <paramref name="slot"/> and is ready, which implies contact with a leader.
    /// </summary>
    public bool IsLearnerReadyAt(Slot slot) => checkLearnerReady?.Invoke(slot) ?? false;
}
