using Paxos.Serving.Health;

namespace Paxos.Node.ClientApi.Requests;

/// <summary>
/// The stage at which a request is refused because the cluster's mode leaves its rights unknown (rule U4 in protocol.md). What a mode
/// allows to a known caller is checked by the store. Thread-safe.
/// </summary>
internal sealed class ModeGate(TimeProvider time)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(20);

    private volatile Closure? closure;
    private volatile bool isAskingPartner;
    private volatile StrangerRule strangers;

    /// <summary>Null while the rights are known.</summary>
    public Closure? Closure
    {
        get => closure;
        set => closure = value;
    }

    public StrangerRule Strangers
    {
        get => strangers;
        set => strangers = value;
    }

    /// <inheritdoc cref="NodeMode.IsAskingPartner"/>
    public bool IsAskingPartner
    {
        get => isAskingPartner;
        set => isAskingPartner = value;
    }

    /// <returns>Whether the partner has been asked in time.</returns>
    public async Task<bool> WaitForPartnerAsync(TimeSpan timeout, CancellationToken cancellationToken)
    {
        var start = time.GetTimestamp();
        while (IsAskingPartner && time.GetElapsedTime(start) < timeout)
        {
            await Task.Delay(PollInterval, time, cancellationToken);
        }

        return !IsAskingPartner;
    }

    /// <returns>The closure that still holds afterwards, if any.</returns>
    public async Task<Closure?> WaitAsync(TimeSpan timeout, CancellationToken cancellationToken)
    {
        var start = time.GetTimestamp();
        while (Closure is { } current && time.GetElapsedTime(start) < current.LimitWait(timeout))
        {
            await Task.Delay(PollInterval, time, cancellationToken);
        }

        return Closure;
    }
}

/// <summary>What a caller without a certificate gets while the store has no users.</summary>
internal enum StrangerRule
{
    Admitted,

    /// <summary>The node has not found its cluster, which may be closed.</summary>
    Unknown,

    Refused,
}
