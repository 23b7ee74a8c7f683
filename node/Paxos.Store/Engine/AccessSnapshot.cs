namespace Paxos.Store.Engine;

/// <summary>A store's users at one moment. Any thread may ask it.</summary>
public sealed record AccessSnapshot(AccessTable Table, long Revision, long ClusterTime)
{
    /// <summary>Runs an <see cref="AccessQuery"/> with its caller, as the store would have.</summary>
    public OperationResult Read(Operation withCaller)
    {
        var (caller, query) = Caller.Unwrap(withCaller);
        return new AccessCheck(Table, new LeaseTable()).FindRefusal(caller, query, ClusterTime)
            ?? new AccessEditor(Table, Revision, ClusterTime).Run((AccessQuery)query);
    }
}
