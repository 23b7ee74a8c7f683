using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;

namespace Paxos.Consensus.Reconfiguring;

/// <summary>
/// Rejects changes of the set of acceptors that could make the cluster unavailable. Safety does not depend on these checks.
/// </summary>
/// <param name="probes">The leader's latest information on each acceptor's disk. A blank disk is an empty data folder.</param>
internal sealed class ChangeGuards(Configuration current, AcceptorProbes probes)
{
    /// <summary>Validates the list of names, independently of the cluster's state.</summary>
    public static ChangeRefusal? CheckNames(IReadOnlyList<string> names)
    {
        if (names.Count is 0 or > Configuration.AcceptorsMax)
        {
            return new(ChangeRule.ValidNames, $"A cluster has 1 to {Configuration.AcceptorsMax} acceptors, and this change leaves "
                + $"{names.Count}. Name all acceptors that the cluster is to have afterwards.");
        }

        return names.FirstOrDefault(name => names.Count(other => other == name) > 1) is { } duplicate
            ? new(ChangeRule.ValidNames, $"The acceptor {duplicate} is named more than once. Remove the duplicate.")
            : null;
    }

    /// <summary>
    /// Validates a change to the acceptors <paramref name="names"/>, of which <paramref name="replaced"/> get a new disk. Returns null if
    /// it is allowed.
    /// </summary>
    public ChangeRefusal? Check(IReadOnlyList<string> names, IReadOnlyList<string> replaced)
    {
        if (replaced.FirstOrDefault(name => current.Find(name) is null || !names.Contains(name)) is { } nonMember)
        {
            return new(ChangeRule.ValidNames, $"{nonMember} cannot be replaced, because it is not a member, or this change "
                + $"removes it. The acceptors are {Join(current.Acceptors)}: name one that stays, or add {nonMember} instead.");
        }

        var staying = current.Acceptors.Where(member => names.Contains(member.Name) && !replaced.Contains(member.Name)).ToArray();
        if (staying.Length == names.Count && names.Count == current.Acceptors.Count)
        {
            return new(ChangeRule.ChangesSomething, $"The acceptors are {Join(current.Acceptors)} already. There is nothing to do.");
        }

        var joining = names.Except(staying.Select(member => member.Name)).ToArray();
        return joining.Select(name => CheckJoining(name, joining)).FirstOrDefault(refusal => refusal is not null)
            ?? CheckQuorum(names.Count, staying);
    }

    /// <summary>Resolves each name to its disk, for a change that has passed <see cref="Check"/>.</summary>
    public IEnumerable<ConfiguredAcceptor> Resolve(IReadOnlyList<string> names, IReadOnlyList<string> replaced) => names.Select(
        name => current.Find(name) is { } member && !replaced.Contains(name) ? member : new(name, probes.FindBlank(name)!.Value));

    public static string Join(IEnumerable<ConfiguredAcceptor> acceptors) => string.Join(", ", acceptors.Select(acceptor => acceptor.Name));

    private ChangeRefusal? CheckJoining(string name, string[] joining)
    {
        var problem = FindJoinProblem(name, joining);
        return problem is null ? null : new(ChangeRule.BlankDisk, $"An acceptor joins only with a blank disk of its own, and {problem}");
    }

    private string? FindJoinProblem(string name, string[] joining)
    {
        if (current.Find(name) is { } member && probes.CanVote(member.Disk))
        {
            return $"{name} still votes with its disk {member.Disk}. "
                + $"To replace the disk, stop {name} and start it with an empty data folder.";
        }

        if (probes.Find(name) is not { } identity)
        {
            return $"no acceptor named {name} responds to the leader. Check the name, "
                + "or start it with an empty data folder and --join-only. If it is far away or has just started, try again.";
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
        var offline = staying.Where(member => !probes.CanVote(member.Disk)).ToArray();
        var remedy = $"Bring {Join(offline)} back first, or remove {(offline.Length == 1 ? "it" : "them")} "
            + "from the acceptors in the same change.";
        if (count - offline.Length < Quorum.Majority(count))
        {
            return new(ChangeRule.KeepsQuorum, $"This change would lose the quorum: {Quorum.Majority(count)} of the {count} acceptors "
                + $"afterwards must vote, and {Join(offline)} cannot. {remedy}");
        }

        return count > current.Acceptors.Count && offline.Length > 0
            ? new(ChangeRule.HealthyToGrow, $"Acceptors can be added only while all members vote, and {Join(offline)} cannot. {remedy}")
            : null;
    }
}
