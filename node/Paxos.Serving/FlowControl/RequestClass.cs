namespace Paxos.Serving.FlowControl;

/// <summary>The priority class of a request. Requests never queue behind those of another class.</summary>
public enum RequestClass
{
    /// <summary>Every request that is in no other class.</summary>
    Bulk,

    /// <summary>A small request on an otherwise idle connection.</summary>
    Light,

    /// <summary>Deletions and compactions, which free memory.</summary>
    Cleanup,

    /// <summary>Lease keep-alives and health checks.</summary>
    Liveness,
}
