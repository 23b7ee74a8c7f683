using Paxos.Protocol.Replicating;
using Paxos.Protocol.Store;

namespace Paxos.Simulator.Replicating;

/// <summary>Translates the feeder's reads of keys into operations of the source's store.</summary>
internal static class SourceReads
{
    public static RangeOperation ToOperation(ReadSourceRange read) =>
        new(read.Range.From, read.Range.RangeEnd, read.Limit, read.Revision, 0) { HasCountOnly = read.HasCountOnly };

    public static TransactionOperation ToOperation(ReadSourceKeys read) =>
        new([], [.. read.Keys.Select(key => new RangeOperation(key, default, 0, read.Revision, 0))], []);

    /// <returns>Null if the read has failed.</returns>
    public static SourcePage? ToPage(OperationResult? result) => result switch
    {
        RangeResult page => new(page.KeyValues, page.More) { Count = page.Count },
        TransactionResult all => new([.. all.Results.Cast<RangeResult>().SelectMany(page => page.KeyValues)], More: false),
        FailedResult { Error: StoreError.Compacted } => new([], More: false) { IsCompacted = true },
        _ => null,
    };
}
