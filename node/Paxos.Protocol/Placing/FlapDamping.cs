using Paxos.Protocol.Nodes;

namespace Paxos.Protocol.Placing;

/// <summary>
/// Applies exponential backoff to automatic leadership transfers, because each one delays writes. Round-trip times can mislead: the
/// successor may be unable to lead, and on saturated links any leader seems far away.
/// </summary>
internal sealed class FlapDamping(BaseNode node)
{
    private const long HoldMillisecondsMin = 60_000;
    private const long HoldMillisecondsMax = 60 * HoldMillisecondsMin;
    private const long ResetMilliseconds = 24 * HoldMillisecondsMax;
    private const int HoldsRemembered = 10;

    private Instant transferredAt;
    private long holdMilliseconds;
    private long roundTripAsLeader;

    public bool MayTransfer => Elapsed >= holdMilliseconds;

    /// <summary>
    /// A lower bound for the round trip that this proposer reports. For a while after a transfer it is the one measured as leader, so that
    /// the leadership does not bounce back.
    /// </summary>
    public long RoundTripMin => Elapsed < HoldsRemembered * holdMilliseconds ? roundTripAsLeader : 0;

    private long Elapsed => node.Now.Since(transferredAt);

    public void OnTransfer(long roundTrip)
    {
        holdMilliseconds = Math.Clamp(Elapsed < ResetMilliseconds ? 2 * holdMilliseconds : 0, HoldMillisecondsMin, HoldMillisecondsMax);
        transferredAt = node.Now;
        roundTripAsLeader = roundTrip;
    }
}
