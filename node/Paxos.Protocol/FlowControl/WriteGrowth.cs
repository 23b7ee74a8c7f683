using Paxos.Protocol.Store;

namespace Paxos.Protocol.FlowControl;

/// <summary>How much an operation enlarges the store; 0 for those that an alarm lets pass, which are the way out of it.</summary>
public static class WriteGrowth
{
    // What the store counts for a new key and its version, beside their bytes.
    private const int KeyOverheadBytes = 240;

    // The value that such a put copies is not known here.
    private const int KeptValueBytes = 1 << 20;

    /// <summary>The credit that it takes.</summary>
    public static long Estimate(Operation operation) => operation switch
    {
        PutOperation put => KeyOverheadBytes + put.Key.Length + (put.KeepsValue ? KeptValueBytes : put.Value.Length),
        CompareAndSetOperation compare => KeyOverheadBytes + compare.Key.Length + compare.Value.Length,
        AppendOperation append => KeyOverheadBytes + append.Value.Length,
        GrantLeaseOperation => KeyOverheadBytes,
        TransactionOperation transaction => Math.Max(transaction.Then.Sum(Estimate), transaction.Else.Sum(Estimate)),
        _ => 0,
    };

    /// <summary>The same without the guess for a kept value, which must not raise an alarm.</summary>
    public static long Known(Operation operation) => operation switch
    {
        PutOperation { KeepsValue: true } put => KeyOverheadBytes + put.Key.Length,
        TransactionOperation transaction => Math.Max(transaction.Then.Sum(Known), transaction.Else.Sum(Known)),
        _ => Estimate(operation),
    };
}
