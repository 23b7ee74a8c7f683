using Paxos.Store;

namespace Paxos.Testing.Store;

// What is refused before anything is done.
public sealed partial class ModelStore
{
    private static StoreError? First(IEnumerable<StoreError?> errors) => errors.FirstOrDefault(error => error is not null);

    private static StoreError? FormError(Operation operation) => operation switch
    {
        PutOperation { KeepsValue: true, Value.Length: > 0 } => StoreError.ValueProvided,
        PutOperation { KeepsLease: true, Lease: not 0 } => StoreError.LeaseProvided,
        TransactionOperation transaction => First(transaction.Then.Concat(transaction.Else).Select(FormError)),
        _ => null,
    };

    private static bool WritesTwice(Operation operation) =>
        operation is TransactionOperation transaction && (WritesTwice(transaction.Then) || WritesTwice(transaction.Else));

    private static bool WritesTwice(IReadOnlyList<Operation> list) => list.Any(WritesTwice)
        || list.Any(one => StepsOf(one).OfType<PutOperation>().Any(put =>
            list.Where(other => !ReferenceEquals(one, other)).SelectMany(StepsOf).Any(step => Writes(step, Text(put.Key)))));

    private static IEnumerable<Operation> StepsOf(Operation operation) =>
        operation is TransactionOperation nested ? nested.Then.Concat(nested.Else).SelectMany(StepsOf) : [operation];

    private static bool Writes(Operation step, string key) => step switch
    {
        PutOperation put => Text(put.Key) == key,
        DeleteRangeOperation { RangeEnd.IsEmpty: true } delete => Text(delete.Key) == key,
        DeleteRangeOperation delete => string.CompareOrdinal(key, Text(delete.Key)) >= 0
            && (delete.RangeEnd.Span is [0] || string.CompareOrdinal(key, Text(delete.RangeEnd)) < 0),
        _ => false,
    };

    private StoreError? Refusal(Operation operation) =>
        FormError(operation) ?? (WritesTwice(operation) ? StoreError.DuplicateKey : StateError(operation));

    private StoreError? StateError(Operation operation) => operation switch
    {
        PutOperation put when (put.KeepsValue || put.KeepsLease) && keys.Living(put.Key) is null => StoreError.KeyNotFound,
        PutOperation put when put.Lease != 0 && !leases.ContainsKey(put.Lease) => StoreError.LeaseNotFound,
        RangeOperation range when range.Revision > Revision => StoreError.FutureRevision,
        RangeOperation range when range.Revision > 0 && range.Revision < CompactRevision => StoreError.Compacted,
        CompactOperation compact when compact.Revision <= CompactRevision => StoreError.Compacted,
        CompactOperation compact when compact.Revision > Revision => StoreError.FutureRevision,
        ChangesOperation asked when asked.From < CompactRevision => StoreError.Compacted,
        TransactionOperation transaction =>
            First((transaction.Comparisons.All(keys.Holds) ? transaction.Then : transaction.Else).Select(StateErrorWithin)),
        _ => null,
    };

    // As in etcd, a revision below zero is the current one for a read alone, and one long compacted within a transaction.
    private StoreError? StateErrorWithin(Operation operation) =>
        operation is RangeOperation { Revision: < 0 } && CompactRevision > 0 ? StoreError.Compacted : StateError(operation);
}
