using Paxos.Serving.Messages;
using Paxos.Store;

namespace Paxos.Node.ClientApi.Requests;

/// <summary>What must happen before a refused request is sent again. Each happens at most once for a request.</summary>
[Flags]
internal enum Remedies
{
    None = 0,

    /// <summary>This node's copy of the auth state may be stale.</summary>
    RefreshAccess = 1,

    /// <summary>A replica must reach its source's revision.</summary>
    CatchUp = 2,
}

/// <summary>The decisions between the stages of <see cref="StoreGateway"/>.</summary>
internal static class RequestRules
{
    /// <summary>Both refusals have changed nothing, so a write may be sent again too.</summary>
    public static Remedies FindRemedy(OperationResult result, Remedies tried) => ~tried & result switch
    {
        FailedResult { Error: StoreError.NoCaller or StoreError.InvalidToken } => Remedies.RefreshAccess,
        FailedResult { Error: StoreError.NeedsSourceRevision } => Remedies.CatchUp,
        _ => Remedies.None,
    };

    /// <summary>Whether a read must go through the log, because the learner or the leader runs version 0.8.</summary>
    public static bool NeedsLog(Operation operation, RequestKind kind, OperationResult result) =>
        kind != RequestKind.Write && operation is TimeToLiveOperation && result is FailedResult { Error: StoreError.Malformed };

    /// <summary>Whether it is a login or a check of the caller that must work without a quorum.</summary>
    public static bool IsAccessCheck(Operation operation, RequestKind kind) => kind == RequestKind.SerializableRead
        && Caller.Unwrap(operation).Inner is SecretsOperation or AuthorizeOperation { Right: not Right.Read };

    /// <summary>How the auth state is refreshed: without a quorum for the requests that need none themselves.</summary>
    public static RequestKind KindOfRefresh(Operation operation, RequestKind kind, bool isOwnWork) =>
        isOwnWork || (kind == RequestKind.SerializableRead && operation is StatisticsOperation or AuthorizeOperation)
            ? RequestKind.SerializableRead
            : RequestKind.LinearizableRead;
}
