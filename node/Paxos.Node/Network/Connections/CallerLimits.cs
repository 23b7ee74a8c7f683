using System.Net;
using Microsoft.AspNetCore.Connections;
using Paxos.Node.Settings.Memory;
using Paxos.Node.Telemetry.Logging;
using Paxos.Node.Telemetry.Metering;
using Paxos.Protocol.FlowControl;

namespace Paxos.Node.Network.Connections;

/// <summary>
/// Charges connections, streams and watches to the node's memory budget for callers (<see cref="CallerBudget"/>). The constants are their
/// memory use in the native build while it sends to a caller that does not read. Thread-safe.
/// </summary>
internal sealed partial class CallerLimits(MemoryShares shares, NodeMeters meters, LogThrottle throttle, ILogger<CallerLimits> logger)
{
    public const int ConnectionBytes = 48 << 10;
    public const int TlsConnectionBytes = 116 << 10;

    /// <summary>A call that stays open, which includes a lock or an election that waits.</summary>
    public const int StreamBytes = 32 << 10;

    /// <summary>A watch, apart from its keys.</summary>
    public const int WatchBytes = 1 << 10;

    // OpenSSL's memory is outside the heap, where there is space for a few hundred connections anyway.
    private const int OpenSslBytes = 92 << 10;
    private const int OutsideHeapStepBytes = 16 << 20;

    private readonly Lock gate = new();
    private readonly CallerBudget budget = new(shares.CallerBytes(storedBytes: 0));
    private readonly ConnectionRefusals refusals = new();
    private long refused;
    private long openSslBytes;
    private long outsideHeapBytes;

    /// <summary>Connection middleware of a client port, before TLS. <see cref="ConnectionRefusals.Wrap"/> must follow that.</summary>
    public Func<ConnectionDelegate, ConnectionDelegate> Wrap(bool takesTls) => next => async connection =>
    {
        var address = (connection.RemoteEndPoint as IPEndPoint)?.Address is { } ip ? AuditLog.From(ip) : "a socket";
        CallerAccount? account;
        lock (gate)
        {
            account = budget.TryOpen(address, takesTls ? TlsConnectionBytes : ConnectionBytes, connection);
        }

        if (account is null)
        {
            await refusals.RefuseAsync(connection, Refuse("connections", address), next);
            return;
        }

        try
        {
            Interlocked.Add(ref openSslBytes, takesTls ? OpenSslBytes : 0);
            connection.Features.Set(account);
            await next(connection);
        }
        finally
        {
            Interlocked.Add(ref openSslBytes, takesTls ? -OpenSslBytes : 0);
            lock (gate)
            {
                budget.Close(account);
            }
        }
    };

    /// <param name="account">A feature of the connection; null on a port that is not counted.</param>
    /// <param name="what">A plural noun for the error message, such as "watches".</param>
    /// <returns>Why it is refused; null if it is charged.</returns>
    public string? Charge(CallerAccount? account, long bytes, string what) =>
        TryCharge(account, bytes) ? null : Refuse(what, account!.Address);

    /// <summary>Like <see cref="Charge"/>, for memory that the caller can do without. A failure is neither logged nor counted.</summary>
    public bool TryCharge(CallerAccount? account, long bytes)
    {
        lock (gate)
        {
            return account is null || budget.TryCharge(account, bytes);
        }
    }

    public void Release(CallerAccount? account, long bytes)
    {
        lock (gate)
        {
            if (account is not null)
            {
                budget.Release(account, bytes);
            }
        }
    }

    /// <summary>Shrinks the budget as the store grows. Callers whose connections are closed for that continue at other nodes.</summary>
    /// <param name="storedBytes">What the process's learner has in memory.</param>
    public void FollowStore(long storedBytes)
    {
        IReadOnlyList<CallerAccount> shed;
        lock (gate)
        {
            shed = budget.Resize(shares.CallerBytes(storedBytes));
            meters.Callers = new CallerMemory(budget.UsedBytes, budget.Capacity, Interlocked.Read(ref refused));
        }

        foreach (var account in shed)
        {
            ((ConnectionContext)account.Owner).Abort(new ConnectionAbortedException(Refuse("connections", account.Address)));
        }

        if (Interlocked.Read(ref openSslBytes) is var outside && Math.Abs(outside - outsideHeapBytes) >= OutsideHeapStepBytes)
        {
            outsideHeapBytes = outside < OutsideHeapStepBytes ? 0 : outside;
            ProcessMemory.LeaveOutsideHeap(shares.Limit, outsideHeapBytes);
        }
    }

    private string Refuse(string what, string address)
    {
        var reason = $"etcdserver: too many {what}: connections, streams and watches use {budget.UsedBytes >> 20} of this node's "
            + $"{budget.Capacity >> 20} MiB for them, and the rest is reserved for other callers. Close some, add client nodes, "
            + $"or raise {shares.Limit.SettingName} ({shares.LimitBytes >> 20} MiB)";
        Interlocked.Increment(ref refused);
        if (throttle.TryEnter($"too many {what}", out var suppressed))
        {
            LogRefused(address, reason, suppressed);
        }

        return reason;
    }

    [LoggerMessage(3402, LogLevel.Warning, "A caller at {Address} was refused with: {Reason} ({Suppressed} more since the last line).")]
    private partial void LogRefused(string address, string reason, long suppressed);
}
