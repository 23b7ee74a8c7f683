namespace Paxos.Store.Engine;

/// <summary>
/// Validates the structure of a transaction. No branch (Then or Else; a "list" in the error texts) may write a key twice: if one of its
/// operations puts a key, no other may put or delete it. Only one branch of a nested transaction runs, so both may write the same keys.
/// </summary>
/// <remarks>
/// etcd has the same rule, but overlooks two cases: a deletion without an upper bound, and one that is nested and follows the put of a key
/// in its range. They are rejected here, so that a key changes at most once in a revision.
/// </remarks>
internal static class TransactionRules
{
    private static readonly FailedResult DuplicateKeyError = new(
        StoreError.DuplicateKey, "One list of a transaction must write no key twice. It does.");

    /// <summary>The rule that the transaction breaks, or null.</summary>
    public static FailedResult? Check(TransactionOperation transaction, OperationLimits limits) =>
        CheckForm(transaction, limits.TransactionOperationsMax, limits)
        ?? (HasNoDuplicates(transaction.Then) && HasNoDuplicates(transaction.Else) ? null : DuplicateKeyError);

    // Fast path: most branches have a single operation.
    private static bool HasNoDuplicates(IReadOnlyList<Operation> operations) =>
        operations.Count == 0
        || (operations.Count == 1 && operations[0] is not TransactionOperation)
        || WriteSet.TryCollect(operations, out _);

    private static FailedResult? CheckForm(TransactionOperation transaction, int operationsMax, OperationLimits limits)
    {
        var longest = Math.Max(transaction.Comparisons.Count, Math.Max(transaction.Then.Count, transaction.Else.Count));
        if (longest > operationsMax)
        {
            return new FailedResult(
                StoreError.TooManyOperations,
                $"A list of a transaction must have at most {operationsMax} entries, for it and those around it. It has {longest}.");
        }

        for (var index = 0; index < transaction.Comparisons.Count; index++)
        {
            if (CheckComparison(transaction.Comparisons[index], limits) is { } failure)
            {
                return failure;
            }
        }

        return CheckForm(transaction.Then, operationsMax - longest, limits)
            ?? CheckForm(transaction.Else, operationsMax - longest, limits);
    }

    private static FailedResult? CheckForm(IReadOnlyList<Operation> operations, int nestedMax, OperationLimits limits)
    {
        for (var index = 0; index < operations.Count; index++)
        {
            var failure = operations[index] switch
            {
                PutOperation or DeleteRangeOperation or RangeOperation => OperationRules.Check(operations[index], limits),
                TransactionOperation nested => CheckForm(nested, nestedMax, limits),
                var other => new FailedResult(StoreError.Malformed, $"{other.GetType().Name} must not stand in a transaction."),
            };
            if (failure is not null)
            {
                return failure;
            }
        }

        return null;
    }

    private static FailedResult? CheckComparison(Comparison comparison, OperationLimits limits) =>
        OperationRules.CheckRange(comparison.Key, comparison.RangeEnd, limits) ?? (comparison.Field == KeyField.Key
            ? new FailedResult(StoreError.Malformed, "A comparison must look at a field of the key. It looks at the key itself.")
            : null);

    /// <summary>The keys that a branch may put, ascending and each once, and the ranges that it may delete.</summary>
    private sealed record WriteSet(ReadOnlyMemory<byte>[] Puts, KeyRange[] Deletions)
    {
        private static readonly WriteSet None = new([], []);

        /// <returns>False if the branch would write a key twice.</returns>
        public static bool TryCollect(IReadOnlyList<Operation> operations, out WriteSet writes)
        {
            writes = None;
            var writeSets = new List<WriteSet>();
            for (var index = 0; index < operations.Count; index++)
            {
                var writeSet = None;
                switch (operations[index])
                {
                    case PutOperation put:
                        writeSet = new WriteSet([put.Key], []);
                        break;
                    case DeleteRangeOperation delete:
                        writeSet = new WriteSet([], [new KeyRange(delete.Key, delete.RangeEnd)]);
                        break;
                    case TransactionOperation nested:
                        if (!TryCollect(nested.Then, out var then) || !TryCollect(nested.Else, out var otherwise))
                        {
                            return false;
                        }

                        writeSet = UnionOfBranches(then, otherwise);
                        break;
                }

                if (writeSet != None)
                {
                    writeSets.Add(writeSet);
                }
            }

            writes = writeSets.Count == 1 ? writeSets[0] : None;
            return writeSets.Count < 2 || TryMergeDisjoint(writeSets, out writes);
        }

        private static bool TryMergeDisjoint(List<WriteSet> writeSets, out WriteSet writes)
        {
            writes = new WriteSet(
                Sorted(writeSets.SelectMany(writeSet => writeSet.Puts)), [.. writeSets.SelectMany(writeSet => writeSet.Deletions)]);
            var puts = writes.Puts;
            for (var index = 1; index < puts.Length; index++)
            {
                if (puts[index].Span.SequenceEqual(puts[index - 1].Span))
                {
                    return false;
                }
            }

            // A deletion may cover keys that its own operation puts, in the other branch of a nested transaction, but no others.
            return writeSets.TrueForAll(
                writeSet => Array.TrueForAll(writeSet.Deletions, range => CountInRange(puts, range) == CountInRange(writeSet.Puts, range)));
        }

        private static WriteSet UnionOfBranches(WriteSet then, WriteSet otherwise)
        {
            if (otherwise == None || then == None)
            {
                return then == None ? otherwise : then;
            }

            var puts = Sorted(then.Puts.Concat(otherwise.Puts));
            var distinct = puts.Where((key, index) => index == 0 || !key.Span.SequenceEqual(puts[index - 1].Span));
            return new WriteSet([.. distinct], [.. then.Deletions, .. otherwise.Deletions]);
        }

        private static ReadOnlyMemory<byte>[] Sorted(IEnumerable<ReadOnlyMemory<byte>> keys)
        {
            var sorted = keys.ToArray();
            Array.Sort(sorted, KeyComparer.Instance);
            return sorted;
        }

        // The number of keys in the range.
        private static int CountInRange(ReadOnlyMemory<byte>[] puts, KeyRange range)
        {
            if (range.IsSingle)
            {
                return Array.BinarySearch(puts, range.From, KeyComparer.Instance) >= 0 ? 1 : 0;
            }

            var endIndex = range.IsUnbounded ? puts.Length : CountBelow(puts, range.RangeEnd);
            return Math.Max(endIndex - CountBelow(puts, range.From), 0);
        }

        private static int CountBelow(ReadOnlyMemory<byte>[] puts, ReadOnlyMemory<byte> bound)
        {
            var found = Array.BinarySearch(puts, bound, KeyComparer.Instance);
            return found >= 0 ? found : ~found;
        }
    }
}
