using System.Diagnostics;
using Paxos.Protocol.Store;

namespace Paxos.Linearizability.Text;

// Calls that stand in verdicts only: histories kept as text have none of them.
internal static partial class StoreText
{
    private static string FormatFurther(Operation operation) => operation switch
    {
        TransactionOperation transaction =>
            $"if {transaction.Comparisons.Count} hold ({string.Join("; ", transaction.Then.Select(Format))}) else "
            + $"({string.Join("; ", transaction.Else.Select(Format))})",
        GrantLeaseOperation grant => Invariant($"grant {grant.Lease} for {grant.TimeToLiveSeconds} s"),
        RenewLeaseOperation renew => Invariant($"renew {renew.Lease}"),
        RevokeLeaseOperation revoke => Invariant($"revoke {revoke.Lease}"),
        TimeToLiveOperation asked => Invariant($"time-to-live {asked.Lease}"),
        ChangesOperation changes => Invariant($"changes {Quote(changes.Key)}{FormatEnd(changes.RangeEnd)} from {changes.From}"),
        _ => throw new UnreachableException($"An operation of an unknown type: {operation.GetType().Name}."),
    };

    private static string FormatFurther(OperationResult result) => result switch
    {
        TransactionResult transaction => Invariant($"{(transaction.Succeeded ? "held" : "did not hold")} {transaction.Revision} ")
            + $"({string.Join("; ", transaction.Results.Select(Format))})",
        LeaseResult lease => Invariant($"leased {lease.Revision} {lease.Lease} for {lease.TimeToLiveSeconds} s"),
        RevokedResult revoked => Invariant($"revoked {revoked.Revision}"),
        TimeToLiveResult reported => Invariant(
            $"lives {reported.Revision} for {reported.RemainingSeconds} of {reported.GrantedSeconds} s with {reported.Keys.Count} keys"),
        ChangesResult changes => Invariant($"changed {changes.Revision} next {changes.Next} : ")
            + string.Join(" : ", changes.Changes.Select(change => Format(change.Current))),
        _ => throw new UnreachableException($"A result of an unknown type: {result.GetType().Name}."),
    };
}
