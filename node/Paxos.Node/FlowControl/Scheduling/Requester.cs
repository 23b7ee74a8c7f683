using Paxos.Node.Network.Connections;
using Paxos.Node.Telemetry.Metering;
using Paxos.Protocol.FlowControl;
using Paxos.Protocol.Scheduling;
using Paxos.Protocol.Store;

namespace Paxos.Node.FlowControl.Scheduling;

/// <summary>The caller that a request is charged to in fair queueing, and its priority class.</summary>
/// <param name="Connection">Null for the node's own work.</param>
/// <param name="User">Empty without authentication.</param>
internal readonly record struct Requester(CallerConnection? Connection, string User, RequestClass Class)
{
    public static Requester Node { get; } = new(null, string.Empty, RequestClass.Bulk);

    /// <summary>The store capacity, in bytes of <see cref="WriteCredit"/>, that the request reserves before it is sent.</summary>
    public long Growth { get; private init; }

    /// <summary>The call that waits for the request; null if none does, or it is not traced.</summary>
    public CallTrace? Trace { get; private init; }

    public FlowId Flow => new(User, Connection?.Number ?? 0);

    /// <param name="called">The operation with its verified caller, if it has one.</param>
    public static Requester Of(CallerConnection? connection, Operation called, CallTrace? trace = null)
    {
        var (caller, operation) = Caller.Unwrap(called);
        return new(connection, caller?.Name ?? string.Empty, ClassOf(operation))
        {
            Growth = WriteGrowth.Estimate(operation),

            // The chunks (slices) of a large read are prefetched, and its snapshot (view) is closed afterwards, so both may outlast the
            // call.
            Trace = operation is ReadSliceOperation or CloseViewOperation ? null : trace,
        };
    }

    private static RequestClass ClassOf(Operation operation) => operation switch
    {
        RenewLeaseOperation or RevokeLeaseOperation or StatisticsOperation or AuthorizeOperation or SecretsOperation =>
            RequestClass.Liveness,
        DeleteRangeOperation or CompactOperation or AlarmOperation => RequestClass.Cleanup,

        // Kubernetes deletes with a transaction whose failure branch reads the key.
        TransactionOperation { Then: [DeleteRangeOperation], Else: [] or [RangeOperation] } => RequestClass.Cleanup,
        _ => RequestClass.Bulk,
    };
}
