using System.Diagnostics;
using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Nodes;
using Paxos.Consensus.Starting;
using Paxos.Primitives;

namespace Paxos.Consensus.Accepting;

/// <summary>
/// Decides whether an acceptor (a voting member) may vote with the disk that it has. Acceptors are identified by a disk id, not by name,
/// because one whose disk was emptied has forgotten its promises. Two things must hold. First, the disk belongs to a configuration (a set
/// of acceptors): <c>ClusterFormation</c> has bootstrapped the cluster with it, or a reconfiguration has admitted it. Second, after each
/// start, <c>RollbackDetection</c> has confirmed that the journal (WAL) reaches the position that other acceptors remember. A disk that
/// fails this check is "quarantined": it never votes again. Rule codes refer to protocol.md.
/// </summary>
public sealed class AcceptorDisk
{
    private readonly BaseNode node;
    private readonly ClusterFormation formation;
    private readonly RollbackDetection rollback;
    private readonly FormerLearners formerLearners;
    private Instant nextIdentityRequest;
    private string? reportedObstacle;
    private string reportedAwaitedNames = string.Empty;

    internal AcceptorDisk(BaseNode node)
    {
        this.node = node;
        formation = new ClusterFormation(
            node.Context.Name, node.Context.InitialAcceptors, node.Context.PinnedClusterId, node.Options.JoinOnly);
        rollback = new RollbackDetection(node, formation);
        formerLearners = new FormerLearners(node);
    }

    /// <summary>The disk's id and its state in cluster formation; null before the first tick.</summary>
    public IdentityRecord? Identity => formation.Identity;

    /// <summary>The conflict that blocks cluster formation until an administrator acts; null if there is none.</summary>
    public string? FormingContradiction => formation.Contradiction;

    /// <summary>
    /// Whether the disk is not a member of the formed cluster. It must not vote until it is admitted (rule F3 in protocol.md).
    /// </summary>
    public bool IsForeign => node.Configuration is null
        && (formation.ForeignConfiguration is not null || (node.Options.JoinOnly && Identity?.State == DiskState.Blank));

    /// <summary>
    /// Whether a reconfiguration has removed it. It keeps responding, because it may be needed until the change is complete.
    /// </summary>
    public bool IsRemoved => node.Configuration?.Contains(Id) == false;

    /// <summary>Whether enough other acceptors have confirmed that it was not restored to an older state (rule K1).</summary>
    public bool IsConfirmed => rollback.IsDiskConfirmed;

    /// <summary>Why it may never vote again; empty when it may.</summary>
    public string QuarantineReason { get; private set; } = string.Empty;

    /// <summary>The sequence number of its journal's newest durable group commit, as far as this role knows.</summary>
    public ulong NewestGroup => rollback.NewestGroup;

    /// <summary>The journal positions of the other acceptors' disks.</summary>
    public IReadOnlyList<JournalPosition> KnownPositions => rollback.KnownPositions;

    /// <summary>Whether it promises and votes: it belongs to the cluster, is confirmed and not quarantined.</summary>
    public bool MayVote
    {
        get
        {
            return IsConfirmed && QuarantineReason.Length == 0;
        }
    }

    /// <summary>Why this blank disk, which has found no cluster and no data of one, founds none; null in any other case.</summary>
    public string? FoundingObstacle =>
        IsForeign && formation.ForeignConfiguration is null && StartWait is null && node.Options.FoundingObstacle is { } obstacle
            ? $"{node.Id.Name} finds no cluster to join, and founds none, because {obstacle.TrimEnd('.')}"
            : null;

    internal DiskId Id => formation.Disk;

    /// <summary>Why a blank store must not start; null if this acceptor knows no reason.</summary>
    public StartDecision? StartWait =>
        StartRule.Decide(new StartFacts(HasFormerLearner: FormerLearnersObstacle is not null)) is not StartDecision.Blank and var decision
            ? decision
            : null;

    internal string NotReadyReason
    {
        get
        {
            if (QuarantineReason.Length > 0)
            {
                return QuarantineReason;
            }

            if (IsRemoved)
            {
                return $"this disk was removed and is not a member of {node.Configuration}; it may be deleted when paxosctl acceptors "
                    + "says complete, and joins again only with an empty data folder";
            }

            if (IsJoining)
            {
                return $"is joining, and waits for the journal positions of {string.Join(", ", rollback.AwaitedConfirmations)}";
            }

            if (Identity?.State == DiskState.Blank && StartWait is not null)
            {
                return $"forms no cluster, because {formerLearners.Obstacle}";
            }

            if (IsForeign)
            {
                return AdmissionReason;
            }

            if (formation.Contradiction is { } contradiction)
            {
                return contradiction;
            }

            if (!formation.IsActive)
            {
                return $"waits for {(formation.WaitsFor is [_, ..] names ? string.Join(", ", names) : "a learner")}";
            }

            if (!IsConfirmed)
            {
                return $"waits for {string.Join(", ", rollback.AwaitedConfirmations)} to confirm that its disk is up to date";
            }

            return string.Empty;
        }
    }

    // The disk was admitted and the configurations are known in memory, but its stored state is still Blank.
    private bool IsJoining => node.Configuration is not null && !formation.IsActive;

    // A blank disk also hears the learners of a cluster that is intact, until another acceptor has told it of that cluster.
    private string? FormerLearnersObstacle => formerLearners.Obstacle is { } obstacle
        && (formation.IsActive || formation is { ForeignConfiguration: null, WaitsFor: [] }) ? obstacle : null;

    private string AdmissionReason => formation.ForeignConfiguration switch
    {
        null => "this disk is blank and may only join a formed cluster; none of the configured acceptors has reported one",
        var cluster => $"this disk is not a member of cluster {cluster.ClusterId:x16} and does not vote; {DescribeRemedy(cluster)}",
    };

    /// <summary>
    /// Whether it may vote in an epoch (version of the acceptor set): it knows that configuration (rule E6) and is confirmed in it, or in
    /// the previous one if it is a member only there (rule K1).
    /// </summary>
    internal bool MayVoteIn(uint epoch)
    {
        var known = node.Configurations!;
        return MayVote && known.Find(epoch) is { } own && rollback.IsConfirmedIn(own.Contains(Id) ? own : known.Previous);
    }

    /// <summary>Persists newly learned configurations, so that they are durable before any later promise (rule E6).</summary>
    internal void OnReconfigured()
    {
        if (QuarantineReason.Length > 0)
        {
            return;
        }

        if (formation.IsActive)
        {
            node.Persist(formation.Reconfigure(node.Configurations!));
        }

        rollback.OnReconfigured();
    }

    internal void Recover(DurableRecord record)
    {
        switch (record)
        {
            case IdentityRecord identity:
                formation.Restore(identity);
                node.Configurations = identity.FindConfigurations();
                break;
            case KnownPositionsRecord positions:
                rollback.Recover(positions);
                break;
            case NewestGroupRecord newestCommit:
                rollback.Recover(newestCommit);
                break;
            case QuarantineRecord quarantine:
                QuarantineReason = quarantine.Reason;
                node.Report(new Quarantined(quarantine.Reason));
                break;
            default:
                throw new UnreachableException($"An acceptor keeps no {record.GetType().Name}.");
        }
    }

    internal void Tick()
    {
        if (QuarantineReason.Length > 0)
        {
            return;
        }

        if (formation.Identity is null)
        {
            node.Persist(formation.Begin(node.Context.FreshDisk));
            node.Report(new DiskStateChanged(DiskState.Blank, node.Context.FreshDisk, null));
        }

        formerLearners.Tick();
        if (node.Configuration is null && node.Now.HasReached(nextIdentityRequest))
        {
            nextIdentityRequest = node.Now.Plus(node.Options.IdentityRequestMilliseconds);
            RequestIdentities();
            AdvanceFormation();
        }

        rollback.Tick();
    }

    internal void OnLearnerHeard(string name, ulong clusterId)
    {
        formerLearners.Add(name, clusterId);
        if (Identity?.State == DiskState.Blank && node.Configuration is null && QuarantineReason.Length == 0)
        {
            AdvanceFormation();
        }

        var obstacle = FormerLearnersObstacle;
        if (obstacle is not null && obstacle != reportedObstacle)
        {
            node.Report(new FormerLearnersHeard(obstacle));
        }

        reportedObstacle = obstacle;
    }

    /// <returns>Whether this class handled the message.</returns>
    internal bool OnMessage(NodeId from, Message message)
    {
        switch (message)
        {
            case IdentityRequest request when formation.Identity is not null:
                OnIdentityRequest(from, request);
                return true;
            case IdentityResponse response when response.Nonce == node.Context.IncarnationId:
                OnIdentityResponse(from, response);
                return true;
            case GroupsDurable durable:
                rollback.OnGroupsDurable(durable);
                return true;
            case JournalPositionReport report when QuarantineReason.Length == 0:
                rollback.OnReport(from, report);
                return true;
            case JournalPositionResponse response when QuarantineReason.Length == 0:
                OnJournalPositionResponse(from, response);
                return true;
            default:
                return false;
        }
    }

    private string DescribeRemedy(Configuration cluster)
    {
        if (Identity!.State != DiskState.Blank)
        {
            return "it has recorded another cluster, so move its data folder aside";
        }

        return cluster.Find(node.Id.Name) is null
            ? $"add it with paxosctl acceptors add {node.Id.Name}"
            : "paxosctl acceptors says when it replaces the former disk";
    }

    private void RequestIdentities()
    {
        foreach (var other in formation.Others)
        {
            node.RequestIdentity(new NodeId(other, Role.Acceptor), node.Context.IncarnationId);
        }

        var awaitedNames = string.Join(", ", formation.WaitsFor);
        if (awaitedNames != reportedAwaitedNames && awaitedNames.Length > 0 && !IsForeign)
        {
            reportedAwaitedNames = awaitedNames;
            node.Report(new FormingWaits(awaitedNames));
        }
    }

    private void OnIdentityRequest(NodeId from, IdentityRequest request)
    {
        if (request.Configurations is { } known)
        {
            JoinIfMember(known);
        }

        var (state, disk, newest, previous) = formation.Identity!;
        var mayVote = previous is not null && MayVoteIn(newest!.Epoch);
        node.Send(from, new IdentityResponse(request.Nonce, state, disk, newest, previous, mayVote));
    }

    private void JoinIfMember(Configurations known)
    {
        if (node.Configuration is not null || QuarantineReason.Length > 0 || !formation.BelongsTo(known))
        {
            return;
        }

        node.Configurations = known;
        if (Identity!.State == DiskState.Recorded)
        {
            Activate();
        }

        rollback.OnReconfigured();
    }

    private void Activate()
    {
        node.Persist(formation.Reconfigure(node.Configurations!));
        node.Report(new DiskStateChanged(DiskState.Active, Id, node.Configuration));
    }

    private void OnIdentityResponse(NodeId from, IdentityResponse response)
    {
        if (response is { Configuration: { } newest, Previous: { } previous })
        {
            JoinIfMember(new Configurations(newest, previous));
        }

        if (node.Configuration is not null)
        {
            return;
        }

        var wasContradicted = formation.Contradiction is not null;
        var wasForeign = formation.ForeignConfiguration is not null;
        formation.OnIdentityResponse(from.Name, response);
        if (!wasForeign && formation.ForeignConfiguration is { } foreign)
        {
            node.Report(new BlankInFormedCluster(Id, foreign));
        }

        AdvanceFormation();
        if (!wasContradicted && formation.Contradiction is { } contradiction)
        {
            node.Report(new FormingContradicted(contradiction));
        }
    }

    private void AdvanceFormation()
    {
        var mustWait = Identity?.State == DiskState.Blank && (!formerLearners.HasListened || StartWait is not null);
        while (!mustWait && formation.Advance() is { } identity)
        {
            node.Persist(identity);
            node.Report(new DiskStateChanged(identity.State, identity.Disk, identity.Configuration));
            node.Configurations = identity.FindConfigurations();
        }
    }

    private void OnJournalPositionResponse(NodeId from, JournalPositionResponse response)
    {
        if (rollback.OnResponse(from, response) is { } reason)
        {
            QuarantineReason = reason;
            node.Persist(new QuarantineRecord(reason));
            node.Report(new Quarantined(reason));
        }
        else if (IsJoining && rollback.HasHeardMajority)
        {
            // K3: without the others' journal positions, this disk could confirm one that was rolled back.
            rollback.SavePositions();
            Activate();
        }
    }
}
