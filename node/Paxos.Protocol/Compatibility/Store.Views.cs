namespace Paxos.Protocol.Store.Views;

public sealed partial class CutAnswer
{
    [Obsolete("Use IsTruncated.")]
    public static bool IsCut(Operation operation, OperationResult result) => IsTruncated(operation, result);
}
