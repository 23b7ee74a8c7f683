using Paxos.Consensus.Gossip;
using Paxos.Node.Telemetry.Metering;
using Paxos.Primitives;

namespace Paxos.Node.Telemetry.Health;

/// <summary>
/// Gives a client node (which serves the API) its round-trip time to each learner (a replica of the store), so that it can read from the
/// nearest one.
/// </summary>
internal static class LearnerRoundTrip
{
    /// <summary>The recent round trip to a member; null if none was measured, or gossip says that its learner cannot serve.</summary>
    public static TimeSpan? Find(Member member, NodeMeters meters)
    {
        // Hints are the status that the member gossips. A learner is ready if it knows a leader and reports no blocking condition.
        var isReady = member.Hints.Leader.Length > 0
            && !member.Health.Conditions.Any(condition => condition.BlockedRoles(member.Roles).Has(Role.Learner));
        return isReady && meters.RoundTripTo(member.Name) is { Ticks: > 0 } roundTrip ? roundTrip : null;
    }
}
