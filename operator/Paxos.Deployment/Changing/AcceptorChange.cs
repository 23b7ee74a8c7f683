using Paxos.Deployment.Nodes;

namespace Paxos.Deployment.Changing;

/// <summary>
/// A change of the set of acceptors, and the rules that say when to request it, on any platform. The leader checks most of them too, but
/// only once it is asked, when the new acceptors have been started already.
/// </summary>
/// <param name="Names">The acceptors afterwards.</param>
/// <param name="Joining">
/// Those that were given an empty disk for this change. A member whose own volume is found empty is not among them: the cluster replaces
/// that itself, after a delay that allows for a late mount.
/// </param>
public sealed record AcceptorChange(IReadOnlyList<string> Names, IReadOnlyList<string> Joining)
{
    /// <summary>The members that get another disk.</summary>
    public IReadOnlyList<string> ListReplaced(AcceptorsReport report) => [.. Joining.Intersect(report.Names)];

    public bool Grows(AcceptorsReport report) => Names.Count > report.Names.Count;

    public bool Shrinks(AcceptorsReport report) => Names.Count < report.Names.Count;

    public bool IsDone(AcceptorsReport report) => Joining.Count == 0 && report.Names.ToHashSet().SetEquals(Names);

    /// <summary>Leaves out the joining acceptors that turn out to vote with the disk that they have.</summary>
    public AcceptorChange WithoutVoters(AcceptorsReport report) =>
        this with { Joining = [.. Joining.Where(name => !report.Votes(name) || report.IsBlank(name))] };

    /// <summary>
    /// Returns the acceptors that stay and do not vote, if they are too many; otherwise none. A set grows only while all of them vote,
    /// because its quorum grows before the new members have shown that they work.
    /// </summary>
    public IReadOnlyList<string> ListMissingVoters(AcceptorsReport report)
    {
        var silent = Names.Except(Joining).Where(name => !report.Votes(name)).ToList();
        return silent.Count > (Grows(report) ? 0 : Quorums.Spare(NodeNames.Acceptor, Names.Count)) ? silent : [];
    }

    /// <summary>Returns what the request has to wait for, as the end of "it is waiting for …"; null if nothing.</summary>
    /// <param name="awaitsData">See <see cref="AwaitedData"/>.</param>
    /// <param name="unfit">Joining acceptors whose empty disk, as the platform knows, is not the one that they are to keep.</param>
    public string? FindObstacle(AcceptorsReport report, Fact awaitsData, params IReadOnlyList<string> unfit)
    {
        var absent = Joining.Where(name => !report.CanJoin(name) || unfit.Contains(name)).ToList();
        var missing = ListMissingVoters(report);
        (bool Applies, string Text)[] obstacles =
        [
            (!report.IsComplete, $"the change before it to complete: {report.WaitsFor}"),
            (Shrinks(report) && awaitsData.IsYes, "the cluster to finish its restore or its copy"),
            (Shrinks(report) && awaitsData.IsUnknown, "a client node to report that no restore or copy is under way"),
            (absent.Count > 0, $"{string.Join(", ", absent)} to respond to the leader with an empty disk"),
            (missing.Count > 0, $"{string.Join(", ", missing)} to vote"),
            (!report.HasQuorum, "a leader with a quorum"),
        ];
        return obstacles.FirstOrDefault(one => one.Applies).Text;
    }
}
