using Paxos.Deployment.Changing;
using Paxos.Operator.Planning.Actions;

namespace Paxos.Operator.Tests.Planning;

/// <summary>The leader's side of changing the acceptors. A request that a real leader would refuse fails the test.</summary>
internal sealed class SimulatedAcceptors(Func<IEnumerable<SimulatedPod>> pods)
{
    private readonly HashSet<string> used = [];
    private Dictionary<string, string> former = [];

    /// <summary>The disks of the newest epoch, by name.</summary>
    public Dictionary<string, string> Members { get; private set; } = [];

    public ChangePhase Phase { get; private set; } = ChangePhase.Complete;

    /// <summary>The phase that no change gets beyond.</summary>
    public ChangePhase HeldIn { get; set; } = ChangePhase.Complete;

    public HashSet<string> Quarantined { get; } = [];

    /// <summary>The messages of the changes so far; their number is the epoch.</summary>
    public List<string> Changes { get; } = [];

    private IEnumerable<KeyValuePair<string, string>> Needed => Phase == ChangePhase.Complete ? Members : Members.Union(former);

    public void Form()
    {
        Assert.All(pods(), pod => Assert.Null(pod.Setting("join-only")));
        Members = pods().ToDictionary(pod => pod.Node, pod => pod.Disk);
        used.UnionWith(Members.Values);
    }

    public void Change(ChangeAcceptors change)
    {
        Assert.Equal((Changes.Count, ChangePhase.Complete), ((int)change.FromEpoch, Phase));
        var joining = change.Names.Except(Members.Keys).Union(change.Replace)
            .Select(name => pods().Single(pod => pod.Node == name)).ToList();
        Assert.All(joining, pod => Assert.Equal((true, "Blank", "true"), (Answers(pod.Disk), FaultOf(pod), pod.Setting("join-only"))));
        var next = change.Names.ToDictionary(name => name, name => joining.Find(pod => pod.Node == name)?.Disk ?? Members[name]);
        Assert.InRange(next.Values.Count(Answers), next.Count > Members.Count ? next.Count : next.Count / 2 + 1, next.Count);
        Assert.NotEqual(Members.Values.Order(), next.Values.Order());
        (former, Members, Phase) = (Members, next, ChangePhase.Decided);
        used.UnionWith(Members.Values);
        Changes.Add(change.Message);
    }

    public void Advance() => Phase = Phase < HeldIn ? Phase + 1 : Phase;

    public bool IsNeeded(string disk) => Needed.Any(needed => needed.Value == disk);

    public bool Answers(string disk) => !Quarantined.Contains(disk)
        && pods().Any(pod => pod.Disk == disk && !pod.IsBlank && (pod.IsResponding || pod.State == PodState.Unheard));

    /// <summary>The condition of a pod whose disk is no member's; null for all others.</summary>
    public string? FaultOf(SimulatedPod pod) => pod.IsBlank ? "Blank"
        : Quarantined.Contains(pod.Disk) ? "Quarantined"
        : pod.Disk.Length == 0 || Members.Count == 0 || Members.ContainsValue(pod.Disk) ? null
        : used.Contains(pod.Disk) ? "Removed"
        : "Blank";

    public AcceptorsReport Report(string clusterId) => new(
        clusterId,
        Changes.Count,
        [.. Members.Keys],
        Phase,
        Phase == ChangePhase.Complete ? "" : "trim blocked by learner2",
        [
            .. Needed.Select(disk => new ReportedDisk(disk.Key, disk.Value, Answers(disk.Value), IsNeeded: true, IsBlank: false)),
            .. pods().Where(pod => pod.IsResponding && (pod.IsBlank || !IsNeeded(pod.Disk)))
                .Select(pod => new ReportedDisk(pod.Node, pod.Disk, Answers: true, IsNeeded: false, IsBlank: FaultOf(pod) == "Blank")),
        ]);
}
