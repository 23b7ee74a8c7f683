using Paxos.Consensus.Log;
using Paxos.Serving.Sessions;
using Paxos.Store;

namespace Paxos.Serving.Learning;

/// <summary>
/// Looks ahead of a paused batch for changes of users and roles. A user's serializable read needs current rights but no current keys, so
/// it need not wait for batches that change only keys and leases.
/// </summary>
internal sealed class RightsHorizon(AppliedState state, LearnWindow window)
{
    private Slot unchangedTo;
    private Slot changedIn;

    /// <summary>Examines one more chosen batch, and returns the slot up to which the store's rights are known to hold.</summary>
    public Slot Advance()
    {
        unchangedTo = Slot.Max(unchangedTo, state.ReadableTo);
        var next = unchangedTo.Next;
        if (state.IsApplying && next != changedIn && Find(next) is { } batch)
        {
            if (batch.Commands.All(KeepsRights))
            {
                unchangedTo = next;
            }
            else
            {
                changedIn = next;
            }
        }

        return unchangedTo;
    }

    // Only what is known to be harmless is listed, so a new operation makes readers wait.
    private static bool KeepsRights(Command command) => command switch
    {
        Execute it => KeepsRights(StateMachine.Decode(it.Payload).Operation),
        _ => command is OpenSession or KeepAlive or PassTime or CommitDate or ArchiveNote,
    };

    private static bool KeepsRights(Operation? operation) => ((operation as CalledOperation)?.Inner ?? operation)
        is PutOperation or DeleteRangeOperation or TransactionOperation or CompareAndSetOperation or AppendOperation or CompactOperation
        or GrantLeaseOperation or RenewLeaseOperation or RevokeLeaseOperation;

    private Batch? Find(Slot slot) => slot == state.AppliedTo.Next ? state.BatchInProgress : window.FindDecided(slot)?.Batch;
}
