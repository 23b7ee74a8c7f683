using Paxos.Consensus.Gossip;
using Paxos.Consensus.Gossip.Swim;
using Paxos.Primitives.Modes;
using Paxos.Replication;
using Paxos.Serving.Roles;
using Paxos.Store;

namespace Paxos.Serving.Health;

/// <summary>What a client node knows of its cluster's mode.</summary>
/// <param name="Stored">The mode in the store; null until this node has read it.</param>
/// <param name="ReplicaClosure">Why the rights at a replica are unknown; null if they are known.</param>
/// <param name="Restore">The mode and the reason of a learner that restores, unless the store is known to have data.</param>
/// <param name="ExpectsUsers">Whether root is still to be created, or a learner that this node cannot ask has users.</param>
/// <param name="HasSourceLogin">Whether the node has a password for its source, which suggests that the cluster has users.</param>
/// <param name="IsOpen">Whether a learner serves this node, so that it is about to read the store.</param>
public sealed record NodeMode(
    ClusterMode? Stored,
    string? ReplicaClosure,
    (ClusterMode Mode, string Reason)? Restore,
    bool ExpectsUsers,
    bool HasSourceLogin,
    bool IsOpen)
{
    /// <inheritdoc cref="Feeder.IsAskingPartner"/>
    public bool IsAskingPartner { get; init; }

    /// <summary>Null if it is not known.</summary>
    public ClusterMode? Mode => Restore?.Mode ?? Stored;

    /// <summary>Null if callers are admitted as the store's users allow (rule U4 in protocol.md).</summary>
    public Closure? Closure => this switch
    {
        { Restore: var (mode, reason) } when ModeRules.Of(mode).Users == UserOwner.Nobody =>
            new($"{PassingRefusals.NotRestored}: {reason}", IsPending: IsOpen && Stored is null),
        { ExpectsUsers: true } => new("this node cannot check users yet", IsPending: true),
        { ReplicaClosure: null } => null,
        { Stored: null } => new("this node does not know yet whether its cluster is a replica", IsPending: true, !HasSourceLogin),
        _ => new(ReplicaClosure),
    };

    /// <summary>Whether the cluster waits or restores, so that it is not known yet whose users it will have.</summary>
    public bool AwaitsData => Stored == ClusterMode.Waiting || Restore is not null;

    /// <summary>Gives the feeder what gossip says, and collects the mode.</summary>
    /// <param name="own">The learner of the same process, if it has one.</param>
    /// <param name="isRootPending">Whether the node has a first password for root, and has not created that user yet.</param>
    public static NodeMode Of(Feeder feeder, Learner? own, Membership membership, bool isOpen, bool isRootPending, bool hasSourceLogin)
    {
        feeder.Members = membership.Members;

        // A learner without the restore's settings serves a blank store, in which one write would prevent the restore. Once the store has
        // data, a restoring learner is only behind.
        ClusterMode? stored = feeder.Known is null ? null : feeder.Mode;
        return new(
            stored,
            feeder.Closure,
            feeder.Known is { IsBlank: false } ? null : FindRestore(own, membership, isKnownBlank: feeder.Known is not null),
            ExpectsUsers: (isRootPending && stored != ClusterMode.Waiting) || (!isOpen && Member.MayHaveUsers(membership.Members)),
            hasSourceLogin,
            isOpen)
        {
            IsAskingPartner = feeder.IsAskingPartner,
        };
    }

    private static (ClusterMode, string)? FindRestore(Learner? own, Membership membership, bool isKnownBlank)
    {
        if (own?.RestoreMode is { } mode)
        {
            return (mode, $"{own.Id.Name} {own.NotReadyReason}");
        }

        // Until this node has read the store, a former learner may as well be calling a cluster that has data.
        var reporters = membership.Members.Where(member => isKnownBlank || member.Health.RestoreMode is not null);
        if (Member.DescribeStartWait(reporters) is { } reason)
        {
            return (ClusterMode.Waiting, reason);
        }

        return membership.Members.FirstOrDefault(member => member is { IsRunning: true, Health.RestoreMode: not null }) is { } other
            ? (other.Health.RestoreMode!.Value, $"see the log or the web port of {other.Name}")
            : null;
    }
}

/// <summary>Why a client node serves nobody unless the store has authentication enabled.</summary>
/// <param name="Reason">Anybody may read it.</param>
/// <param name="IsPending">Whether the node only has to reach its store, so that requests wait.</param>
/// <param name="AllowsDiagnosis">Whether status and log stay readable, because nothing suggests that the cluster has users.</param>
public sealed record Closure(string Reason, bool IsPending = false, bool AllowsDiagnosis = false)
{
    // Another client node may have seen the end of the closure a moment earlier.
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(1);

    public bool Admits(bool knowsUsers, bool isAccessCheck) => knowsUsers || (isAccessCheck && AllowsDiagnosis);

    /// <summary>How long a request with this timeout waits for the closure to end.</summary>
    public TimeSpan LimitWait(TimeSpan timeout) => IsPending || timeout < Grace ? timeout : Grace;
}
