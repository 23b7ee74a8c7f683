using Paxos.Store;
using Paxos.Store.Engine;

namespace Paxos.Serving.FlowControl;

/// <summary>
/// Estimates how much an operation grows the store. It is 0 for operations that are allowed under NOSPACE, such as deletions.
/// </summary>
public static class WriteGrowth
{
    // The overhead that the store accounts for a new key and its first version.
    private const int NewKeyOverheadBytes = KeySpace.StoredKeyOverheadBytes + KeySpace.VersionOverheadBytes;

    // A guess for a put with ignore_value, which copies a value whose size is unknown here.
    private const int CopiedValueBytesGuess = 1 << 20;

    /// <summary>The estimated growth in bytes, which flow control reserves before it admits the write.</summary>
    public static long Estimate(Operation operation) => operation switch
    {
        PutOperation put => NewKeyOverheadBytes + put.Key.Length + (put.KeepsValue ? CopiedValueBytesGuess : put.Value.Length),
        CompareAndSetOperation compare => NewKeyOverheadBytes + compare.Key.Length + compare.Value.Length,
        AppendOperation append => NewKeyOverheadBytes + append.Value.Length,
        GrantLeaseOperation => NewKeyOverheadBytes,
        TransactionOperation transaction => Math.Max(transaction.Then.Sum(Estimate), transaction.Else.Sum(Estimate)),
        CopyKeys page => page.Keys.Sum(BytesOf),
        ApplyChanges replicated => replicated.Changes.Sum(BytesOf),
        _ => 0,
    };

    /// <summary>Like <see cref="Estimate"/>, but without the guess for a copied value, because a guess must not raise an alarm.</summary>
    public static long Known(Operation operation) => operation switch
    {
        PutOperation { KeepsValue: true } put => NewKeyOverheadBytes + put.Key.Length,
        TransactionOperation transaction => Math.Max(transaction.Then.Sum(Known), transaction.Else.Sum(Known)),
        _ => Estimate(operation),
    };

    /// <summary>Whether an operation's <paramref name="estimate"/> contains a guess. A small one needs no second look.</summary>
    public static bool IsGuessed(Operation operation, long estimate) => estimate > CopiedValueBytesGuess && Known(operation) < estimate;

    private static long BytesOf(KeyValue change) => change.IsTombstone ? 0 : NewKeyOverheadBytes + change.Key.Length + change.Value.Length;
}
