using Paxos.Consensus.Gossip;
using Paxos.Primitives;
using Paxos.Serving.Health;
using Paxos.Testing.Roles;

namespace Paxos.Node.Tests.Telemetry.Health;

internal static class SampleTimings
{
    /// <summary>Nodes n1, n2 and so on with all roles, of which n1 leads.</summary>
    /// <param name="timings">For each its sync, round trip and election timeout, perhaps with <c>dead</c>; or <c>old</c>.</param>
    public static ClusterFacts Cluster(string timings)
    {
        var members = timings.Split(", ").Select((text, index) => Member($"n{index + 1}", text)).ToList();
        return new("n1", members, [.. members.Select(member => member.Name)], (members.Count / 2) + 1, HasLeader: true, Alarms: []);
    }

    private static Member Member(string name, string timings) => new(
        name,
        new MemberDetails(RoleSet.All, "", "", "", "0.9.0", 1),
        1,
        timings.EndsWith("dead", StringComparison.Ordinal) ? MemberState.Dead : MemberState.Alive,
        0,
        0,
        0,
        MemberHints.None with { Health = SampleHealth.Of(timings == "old" ? "" : $"Timings {timings}"), Leader = "n1" });
}
