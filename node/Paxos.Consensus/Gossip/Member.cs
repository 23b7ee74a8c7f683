using Paxos.Consensus.Gossip.Swim;
using Paxos.Consensus.Log;
using Paxos.Consensus.Reports;
using Paxos.Consensus.Starting;
using Paxos.Primitives;

namespace Paxos.Consensus.Gossip;

/// <summary>One process's current view of a member, as sent in gossip messages.</summary>
/// <param name="Name">The process's name, from 1 to 63 characters.</param>
/// <param name="Details">What it reported of itself when it started.</param>
/// <param name="IncarnationNumber">
/// Raised by the member alone, to refute a suspicion (SWIM, section 4.2) or to replace an earlier incarnation of its process; from 1.
/// </param>
/// <param name="State">Alive, suspect, dead or left, according to the sender.</param>
/// <param name="AgeMilliseconds">Milliseconds that the process has been running, as it reported itself.</param>
/// <param name="StateMilliseconds">Milliseconds since the state changed, as the sender reports.</param>
/// <param name="HintsVersion">Counts the changes of <paramref name="Hints"/> in this incarnation of the process.</param>
public sealed record Member(
    string Name,
    MemberDetails Details,
    ulong IncarnationNumber,
    MemberState State,
    long AgeMilliseconds,
    long StateMilliseconds,
    ulong HintsVersion,
    MemberHints Hints)
{
    /// <summary>The roles that it holds.</summary>
    public RoleSet Roles => Details.Roles;

    /// <summary>host:port of its peer port; may be empty.</summary>
    public string PeerAddress => Details.PeerAddress;

    /// <summary>host:port of its web UI; may be empty.</summary>
    public string WebAddress => Details.WebAddress;

    /// <summary>host:port of its client API; may be empty.</summary>
    public string ClientAddress => Details.ClientAddress;

    /// <summary>The program's version.</summary>
    public string Version => Details.Version;

    /// <summary>A random id, new at each start of the process.</summary>
    public ulong IncarnationId => Details.IncarnationId;

    public HealthReport Health => Hints.Health;

    /// <summary>Whether it runs. A member that is only suspected is pinged again within seconds, and usually responds.</summary>
    public bool IsRunning => State is MemberState.Alive or MemberState.Suspect;

    /// <summary>Its timings, if it runs.</summary>
    public ReportedTimings Timings => IsRunning ? Health.Timings : default;

    /// <summary>How many living peers it reaches only through others, up to <see cref="UnreachedPeers.CountMax"/>.</summary>
    public int UnreachedCount => Health.Unreached.Hashes.Count;

    /// <summary>Why a blank store would not start, according to a running member; null if none knows a reason.</summary>
    public static string? DescribeStartWait(IEnumerable<Member> members) =>
        members.FirstOrDefault(member => member is { IsRunning: true, Health.StartWait: not null }) is { } waiting
            ? StartRule.Explain(waiting.Health.StartWait!.Value, waiting.Name)
            : null;

    /// <summary>
    /// Whether the store may have authentication enabled. The last report of a learner that is down holds until a running one has applied
    /// as much, so that neither its loss nor an empty successor opens any page.
    /// </summary>
    public static bool MayHaveUsers(IReadOnlyList<Member> members) => members.Any(member => member.Health.HasUsers
        && (member.IsRunning
            || !members.Any(other => other.IsRunning && other.Roles.Has(Role.Learner) && other.Hints.Applied >= member.Hints.Applied)));

    /// <summary>False if it reports that its link to a living peer is down, in either direction.</summary>
    public bool Reaches(string name) => !Health.Unreached.Contains(name);
}

/// <summary>What a process reports of itself when it starts.</summary>
/// <param name="PeerAddress">
/// host:port of its peer port, at most 260 characters; may be empty.
/// </param>
/// <param name="WebAddress">host:port of its web UI; may be empty.</param>
/// <param name="ClientAddress">host:port of its client API; empty unless it has the client role.</param>
/// <param name="Version">The program's version, at most 64 characters.</param>
/// <param name="IncarnationId">
/// Random bits that identify the incarnation of the process.
/// </param>
public sealed record MemberDetails(
    RoleSet Roles,
    string PeerAddress,
    string WebAddress,
    string ClientAddress,
    string Version,
    ulong IncarnationId)
{
    /// <summary>Checks that everything fits into a message.</summary>
    /// <exception cref="ArgumentException">
    /// A text is too long; the message names it, the rule and the length.
    /// </exception>
    public void Check()
    {
        TextLimit.Check(PeerAddress, GossipLimits.AddressMax, nameof(PeerAddress));
        TextLimit.Check(WebAddress, GossipLimits.AddressMax, nameof(WebAddress));
        TextLimit.Check(ClientAddress, GossipLimits.AddressMax, nameof(ClientAddress));
        TextLimit.Check(Version, GossipLimits.VersionMax, nameof(Version));
    }
}

/// <summary>
/// What a member reports of itself while it runs, some seconds old. No quorum is ever computed from it (rule G1 in protocol.md), and no
/// safety depends on it: it only decides which node to ask first, and what users see.
/// </summary>
/// <param name="ClusterId">The cluster that it belongs to; 0 while it knows none.</param>
/// <param name="Epoch">The highest configuration epoch that it knows.</param>
/// <param name="Ballot">The highest ballot that it has seen.</param>
/// <param name="Applied">The last slot that it has applied; <see cref="Slot.None"/> without a store.</param>
/// <param name="Leader">The name of the proposer that it follows; empty if it knows no leader.</param>
public sealed record MemberHints(ulong ClusterId, uint Epoch, Ballot Ballot, Slot Applied, string Leader)
{
    /// <summary>Nothing known yet.</summary>
    public static MemberHints None { get; } = new(0, 0, Ballot.Zero, Slot.None, "");

    public HealthReport Health { get; init; } = HealthReport.None;

    /// <summary>Checks that everything fits into a message.</summary>
    /// <exception cref="ArgumentException">The leader's name is too long.</exception>
    public void Check() => TextLimit.Check(Leader, GossipLimits.NameMax, nameof(Leader));
}

/// <summary>
/// What gossip believes of a member. The numbers are an order: of two claims with the same incarnation, the higher state
/// wins, see <see cref="Precedence"/>.
/// </summary>
public enum MemberState
{
    /// <summary>It responds to probes.</summary>
    Alive = 1,

    /// <summary>A probe failed. The member may refute the suspicion until a timeout (SWIM, section 4.2).</summary>
    Suspect = 2,

    /// <summary>It did not refute in time. It is still probed occasionally, and returns by refuting its death.</summary>
    Dead = 3,

    /// <summary>It announced that it leaves.</summary>
    Left = 4,
}
