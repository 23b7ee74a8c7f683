namespace Paxos.Consensus.Gossip.Swim;

/// <summary>
/// A member's estimate of its own health (Lifeguard, LHA-Probe). To a process without enough CPU time, all others seem to fail. So the more
/// of its probes fail, the longer it waits before it suspects another member.
/// </summary>
/// <param name="multiplierMax">The maximum factor on timeouts, at least 1.</param>
internal sealed class LocalHealth(int multiplierMax)
{
    /// <summary>From 1, healthy, to the maximum.</summary>
    public int Multiplier { get; private set; } = 1;

    /// <summary>One probe succeeded.</summary>
    public void Improve() => Multiplier = Math.Max(1, Multiplier - 1);

    /// <summary>
    /// Raises the multiplier. Called when a member that was asked for an indirect probe stays silent, when a probe fails with nobody to
    /// ask, or when this process has to refute a suspicion of itself.
    /// </summary>
    public void Worsen(int steps) => Multiplier = Math.Min(multiplierMax, Multiplier + steps);

    /// <summary>Multiplies a timeout by the current factor.</summary>
    public long Scale(long milliseconds) => milliseconds * Multiplier;
}
