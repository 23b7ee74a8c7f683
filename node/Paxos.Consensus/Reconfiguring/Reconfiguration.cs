using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Nodes;
using Paxos.Consensus.Proposing;
using Paxos.Primitives;

namespace Paxos.Consensus.Reconfiguring;

/// <summary>
/// The leader's side of a membership change: it accepts the request, decides when to switch to the new epoch (version of the acceptor set),
/// and detects completion. Each step follows from what learners and acceptors report, so the next leader can resume at any point. The
/// phases are Proposed, Decided (committed), Switched (the new set votes), Started (a learner has applied the epoch's start marker) and
/// Complete (the log is trimmed up to that marker, so the old disks are no longer needed). A new leader is Recovering until a learner
/// has applied the log that it inherited. The leader also starts some changes itself (<see cref="AutomaticChanges"/>).
/// </summary>
internal sealed class Reconfiguration
{
    private readonly BaseNode node;
    private readonly Configuration own;
    private readonly Phase2 phase2;
    private readonly LogTrimming trimming;
    private readonly Action<Command> propose;
    private readonly ChangeGuards guards;
    private readonly AutomaticChanges automatic;

    // The membership state of the most advanced learner. StartedIn is the slot of the epoch's start marker. Expected lists the members that
    // were added through etcd's member API.
    private ReconfigurationState applied = ReconfigurationState.Initial;
    private Slot appliedTo;

    // Until a learner has applied this slot, the log may hold a change that this leader does not know.
    private Slot mustApplyTo;
    private ReconfigurationCommand? proposed;
    private Instant? quorumsReadySince;
    private bool mustReportCompletion;

    /// <param name="own">The configuration of the leader's ballot.</param>
    /// <param name="propose">Proposes a command in the next slot.</param>
    public Reconfiguration(BaseNode node, Ballot ballot, Configuration own, Phase2 phase2, LogTrimming trimming, Action<Command> propose)
    {
        this.node = node;
        this.own = own;
        this.phase2 = phase2;
        this.trimming = trimming;
        this.propose = propose;
        Probes = new AcceptorProbes(node, ballot, own);
        guards = new ChangeGuards(own, Probes);
        automatic = new AutomaticChanges(node, own, Probes, guards);
        mustApplyTo = phase2.NextSlot.Previous;
    }

    public AcceptorProbes Probes { get; }

    /// <summary>The slot that a quorum must trim for the change to be complete; <see cref="Slot.None"/> if none is waited for.</summary>
    public Slot AwaitedTrim => Phase == ChangePhase.Started ? applied.StartedIn : Slot.None;

    private ChangePhase Phase
    {
        get
        {
            if (node.Configurations!.Epoch > own.Epoch)
            {
                return ChangePhase.Decided;
            }

            if (!applied.HasStarted(own.Epoch))
            {
                return ChangePhase.Switched;
            }

            if (!trimming.HasQuorumTrimmed(applied.StartedIn))
            {
                return ChangePhase.Started;
            }

            if (appliedTo >= mustApplyTo)
            {
                return ChangePhase.Complete;
            }

            if (proposed is null)
            {
                return ChangePhase.Recovering;
            }

            return ChangePhase.Proposed;
        }
    }

    /// <summary>
    /// Proposes the epoch's start marker. Call it after re-proposing the batches that phase 1 found, and before any new command (rule E4 in
    /// protocol.md).
    /// </summary>
    public void StartEpoch()
    {
        if (Phase == ChangePhase.Switched)
        {
            Invariant.Check(phase2.NextSlot == mustApplyTo.Next, $"E4: epoch {own.Epoch} would not start right after slot {mustApplyTo}");
            mustReportCompletion = true;
            propose(new EpochStarted(own.Epoch));
        }
    }

    public void OnProgress(ProgressReport? progress)
    {
        if (progress is not null && progress.AppliedTo > appliedTo)
        {
            applied = progress.Reconfiguration;
            appliedTo = progress.AppliedTo;
        }
    }

    public void Tick()
    {
        Probes.Tick();
        if (Phase != ChangePhase.Complete)
        {
            return;
        }

        if (mustReportCompletion)
        {
            mustReportCompletion = false;
            node.Report(new AcceptorChangeCompleted(own));
        }

        if (!Probes.Identities.Any())
        {
            return;
        }

        // etcd's "member add" gives only a URL, so the member's name is recorded when it starts. An empty disk then becomes a voter, as a
        // new member or in place of a lost disk.
        if (automatic.FindArrival(applied.Expected) is { } arrival)
        {
            Propose(arrival);
        }
        else if (automatic.Find(applied.Expected) is { Obstacle: "" } change)
        {
            ProposeChange(change.Names, change.Replaced, change.Reason);
        }
    }

    /// <summary>
    /// Whether to run phase 1 in the next epoch (version of the acceptor set) now. Writes pause for it, so a quorum of both sets must be
    /// able to respond at once. A joining acceptor that is not ready by then is awaited for one election timeout, so that it does not miss
    /// the first votes.
    /// </summary>
    public bool IsSwitchDue()
    {
        var configurations = node.Configurations!;
        if (configurations.Epoch != own.Epoch + 1)
        {
            return false;
        }

        var ready = configurations.Acceptors.Where(IsReady).Select(acceptor => acceptor.Disk).ToArray();
        quorumsReadySince = new Electorate(configurations.Newest, own).IsQuorum(ready) ? quorumsReadySince ?? node.Now : null;
        return quorumsReadySince is { } since
            && (configurations.Newest.Acceptors.All(acceptor => own.Contains(acceptor.Disk) || IsReady(acceptor))
                || node.Now.Since(since) >= node.Options.ElectionMaximumMilliseconds);
    }

    public void OnRequest(AcceptorsRequest request)
    {
        var refusal = request switch
        {
            AcceptorChangeRequest change => Take(change),
            ExpectationRequest expectation => Take(expectation.Expected),
            _ => null,
        };
        node.SendToHost(new AcceptorsResponse(request.RequestId, CreateReport(), refusal));
    }

    public AcceptorsReport CreateReport() => new(node.Configuration!, Phase, DescribeWait(), ListDisks(), applied.Expected);

    private bool IsReady(ConfiguredAcceptor acceptor) => Probes.Find(acceptor.Name) is { MayVote: true } identity
        && identity.Disk == acceptor.Disk && identity.Configuration?.Epoch == node.Configuration!.Epoch;

    private ChangeRefusal? Take(AcceptorChangeRequest request)
    {
        var refusal = ChangeGuards.CheckNames(request.Names) ?? CheckEpoch(request.FromEpoch) ?? CheckComplete()
            ?? guards.Check(request.Names, request.Replaced);
        if (refusal is null && !request.IsDryRun)
        {
            ProposeChange(request.Names, request.Replaced, "a user requested it");
        }

        return refusal;
    }

    private ChangeRefusal? Take(ExpectMembers expected)
    {
        if (appliedTo < mustApplyTo || expected.Version != applied.Expected.Version + 1)
        {
            return new(ChangeRule.OneAtATime, "The members were changed concurrently. List them again, and retry.");
        }

        Propose(expected);
        return null;
    }

    private ChangeRefusal? CheckEpoch(uint epoch) => node.Configuration is { } newest && newest.Epoch != epoch
        ? new(ChangeRule.NewestEpoch, $"This change is based on epoch (version) {epoch} of the set of acceptors, "
            + $"but the newest is epoch {newest.Epoch} with {ChangeGuards.Join(newest.Acceptors)}. "
            + "Check whether the change is still wanted, and try again.")
        : null;

    private ChangeRefusal? CheckComplete()
    {
        var running = Phase == ChangePhase.Proposed && proposed is ChangeAcceptors change ? change.To : node.Configuration!;
        return Phase == ChangePhase.Complete ? null : new(
            ChangeRule.OneAtATime,
            $"One change runs at a time, and the change to {ChangeGuards.Join(running.Acceptors)} is not known to be complete: "
                + $"{DescribeWait()}. Try again when 'paxosctl acceptors' says complete.");
    }

    private void ProposeChange(IReadOnlyList<string> names, IReadOnlyList<string> replaced, string reason)
    {
        var next = own.Next(guards.Resolve(names, replaced), phase2.NextSlot.Next);
        node.Report(new AcceptorChangeProposed(next, reason));
        Propose(new ChangeAcceptors(own, next));
    }

    private void Propose(ReconfigurationCommand command)
    {
        proposed = command;
        mustApplyTo = phase2.NextSlot;
        propose(command);
    }

    private string DescribeWait() => Phase switch
    {
        ChangePhase.Recovering or ChangePhase.Proposed => $"a learner must apply slot {mustApplyTo}",
        ChangePhase.Decided => "a quorum of the old and of the new acceptors must be ready"
            + string.Concat(node.Configurations!.Acceptors.Where(it => !IsReady(it)).Select(it => $"; {it.Name} is not").Distinct()),
        ChangePhase.Switched => $"a learner must apply the start of epoch {own.Epoch}",
        ChangePhase.Started when trimming.Tracker.WaitsFor is { Length: > 0 } learners => $"trim blocked by {learners}",
        ChangePhase.Started => $"{trimming.Tracker.CopiesNeeded} of the learners must hold slot {applied.StartedIn} in a snapshot",
        _ => automatic.Find(applied.Expected) is { Obstacle.Length: > 0 } change ? $"{change.Reason}: {change.Obstacle}" : string.Empty,
    };

    private ReportedDisk[] ListDisks()
    {
        var configurations = node.Configurations!;
        var needed = (Phase, proposed) switch
        {
            (ChangePhase.Proposed, ChangeAcceptors change) => own.Acceptors.Union(change.To.Acceptors),
            (ChangePhase.Decided or ChangePhase.Switched or ChangePhase.Started, _) => configurations.Acceptors,
            _ => own.Acceptors,
        };
        var disks = needed.Select(Describe).ToList();
        var others = Probes.Identities
            .Where(identity => disks.TrueForAll(disk => disk.Disk != identity.Value.Disk))
            .Where(identity => (identity.Value.Configuration ?? own).ClusterId == own.ClusterId)
            .Select(identity => new ReportedDisk(
                identity.Key,
                identity.Value.Disk,
                Probes.FindBlank(identity.Key) is null ? DiskStanding.Removed : DiskStanding.Blank,
                Answers: true));
        return [.. disks.Concat(others).OrderBy(disk => disk.Name, StringComparer.Ordinal)];
    }

    private ReportedDisk Describe(ConfiguredAcceptor acceptor)
    {
        var (name, disk) = acceptor;
        var standing = own.Contains(disk) ? DiskStanding.Member : DiskStanding.Joining;

        // It is in the previous acceptor set, and not in the newest.
        if (node.Configurations!.Contains(disk) && !node.Configurations.Newest.Contains(disk))
        {
            standing = DiskStanding.Leaving;
        }

        return new ReportedDisk(name, disk, standing, own.Contains(disk) ? Probes.CanVote(disk) : Probes.Find(name)?.Disk == disk);
    }
}
