using Paxos.Consensus.Nodes;
using Paxos.Primitives;

namespace Paxos.Consensus.Placing;

/// <summary>
/// A leader automatically hands over to a proposer that is preferred, or that has a much shorter round trip to the acceptors. This class
/// applies exponential backoff to those transfers, because each one delays writes. Round-trip times can mislead: the successor may be
/// unable to lead, and on saturated links any leader seems far away.
/// </summary>
internal sealed class FlapDamping(BaseNode node)
{
    private const long BackoffMillisecondsMin = 60_000;
    private const long BackoffMillisecondsMax = 60 * BackoffMillisecondsMin;

    // The backoff restarts at its minimum after this long without a transfer.
    private const long ResetMilliseconds = 24 * BackoffMillisecondsMax;

    // The round trip measured as leader is remembered for this many backoff periods.
    private const int RoundTripRetentionFactor = 10;

    private Instant transferredAt;
    private long backoffMilliseconds;
    private long roundTripAsLeader;
    private uint? measuredEpoch;

    public bool MayTransfer => SinceTransfer >= backoffMilliseconds;

    /// <summary>
    /// A lower bound for the round trip that this proposer reports. For a while after a transfer it is the one measured as leader, so that
    /// the leadership does not bounce back. That measurement says nothing about other acceptors.
    /// </summary>
    public long RoundTripMin =>
        measuredEpoch == node.Configuration?.Epoch && SinceTransfer < RoundTripRetentionFactor * backoffMilliseconds
            ? roundTripAsLeader
            : 0;

    private long SinceTransfer => node.Now.Since(transferredAt);

    public void OnTransfer(long roundTrip)
    {
        backoffMilliseconds =
            Math.Clamp(SinceTransfer < ResetMilliseconds ? 2 * backoffMilliseconds : 0, BackoffMillisecondsMin, BackoffMillisecondsMax);
        transferredAt = node.Now;
        roundTripAsLeader = roundTrip;
        measuredEpoch = node.Configuration?.Epoch;
    }
}
