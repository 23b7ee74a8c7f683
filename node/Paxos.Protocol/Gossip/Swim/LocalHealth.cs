namespace Paxos.Protocol.Gossip.Swim;

/// <summary>
/// A member's estimate of its own health (Lifeguard, LHA-Probe). To a process without enough CPU time, all others seem to fail. So the more
/// of its probes fail, the longer it waits before it suspects another member.
/// </summary>
/// <param name="multiplierMax">The maximum factor on timeouts, at least 1.</param>
public sealed class LocalHealth(int multiplierMax)
{
    /// <summary>From 1, healthy, to the maximum.</summary>
    public int Multiplier { get; private set; } = 1;

    /// <summary>One probe succeeded.</summary>
    public void Improve() => Multiplier = Math.Max(1, Multiplier - 1);

    /// <summary>A helper's response is missing, a probe failed without helpers, or this process had to refute.</summary>
    public void Worsen(int steps) => Multiplier = Math.Min(multiplierMax, Multiplier + steps);

    /// <summary>Multiplies a timeout by the current factor.</summary>
    public long Scale(long milliseconds) => milliseconds * Multiplier;
}
