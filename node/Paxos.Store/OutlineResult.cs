namespace Paxos.Store;

/// <summary>
/// The result of a write without the keys that it returns, because they are many or large. The client node reads them from the store's
/// history, as fast as its caller takes them (rule S8 in protocol.md).
/// </summary>
/// <param name="Outline">The result, in which each list of keys is empty and marked as truncated.</param>
public sealed record OutlineResult(OperationResult Outline) : OperationResult
{
    /// <summary>Whether the keys in the result of <paramref name="operation"/> can be read afterwards.</summary>
    public static bool Suits(Operation operation) =>
        Caller.Unwrap(operation).Inner is PutOperation or DeleteRangeOperation or TransactionOperation or CompareAndSetOperation;

    /// <summary>Whether a result of such an operation has keys, or has left some out.</summary>
    public static bool HasKeys(OperationResult result) => result switch
    {
        WrittenResult written => written.Previous is not null,
        DeletedResult deleted => deleted.Previous.Count > 0,
        CompareAndSetResult compared => compared.Current is not null,
        RangeResult range => range.KeyValues.Count > 0,
        TransactionResult transaction => transaction.IsTruncated || transaction.Results.Any(HasKeys),
        _ => false,
    };

    public static OutlineResult Of(OperationResult result) => new(WithoutKeys(result));

    private static OperationResult WithoutKeys(OperationResult result) => result switch
    {
        WrittenResult written => written with { Previous = null },
        DeletedResult deleted => deleted with { Previous = [] },
        CompareAndSetResult compared => compared with { Current = null },
        RangeResult { KeyValues.Count: > 0 } range => range with { KeyValues = [], More = true },
        TransactionResult transaction => transaction with { Results = [.. transaction.Results.Select(WithoutKeys)], IsTruncated = true },
        _ => result,
    };
}
