namespace Paxos.Node.ClientApi.Requests;

/// <summary>
/// The stage at which a request is refused because the cluster's mode leaves its rights unknown (rule U4 in protocol.md). What a mode
/// allows to a known caller is checked by the store. Thread-safe.
/// </summary>
internal sealed class ModeGate(TimeProvider time)
{
    // Another client node may have seen the end of the closure a moment earlier.
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(20);

    private volatile Closure? closure;

    /// <summary>Null while the rights are known.</summary>
    public Closure? Closure
    {
        get => closure;
        set => closure = value;
    }

    /// <returns>The closure that still holds afterwards, if any.</returns>
    public async Task<Closure?> WaitAsync(TimeSpan timeout, CancellationToken cancellationToken)
    {
        var start = time.GetTimestamp();
        while (Closure is { } current && time.GetElapsedTime(start) < (current.IsPending || timeout < Grace ? timeout : Grace))
        {
            await Task.Delay(PollInterval, time, cancellationToken);
        }

        return Closure;
    }
}

/// <summary>Why a client node serves nobody unless the store has authentication enabled.</summary>
/// <param name="Reason">Anybody may read it.</param>
/// <param name="IsPending">Whether the node only has to reach its store, so that requests wait.</param>
/// <param name="AllowsDiagnosis">Whether status and log stay readable, because nothing suggests that the cluster has users.</param>
internal sealed record Closure(string Reason, bool IsPending = false, bool AllowsDiagnosis = false);
