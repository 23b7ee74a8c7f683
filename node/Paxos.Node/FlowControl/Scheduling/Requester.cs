using Paxos.Node.Network.Connections;
using Paxos.Node.Telemetry.Metering;
using Paxos.Primitives.Scheduling;
using Paxos.Serving.FlowControl;
using Paxos.Store;

namespace Paxos.Node.FlowControl.Scheduling;

/// <summary>The caller that a request is charged to in fair queueing, and its priority class.</summary>
/// <param name="Connection">Null for the node's own work.</param>
/// <param name="User">Empty without authentication.</param>
internal readonly record struct Requester(CallerConnection? Connection, string User, RequestClass Class)
{
    /// <summary>The requester for the node's own internal requests.</summary>
    public static Requester Node { get; } = new(null, string.Empty, RequestClass.Bulk);

    /// <summary>The estimated bytes by which the request enlarges the store. They are reserved before it is sent.</summary>
    public long Growth { get; private init; }

    /// <summary>The operation, if it is heavy in some store.</summary>
    public Operation? Weighable { get; private init; }

    /// <summary>The call that waits for the request; null if none does, or it is not traced.</summary>
    public CallTrace? Trace { get; private init; }

    /// <summary>The fair-queueing key: requests of the same user and connection share one flow.</summary>
    public FlowId Flow => new(User, Connection?.Number ?? 0);

    /// <param name="wrapped">The operation, possibly wrapped together with its authenticated caller.</param>
    public static Requester Of(CallerConnection? connection, Operation wrapped, CallTrace? trace = null)
    {
        var (caller, operation) = Caller.Unwrap(wrapped);
        return new(connection, caller?.Name ?? string.Empty, ClassOf(operation))
        {
            Growth = WriteGrowth.Estimate(operation),
            Weighable = WorkLimits.MayBeHeavy(operation) ? operation : null,

            // A large read prefetches its chunks (slices) and closes its snapshot (view) afterwards. Both may outlast the call, so they are
            // not traced.
            Trace = operation is ReadSliceOperation or CloseViewOperation ? null : trace,
        };
    }

    private static RequestClass ClassOf(Operation operation) => operation switch
    {
        RenewLeaseOperation or RevokeLeaseOperation or StatisticsOperation or AuthorizeOperation or SecretsOperation =>
            RequestClass.Liveness,
        ReadReplicaState or ReportProgress or ClaimFeeder or DemoteSource or ResumeSource or RetireStore => RequestClass.Liveness,
        DeleteRangeOperation or CompactOperation or AlarmOperation => RequestClass.Cleanup,

        // Kubernetes deletes with a transaction whose failure branch reads the key.
        TransactionOperation { Then: [DeleteRangeOperation], Else: [] or [RangeOperation] } => RequestClass.Cleanup,
        _ => RequestClass.Bulk,
    };
}
