using Paxos.Protocol.Gossip;
using Paxos.Protocol.Log;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Nodes;

namespace Paxos.Protocol.Reconfiguring;

/// <summary>
/// Rejects changes of the set of acceptors that could make the cluster unavailable. Safety does not depend on these checks.
/// </summary>
internal sealed class ChangeGuards(BaseNode node, Configuration own, AcceptorProbes probes)
{
    /// <summary>The running nodes whose version does not support reconfiguration.</summary>
    public IReadOnlyList<Member> OlderNodes =>
    [
        .. node.Membership.Members.Where(member => member.State is MemberState.Alive or MemberState.Suspect
            && member.IsOlderThan(FeatureVersions.Reconfiguration)),
    ];

    /// <summary>Validates the list of names, independently of the cluster's state.</summary>
    public static ChangeRefusal? CheckNames(IReadOnlyList<string> names)
    {
        if (names.Count is 0 or > Configuration.AcceptorsMax)
        {
            return new(ChangeRule.ValidNames, $"A cluster has 1 to {Configuration.AcceptorsMax} acceptors, and this change leaves "
                + $"{names.Count}. Name all acceptors that the cluster is to have afterwards.");
        }

        return names.FirstOrDefault(name => names.Count(other => other == name) > 1) is { } twice
            ? new(ChangeRule.ValidNames, $"The acceptor {twice} is named more than once. Remove the duplicate.")
            : null;
    }

    public ChangeRefusal? CheckVersions() => OlderNodes is { Count: > 0 } older
        ? new(ChangeRule.AllUpgraded, $"The acceptors change only when every node has version {FeatureVersions.Reconfiguration} or later: "
            + $"{string.Join(", ", older.Select(member => $"{member.Name} has {member.Version}"))}. Finish the upgrade first.")
        : null;

    public ChangeRefusal? Check(IReadOnlyList<string> names, IReadOnlyList<string> replaced)
    {
        if (replaced.FirstOrDefault(name => own.Find(name) is null || !names.Contains(name)) is { } nonMember)
        {
            return new(ChangeRule.ValidNames, $"{nonMember} cannot be replaced, because it is not a remaining member. The acceptors are "
                + $"{Join(own.Acceptors)}: name one of them, or add {nonMember}.");
        }

        var staying = own.Acceptors.Where(member => names.Contains(member.Name) && !replaced.Contains(member.Name)).ToArray();
        if (staying.Length == names.Count && names.Count == own.Acceptors.Count)
        {
            return new(ChangeRule.ChangesSomething, $"The acceptors are {Join(own.Acceptors)} already. There is nothing to do.");
        }

        var joining = names.Except(staying.Select(member => member.Name)).ToArray();
        return CheckVersions()
            ?? joining.Select(name => CheckJoining(name, joining)).FirstOrDefault(refusal => refusal is not null)
            ?? CheckQuorum(names.Count, staying);
    }

    /// <summary>The acceptors of a change that <see cref="Check"/> has passed.</summary>
    public IEnumerable<ConfiguredAcceptor> Resolve(IReadOnlyList<string> names, IReadOnlyList<string> replaced) => names.Select(
        name => own.Find(name) is { } member && !replaced.Contains(name) ? member : new(name, probes.FindBlank(name)!.Value));

    public static string Join(IEnumerable<ConfiguredAcceptor> acceptors) => string.Join(", ", acceptors.Select(acceptor => acceptor.Name));

    private ChangeRefusal? CheckJoining(string name, string[] joining)
    {
        var fault = FindDiskFault(name, joining);
        return fault is null ? null : new(ChangeRule.BlankDisk, $"An acceptor joins only with a blank disk of its own, and {fault}");
    }

    private string? FindDiskFault(string name, string[] joining)
    {
        if (own.Find(name) is { } member && probes.CanVote(member.Disk))
        {
            return $"{name} still votes with its disk {member.Disk}. To replace the disk: stop it, and start it with an empty data folder.";
        }

        if (probes.Find(name) is not { } identity)
        {
            return $"no acceptor named {name} responds to the leader. Check the name, "
                + "or start it with an empty data folder and --join-only.";
        }

        if (probes.FindBlank(name) is not { } blank)
        {
            return $"the disk {identity.Disk} of {name} has been used. Stop it, and start it with an empty data folder.";
        }

        return joining.FirstOrDefault(other => other != name && probes.FindBlank(other) == blank) is { } copy
            ? $"the data folders of {name} and {copy} are copies of each other. Stop one, and start it with an empty data folder."
            : null;
    }

    private ChangeRefusal? CheckQuorum(int count, ConfiguredAcceptor[] staying)
    {
        var missing = staying.Where(member => !probes.CanVote(member.Disk)).ToArray();
        var remedy = $"Bring {Join(missing)} back first, or take {(missing.Length == 1 ? "it" : "them")} out in the same change.";
        if (count - missing.Length < Quorum.Majority(count))
        {
            return new(ChangeRule.KeepsQuorum, $"This change would lose the quorum: {Quorum.Majority(count)} of the {count} acceptors "
                + $"afterwards must vote, and {Join(missing)} cannot. {remedy}");
        }

        return count > own.Acceptors.Count && missing.Length > 0
            ? new(ChangeRule.HealthyToGrow, $"Acceptors can be added only while all members vote, and {Join(missing)} cannot. {remedy}")
            : null;
    }
}
