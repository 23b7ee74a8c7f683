using Paxos.Consensus.Log;
using Paxos.Consensus.Nodes;

namespace Paxos.Consensus.Reconfiguring;

/// <summary>A change of the acceptors that the leader makes without a request.</summary>
/// <param name="Names">All acceptors after the change.</param>
/// <param name="Replaced">The members whose lost disk is replaced by a blank one.</param>
/// <param name="Reason">For users: why it is made.</param>
/// <param name="Obstacle">For users: what still blocks the change; empty if it can be proposed now.</param>
internal sealed record AutomaticChange(IReadOnlyList<string> Names, IReadOnlyList<string> Replaced, string Reason, string Obstacle);

/// <summary>
/// Finds acceptors with blank disks that the leader admits automatically: one that has a member's name replaces that member, and one at the
/// address of an expected member (announced through etcd's member API) is added.
/// </summary>
internal sealed class AutomaticChanges(BaseNode node, Configuration current, AcceptorProbes probes, ChangeGuards guards)
{
    public AutomaticChange? Find(ExpectMembers expected) => (FindReplacement() ?? FindAddition(expected)) switch
    {
        { Obstacle: "" } change when guards.Check(change.Names, change.Replaced) is { } refusal =>
            change with { Obstacle = refusal.Sentence.TrimEnd('.') },
        var change => change,
    };

    /// <summary>
    /// Matches a newly started blank acceptor to an expected member by its address. Returns the list of expected members with that member's
    /// name filled in; null if nothing matches.
    /// </summary>
    public ExpectMembers? FindArrival(ExpectMembers expected)
    {
        foreach (var (name, _) in probes.Identities)
        {
            if (current.Find(name) is null && probes.FindBlank(name) is not null && expected.Members.All(member => member.Name != name)
                && node.Membership.AddressOf(name) is { Length: > 0 } address
                && expected.Members.FirstOrDefault(member => member.Name.Length == 0 && member.IsAt(address)) is { } arrived)
            {
                return new ExpectMembers(
                    expected.Version + 1, [.. expected.Members.Select(member => member == arrived ? member with { Name = name } : member)]);
            }
        }

        return null;
    }

    private AutomaticChange? FindReplacement()
    {
        var withLostDisk = current.Acceptors.Where(member => probes.FindBlank(member.Name) is not null).ToArray();
        if (withLostDisk.Length == 0)
        {
            return null;
        }

        return new AutomaticChange(
            [.. current.Acceptors.Select(member => member.Name)],
            [.. withLostDisk.Select(member => member.Name)],
            $"a blank disk replaces that of {ChangeGuards.Join(withLostDisk)}",
            DescribeObstacle(withLostDisk));
    }

    private string DescribeObstacle(ConfiguredAcceptor[] withLostDisk)
    {
        // The delay leaves time for a volume that was only mounted late. If another member is unavailable too, an administrator must
        // decide.
        var millisecondsLeft = node.Options.ReplaceAfterMilliseconds - withLostDisk.Min(member => probes.SilenceOf(member.Disk));
        var unavailable = current.Acceptors.Except(withLostDisk).Where(member => !probes.CanVote(member.Disk)).ToArray();
        var command = $"paxosctl acceptors replace {string.Join(' ', withLostDisk.Select(member => member.Name))}";
        if (node.Options.ReplaceAfterMilliseconds == 0)
        {
            return $"replace-after-seconds is 0, so run {command}";
        }

        if (unavailable.Length > 0)
        {
            return $"bring {ChangeGuards.Join(unavailable)} back, or run {command}";
        }

        return millisecondsLeft > 0 ? $"in {(millisecondsLeft + 999) / 1_000} s, or at once by {command}" : string.Empty;
    }

    private AutomaticChange? FindAddition(ExpectMembers expected)
    {
        var arrived = expected.Members
            .Where(member => !member.AwaitsPromotion && current.Find(member.Name) is null && probes.FindBlank(member.Name) is not null)
            .Select(member => member.Name).Distinct().Take(Configuration.AcceptorsMax - current.Acceptors.Count).ToArray();
        return arrived.Length == 0 ? null : new AutomaticChange(
            [.. current.Acceptors.Select(member => member.Name), .. arrived], [], $"{string.Join(", ", arrived)} joins as expected", "");
    }
}
