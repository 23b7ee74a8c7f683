using System.Net;
using Microsoft.AspNetCore.Connections;
using Paxos.Api.Status;
using Paxos.Node.Settings.Memory;
using Paxos.Node.Telemetry.Logging;
using Paxos.Node.Telemetry.Metering;
using Paxos.Serving.FlowControl;

namespace Paxos.Node.Network.Connections;

/// <summary>
/// Limits the memory that clients occupy with open connections, streams and watches. Each is charged a fixed size to its connection's
/// account in the <see cref="CallerBudget"/>, and is refused if that does not fit. The sizes are the worst case in the native (AOT) build:
/// sending to a client that does not read. Thread-safe.
/// </summary>
internal sealed partial class CallerLimits(MemoryShares shares, NodeMeters meters, LogThrottle throttle, ILogger<CallerLimits> logger)
{
    public const int ConnectionBytes = 48 << 10;
    public const int TlsConnectionBytes = 116 << 10;

    /// <summary>A call that stays open, which includes a lock or an election that waits.</summary>
    public const int StreamBytes = 32 << 10;

    /// <summary>A watch, apart from its keys.</summary>
    public const int WatchBytes = 1 << 10;

    // OpenSSL's memory per TLS connection lies outside the GC heap, so the heap limit is lowered by the total. That is done only when the
    // total has changed by a whole step; less than that fits beside the heap anyway.
    private const int OpenSslBytes = 92 << 10;
    private const int HeapReductionStepBytes = 16 << 20;

    private readonly Lock gate = new();
    private readonly CallerBudget budget = new(shares.CallerBytes(storedBytes: 0));
    private readonly ConnectionRefusals refusals = new();
    private long refusalCount;
    private long openSslBytes;
    private long heapReductionBytes;

    /// <summary>Connection middleware of a client port. The required order is: this, TLS, <see cref="ConnectionRefusals.Wrap"/>.</summary>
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
            await refusals.RefuseAsync(connection, RecordRefusal("connections", address), next);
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
        TryCharge(account, bytes) ? null : RecordRefusal(what, account!.Address);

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

    /// <summary>Shrinks the budget as the store grows, and closes the connections that no longer fit. Their callers fail over.</summary>
    /// <param name="storedBytes">What the process's learner has in memory.</param>
    public void FollowStore(long storedBytes)
    {
        IReadOnlyList<CallerAccount> evicted;
        lock (gate)
        {
            evicted = budget.Resize(shares.CallerBytes(storedBytes));
            meters.Callers = new CallerMemory(budget.UsedBytes, budget.Capacity, Interlocked.Read(ref refusalCount));
        }

        foreach (var account in evicted)
        {
            ((ConnectionContext)account.Owner).Abort(new ConnectionAbortedException(RecordRefusal("connections", account.Address)));
        }

        if (Interlocked.Read(ref openSslBytes) is var nativeBytes && Math.Abs(nativeBytes - heapReductionBytes) >= HeapReductionStepBytes)
        {
            heapReductionBytes = nativeBytes < HeapReductionStepBytes ? 0 : nativeBytes;
            ProcessMemory.LeaveOutsideHeap(shares.Limit, heapReductionBytes);
        }
    }

    private string RecordRefusal(string what, string address)
    {
        var reason = $"etcdserver: too many {what}: connections, streams and watches use {budget.UsedBytes >> 20} of this node's "
            + $"{budget.Capacity >> 20} MiB for them, and the rest is reserved for other callers. Close some, add client nodes, "
            + $"or raise {shares.Limit.SettingName} ({shares.LimitBytes >> 20} MiB)";
        Interlocked.Increment(ref refusalCount);
        if (throttle.TryEnter($"too many {what}", out var suppressed))
        {
            LogRefused(address, reason, suppressed);
        }

        return reason;
    }

    [LoggerMessage(3402, LogLevel.Warning, "A caller at {Address} was refused with: {Reason} ({Suppressed} more refusals not logged).")]
    private partial void LogRefused(string address, string reason, long suppressed);
}
