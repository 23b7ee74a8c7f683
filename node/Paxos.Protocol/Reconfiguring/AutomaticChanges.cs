using Paxos.Protocol.Log;
using Paxos.Protocol.Nodes;

namespace Paxos.Protocol.Reconfiguring;

/// <summary>A change of the acceptors that the leader makes without a request.</summary>
/// <param name="Reason">For users: why it is made.</param>
/// <param name="Obstacle">For users: what it still waits for; empty when it is due.</param>
internal sealed record AutomaticChange(IReadOnlyList<string> Names, IReadOnlyList<string> Replaced, string Reason, string Obstacle);

/// <summary>
/// Finds acceptors with blank disks that the leader admits automatically: one that has a member's name replaces that member, and one at the
/// address of an expected member (announced through etcd's member API) is added.
/// </summary>
internal sealed class AutomaticChanges(BaseNode node, Configuration own, AcceptorProbes probes, ChangeGuards guards)
{
    public AutomaticChange? Find(ExpectMembers expected) => (FindReplacement() ?? FindAddition(expected)) switch
    {
        { Obstacle: "" } change when guards.Check(change.Names, change.Replaced) is { } refusal =>
            change with { Obstacle = refusal.Sentence.TrimEnd('.') },
        var change => change,
    };

    /// <summary>The list with the name of a blank acceptor that has appeared at an expected address; null if none has.</summary>
    public ExpectMembers? FindArrival(ExpectMembers expected)
    {
        foreach (var (name, _) in probes.Identities)
        {
            if (own.Find(name) is null && probes.FindBlank(name) is not null && expected.Members.All(member => member.Name != name)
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
        var lost = own.Acceptors.Where(member => probes.FindBlank(member.Name) is not null).ToArray();
        if (lost.Length == 0)
        {
            return null;
        }

        return new AutomaticChange(
            [.. own.Acceptors.Select(member => member.Name)],
            [.. lost.Select(member => member.Name)],
            $"a blank disk replaces that of {ChangeGuards.Join(lost)}",
            DescribeObstacle(lost));
    }

    private string DescribeObstacle(ConfiguredAcceptor[] lost)
    {
        // The delay leaves time for a volume that was only mounted late. With another member missing, a person should look first.
        var left = node.Options.ReplaceAfterMilliseconds - lost.Min(member => probes.SilenceOf(member.Disk));
        var missing = own.Acceptors.Except(lost).Where(member => !probes.CanVote(member.Disk)).ToArray();
        var command = $"paxosctl acceptors replace {string.Join(' ', lost.Select(member => member.Name))}";
        if (node.Options.ReplaceAfterMilliseconds == 0)
        {
            return $"replace-after-seconds is 0, so run {command}";
        }

        if (missing.Length > 0)
        {
            return $"bring {ChangeGuards.Join(missing)} back, or run {command}";
        }

        return left > 0 ? $"in {(left + 999) / 1_000} s, or at once by {command}" : string.Empty;
    }

    private AutomaticChange? FindAddition(ExpectMembers expected)
    {
        var arrived = expected.Members
            .Where(member => !member.AwaitsPromotion && own.Find(member.Name) is null && probes.FindBlank(member.Name) is not null)
            .Select(member => member.Name).Distinct().Take(Configuration.AcceptorsMax - own.Acceptors.Count).ToArray();
        return arrived.Length == 0 ? null : new AutomaticChange(
            [.. own.Acceptors.Select(member => member.Name), .. arrived], [], $"{string.Join(", ", arrived)} joins as expected", "");
    }
}
