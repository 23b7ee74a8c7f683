using Grpc.Core;
using Paxos.Node.ClientApi.Users;
using Paxos.Store;
using Paxos.Store.Engine;

namespace Paxos.Node.ClientApi.Requests;

/// <summary>The stage that attaches the caller to an operation. The store checks that caller's permissions. Thread-safe.</summary>
internal sealed class CallerStage(KnownAccess access, CallAudit audit)
{
    private volatile AccessSnapshot? localUsers;

    /// <summary>
    /// The users of the process's own learner, while authentication is enabled there and the node has not opened. With them, root can log
    /// in at a node that has restarted without a quorum.
    /// </summary>
    public AccessSnapshot? LocalUsers => localUsers;

    /// <summary>Whether authentication is enabled, as far as this node has seen.</summary>
    public bool KnowsUsers => access.IsEnabled;

    public KnownAccess Access => access;

    /// <summary>Reads the store of the process's own learner, which knows of users even when no request succeeds.</summary>
    public void Observe(KeyValueStore store, bool isNodeOpen)
    {
        localUsers = store.Access.State.IsEnabled && !isNodeOpen ? new(store.Access, store.Revision, store.ClusterTime) : null;
        access.Observe(store.Access.State);
    }

    /// <returns>Null if authentication is enabled and the caller is unknown, so that anonymous writes never reach the log.</returns>
    public Operation? TryAttach(Credentials credentials, Operation operation)
    {
        var isEnabled = access.IsEnabled;
        var caller = credentials.Identify(access);
        credentials.User = caller?.Name ?? string.Empty;
        credentials.Trace?.User = credentials.User;
        return caller is null && isEnabled ? null : Caller.Wrap(caller, operation);
    }

    public void OnResult(Credentials credentials, Operation withCaller, OperationResult result)
    {
        if (result is AccessResult auth)
        {
            access.Observe(auth.State);
        }

        // Some failures occur before the store checks the caller.
        if (result is not FailedResult)
        {
            credentials.Admit(Caller.Unwrap(withCaller).Caller, access.Uses);
        }
    }

    /// <summary>Writes a request's final refusal to the audit log.</summary>
    public void Audit(Credentials credentials, Operation operation, OperationResult result)
    {
        if (CallerStatus.Find(result) is { } refusal && !credentials.IsProbe)
        {
            audit.RecordRefusal(credentials, refusal, operation);
        }
        else if (result is FailedResult { Error: StoreError.PrefixFull } full)
        {
            // The ordinary log must not contain keys.
            audit.RecordRefusal(credentials, new Status(StatusCode.ResourceExhausted, StoreErrorText.Of(full)), operation);
        }
    }
}
