using Paxos.Protocol.Store;

namespace Paxos.Protocol.FlowControl;

/// <summary>
/// A write that reads, compares or deletes a range of keys. Its size says nothing about its work, which every learner must do before it
/// applies any later write.
/// </summary>
/// <param name="shape">A hash of its ranges and of how it reads them. Writes of one shape take about the same work.</param>
internal sealed class RangeWrite(ulong shape)
{
    private const ulong FnvPrime = 1_099_511_628_211;

    public ulong Shape => shape;

    /// <summary>The visits that it was expected to take when it was sent.</summary>
    public long ExpectedVisits { get; set; }

    /// <summary>The visits that it took, once it is done.</summary>
    public long Visits { get; set; }

    /// <summary>Null for an operation that writes nothing, or touches only single keys.</summary>
    public static RangeWrite? Of(Operation operation) =>
        operation is not RangeOperation && Hash(0, operation) is not 0 and var shape ? new(shape) : null;

    private static ulong Hash(ulong hash, Operation operation) => operation switch
    {
        DeleteRangeOperation delete => Hash(hash, delete.Key, delete.RangeEnd, manner: 1),
        RangeOperation range => Hash(hash, range.Key, range.RangeEnd, manner: 2 + (2 * (ulong)range.SortBy) + (range.Limit > 0 ? 1UL : 0)),
        TransactionOperation transaction => Hash(hash, transaction),
        _ => hash,
    };

    // Every transaction passes here, so it allocates no enumerators.
    private static ulong Hash(ulong hash, TransactionOperation transaction)
    {
        for (var index = 0; index < transaction.Comparisons.Count; index++)
        {
            hash = Hash(hash, transaction.Comparisons[index].Key, transaction.Comparisons[index].RangeEnd, manner: 0);
        }

        for (var index = 0; index < transaction.Then.Count + transaction.Else.Count; index++)
        {
            hash = Hash(hash, index < transaction.Then.Count ? transaction.Then[index] : transaction.Else[index - transaction.Then.Count]);
        }

        return hash;
    }

    private static ulong Hash(ulong hash, ReadOnlyMemory<byte> key, ReadOnlyMemory<byte> rangeEnd, ulong manner) =>
        rangeEnd.IsEmpty ? hash : Hash(Hash(unchecked((hash + manner + 1) * FnvPrime), key.Span), rangeEnd.Span);

    private static ulong Hash(ulong hash, ReadOnlySpan<byte> bytes)
    {
        foreach (var value in bytes)
        {
            hash = unchecked((hash ^ value) * FnvPrime);
        }

        return hash;
    }
}
