using Paxos.Administration.Failures;
using Paxos.Node.Protos;

namespace Paxos.Administration.Reconfiguring;

/// <summary>
/// Builds the membership change requests of <c>paxosctl acceptors</c>. Each request carries the current epoch (configuration number), so it
/// applies only to the membership that it was built from.
/// </summary>
public static class ChangeRequests
{
    /// <summary>Names are separated by commas or spaces.</summary>
    /// <exception cref="CommandFailure">Usage: there is no name, or one is empty, repeated or has an address.</exception>
    public static string[] ParseNames(string commandName, IReadOnlyList<string> words)
    {
        var names = words.SelectMany(word => word.Split(',', StringSplitOptions.TrimEntries)).ToArray();
        if (names.Length == 0)
        {
            throw CommandFailure.Usage(
                $"'acceptors {commandName}' needs at least one acceptor name. 'paxosctl acceptors' lists them.");
        }

        if (names.Contains(""))
        {
            throw CommandFailure.Usage(
                $"The list '{string.Join(' ', words)}' contains an empty name. Fill it in or leave it out.");
        }

        if (names.FirstOrDefault(name => name.Contains('=') || name.Contains(':')) is { } address)
        {
            throw CommandFailure.Usage($"An acceptor name must not include an address, but '{address}' does. Give only the node's --name.");
        }

        return names.CountBy(name => name).FirstOrDefault(name => name.Value > 1).Key is { } duplicate
            ? throw CommandFailure.Usage($"The acceptor {duplicate} is named more than once. Remove the duplicate.")
            : names;
    }

    public static ChangeAcceptorsRequest Set(AcceptorsState state, IEnumerable<string> names) =>
        new() { FromEpoch = state.Epoch, Names = { names } };

    /// <summary>Keeps the same acceptors (voting members), but readmits the named ones with blank disks (empty data folders).</summary>
    public static ChangeAcceptorsRequest Replace(AcceptorsState state, IEnumerable<string> names) =>
        new() { FromEpoch = state.Epoch, Names = { state.Names }, Replace = { names } };

    public static ChangeAcceptorsRequest Add(AcceptorsState state, IReadOnlyList<string> names) =>
        names.FirstOrDefault(state.Names.Contains) is { } member
            ? throw CommandFailure.Rejected($"Only a new acceptor can be added, and {member} is a member already. Leave it out; "
                + $"or, if it has a blank disk, run 'paxosctl acceptors replace {member}'.")
            : Set(state, state.Names.Concat(names));

    public static ChangeAcceptorsRequest Remove(AcceptorsState state, IReadOnlyList<string> names)
    {
        if (names.Except(state.Names).FirstOrDefault() is { } nonMember)
        {
            throw CommandFailure.Rejected($"Only a member can be removed, and {nonMember} is not one. "
                + $"The acceptors are {string.Join(", ", state.Names)}: name one of them.");
        }

        if (names.Count == state.Names.Count)
        {
            throw CommandFailure.Rejected($"A cluster needs an acceptor, and without {string.Join(", ", names)} it has none. "
                + "Keep at least one, or name a new set of acceptors with 'paxosctl acceptors set'.");
        }

        return Set(state, state.Names.Except(names));
    }
}
