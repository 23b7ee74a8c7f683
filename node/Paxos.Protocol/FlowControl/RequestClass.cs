namespace Paxos.Protocol.FlowControl;

/// <summary>Requests of one class never wait behind those of another.</summary>
public enum RequestClass
{
    /// <summary>All others.</summary>
    Bulk,

    /// <summary>A small request of a connection that has no other.</summary>
    Light,

    /// <summary>Deletions and compactions, which give memory back.</summary>
    Cleanup,

    /// <summary>What keeps leases and health checks from failing.</summary>
    Liveness,
}
