using Paxos.Primitives.Modes;
using Paxos.Simulator.Features;
using Paxos.Simulator.Lifecycle.Drills;
using Paxos.Simulator.Lifecycle.Owning;
using Paxos.Simulator.Running;
using Paxos.Store;

namespace Paxos.Simulator.Lifecycle.Pairs;

/// <summary>
/// An owner fails over, changes their mind, forgets, and loses disks at two sites whose clocks may be ten minutes apart. After every step
/// the sites boot in any order. In the end, the advice of the statuses must lead to a healthy pair.
/// </summary>
internal sealed class PairRun : ISeededRun
{
    private const long SkewMilliseconds = 600_000;

    private readonly Region region;
    private readonly PairSite east;
    private readonly PairSite west;
    private readonly PairJudge judge;

    public PairRun(Scenario scenario)
    {
        region = new Region(scenario);
        east = new PairSite(region, "east", clockOffset: 0);
        west = new PairSite(region, "west", region.Pick(0, SkewMilliseconds, -SkewMilliseconds));
        judge = new PairJudge(region, east, west);
    }

    public Counters Counters => field ??= region.Count();

    public string Layout => $"two sites, whose clocks are {west.ClockOffset / 1_000} s apart";

    public int Operations { get; private set; }

    private PairSite[] Both => region.Random.Chance(0.5) ? [east, west] : [west, east];

    public void Run()
    {
        Install();
        for (var count = Math.Min(region.Random.Next(2, 6), region.Scenario.Options.OperationsMax); Operations < count; Operations++)
        {
            var step = region.Pick<Action>(FailOver, FailOver, FailOver, Forget, Switch, Empty, GoBack, GoBack, Restore, AddThird);
            region.Note($"step {step.Method.Name}");
            step();
            Boot();
        }

        Settle();
    }

    // The primary may be blank when its standby comes, and may never get replica-of.
    private void Install()
    {
        east.Create(source: null);
        if (region.Random.Chance(0.6))
        {
            east.Cluster.Run(new AddUserOperation(AccessTable.Root, ReplicaClients.Bytes("hash")));
            east.Cluster.Run(new GrantRoleOperation(AccessTable.Root, AccessTable.Root));
            east.Cluster.Run(new EnableAuthOperation(region.DrawTokenKey()));
            east.Backup = region.Random.Chance(0.3) ? east.Cluster.CopyStore() : null;
        }

        region.Changed += CheckRecord;
        west.Create(east.Name);
        region.RunUntil("the copy", 30, () => west.Condition == ReplicaCondition.Streaming);
        region.Changed -= CheckRecord;
        judge.OnSettled(east);
        if (region.Random.Chance(0.5))
        {
            east.Start(west.Name);
        }

        void CheckRecord(Site site) => judge.Require(
            west.State.SourceId == 0 || east.State.Partner == new Partner(west.Name, west.Cluster.Id), "Y13: a copy precedes its record");
    }

    // One site may stay down for the next step.
    private void Boot()
    {
        var order = Both;
        if (region.Random.Chance(0.8))
        {
            Array.ForEach(order, site => site.Stop());
        }

        order[0].Boot();
        judge.Pass(region.Pick(0, 1_500, 4_000));
        if (region.Random.Chance(0.55))
        {
            return;
        }

        order[1].Boot();
        region.CutOff.Clear();

        // Only the standby's own calls are left, or only the primary's.
        if (order[0].Cluster.Manifest.Source is not null && order[1].Cluster.Manifest.Source is not null && judge.Chosen is { } chosen
            && judge.OtherThan(chosen).State is { IsCopying: false, IsInitial: false })
        {
            region.CutOff.Add(order[0].Name);
        }

        judge.Meet();
        region.CutOff.Clear();
        order[0].Backup = region.Random.Chance(0.5) && !order[0].Cluster.Store.IsBlank ? order[0].Cluster.CopyStore() : order[0].Backup;
        if (region.Random.Chance(0.4))
        {
            Settle();
        }
    }

    private void FailOver() => Choose(OwnerCommand.FailOver, site => site.State is { Rules: { AcceptsWrites: false, IsRestorable: true } });

    private void Forget() => Choose(OwnerCommand.Forget, site => site.State is { IsReplica: false, Partner: not null });

    // The other site is down, or runs on behind a partition.
    private void Choose(OwnerCommand command, Func<PairSite, bool> fits)
    {
        var site = Both[0];
        var other = judge.OtherThan(site);
        if (site.IsUp && other.IsUp && region.CutOff.Count == 0 && site.State.SourceId == other.Cluster.Id && site.State.IsReplica
            && other.Put())
        {
            judge.Require(!site.Run(OwnerCommand.FailOver), "Y14: a cluster is promoted by force beside a primary that responds");
        }

        region.CutOff.UnionWith([east.Name, west.Name]);
        if (region.Random.Chance(0.8))
        {
            other.Stop();
        }

        site.Boot();
        NameSuccessor(site);
        judge.Pass(1_000);
        if (fits(site))
        {
            judge.Require(site.Run(command), $"{command} is refused although the other site is silent");
            judge.OnChoice(site);
            region.RunUntil($"a write after {command}", 5, site.Put);
            judge.Pass(region.Pick(0, 2_000));
        }
    }

    // As its status says, a cluster that was only told of its successor gets that one's address.
    private void NameSuccessor(PairSite site)
    {
        if (site is { State.Mode: ClusterMode.Superseded, Cluster.Manifest.Source: null })
        {
            site.Start(judge.OtherThan(site).Name);
        }
    }

    private void Switch()
    {
        var standby = judge.OtherThan(Settle());
        judge.Require(standby.Run(OwnerCommand.Switchover), "a healthy pair does not switch over");
        region.RunUntil("the switchover", 30, () => !standby.State.IsReplica);
        judge.OnSwitchover(standby);
    }

    // A new standby takes the place of the old one without any command, also at a primary that waits.
    private void Empty()
    {
        var site = Both[0];
        var other = judge.OtherThan(site);
        var wasStandby = other.State is { IsReplica: false, Partner.Name: var name } && name == site.Name;
        other.Stop();
        site.Create(other.Name);
        judge.OnDisksChanged(site);
        if (wasStandby && region.Random.Chance(0.7))
        {
            region.CutOff.Clear();
            other.Boot();
            region.RunUntil("a write beside the new standby", 10, other.Put);
        }
    }

    private void GoBack()
    {
        if (Array.Find(Both, site => site.Backup is not null) is not { } site)
        {
            Settle().Backup = judge.Chosen!.Cluster.CopyStore();
            return;
        }

        site.Boot();
        region.Note($"the disks of {site.Name} go back");
        site.Cluster.RollBack(site.Backup!);
        site.Backup = null;
        judge.OnDisksChanged(site);
    }

    // The standby's machines get a store of their own, and then their usual settings. The primary must not notice it.
    private void Restore()
    {
        var primary = Settle();
        var site = judge.OtherThan(primary);
        site.Create(source: null);
        region.RunUntil("a write at the restored cluster", 10, site.Put);
        site.Cluster.Run(new AdvanceOperation(primary.Cluster.Store.Revision + region.Pick(-1, RevisionJump.Fixed)));
        site.Start(primary.Name);
        region.Agenda.Run(3_000);
        primary.Cluster.IsStopped = true;
        region.Agenda.Run(6_000);
        primary.Cluster.IsStopped = false;
        judge.Require(!site.Put() && primary.Put(), "Y14: a restored cluster writes beside the primary, or stops it");
        region.Counters.RefusedClusters++;
        judge.OnDisksChanged(site);
    }

    private void AddThird()
    {
        var third = new PairSite(region, "third", clockOffset: 0);
        var primary = Settle();
        third.Create(region.Pick(east, west).Name);
        judge.Pass(4_000);
        var isRefused = third is { Condition: ReplicaCondition.SourceRefuses, Cluster.Store.IsBlank: true };
        judge.Require(isRefused && primary.State.Partner?.Name == judge.OtherThan(primary).Name, $"Y13: a third cluster says {third}");
        region.Counters.RefusedClusters++;
        third.Stop();
        region.Sites.Remove(third.Name);
    }

    // Follows the advice, and returns the primary.
    private PairSite Settle()
    {
        region.CutOff.Clear();
        Array.ForEach(Both, site => site.Boot());
        for (var round = 0; round < 8; round++)
        {
            if (Array.Find(Both, IsHealthyPrimary) is { } primary)
            {
                judge.OnSettled(primary);
                return primary;
            }

            judge.Meet();
            Repair();
        }

        judge.Require(false, "the advice leads to no healthy pair");
        return east;
    }

    private bool IsHealthyPrimary(PairSite site)
    {
        var standby = judge.OtherThan(site);
        if (site.Condition != ReplicaCondition.Primary || !site.Put())
        {
            return false;
        }

        region.Agenda.Run(1_500);
        return standby.Condition == ReplicaCondition.Streaming && standby.Cluster.Store.Revision == site.Cluster.Store.Revision
            && (site.State.Partner?.ClusterId, standby.State.SourceId) == (standby.Cluster.Id, site.Cluster.Id);
    }

    private void Repair()
    {
        if (Array.Find(Both, site => site.Put()) is not { } primary)
        {
            Revive();
            return;
        }

        var other = judge.OtherThan(primary);
        if (other.Condition is ReplicaCondition.Streaming or ReplicaCondition.Copying)
        {
            return;
        }

        if (other.Cluster.Manifest.Source is null)
        {
            other.Start(primary.Name);
        }
        else if (!other.Run(OwnerCommand.Reinitialize))
        {
            other.Create(primary.Name);
        }

        judge.OnDisksChanged(other);
    }

    // Without a primary, the owner takes any complete copy. If there is none, the pair begins anew.
    private void Revive()
    {
        var site = Array.Find(Both, it => it.State is { Rules.IsRestorable: true, IsInitial: false });
        var other = judge.OtherThan(site ?? east);
        if (site is null)
        {
            east.Create(source: null);
            judge.OnDisksChanged(east);
            return;
        }

        other.Stop();
        NameSuccessor(site);
        judge.Require(site.Run(OwnerCommand.FailOver), "a complete copy cannot be promoted");
        judge.OnChoice(site);
        other.Boot();
    }
}
