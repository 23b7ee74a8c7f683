using Paxos.Node.ClientApi.Requests;
using Paxos.Node.EventLoop;
using Paxos.Node.Replication;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry;
using Paxos.Protocol;
using Paxos.Protocol.Gossip;
using Paxos.Protocol.Health;
using Paxos.Protocol.Roles;
using Paxos.Protocol.Store;

namespace Paxos.Node.Lifecycle;

/// <summary>Collects a client node's <see cref="NodeMode"/> after each tick, and sets the gate and the status by it.</summary>
internal sealed class ModeMonitor : ITickObserver, IStatusContributor
{
    private readonly SharedFeeder feeder;
    private readonly NodeGate node;
    private readonly ModeGate gate;
    private readonly CallerStage callers;
    private readonly bool hasSourceLogin;
    private volatile bool isRootPending;
    private volatile bool awaitsData;
    private ClusterMode? mode;

    public ModeMonitor(SharedFeeder feeder, NodeGate node, ModeGate gate, CallerStage callers, HostedRoles roles, NodeOptions options)
    {
        this.feeder = feeder;
        this.node = node;
        this.gate = gate;
        this.callers = callers;
        hasSourceLogin = options.Replica.PasswordFile is not null;
        isRootPending = options.HasInitialRootPassword;

        // The ports open before the first tick.
        AfterTick(roles, now: default);
    }

    /// <summary>Whether the cluster waits or restores, so that it is not known yet whose users it will have.</summary>
    public bool AwaitsData => awaitsData;

    public void OnRootSettled() => isRootPending = false;

    public void AfterTick(HostedRoles roles, Instant now)
    {
        if (roles.Find<Learner>() is { } own)
        {
            callers.Observe(own.Store, node.IsOpen);
        }

        // A learner without the restore's settings serves a blank store, in which one write would prevent the restore. Once the store has
        // data, a restoring learner is only behind.
        var (store, stored, closure) = feeder.Use(it => (it.Known, it.Mode, it.Closure));
        var isWaiting = store is not null && stored == ClusterMode.Waiting;
        var known = new NodeMode(
            store is null ? null : stored,
            closure,
            store is { IsBlank: false } ? null : FindRestore(roles),
            ExpectsUsers: (isRootPending && !isWaiting) || (!node.IsOpen && roles.Membership.Members.Any(ReportsUsers)),
            hasSourceLogin,
            node.IsOpen);
        mode = known.Mode;
        awaitsData = isWaiting || known.Restore is not null;
        gate.Closure = known.Closure;
    }

    public NodeStatus AddTo(NodeStatus status) => status with { Mode = mode?.ToString() };

    private static (ClusterMode, string)? FindRestore(HostedRoles roles)
    {
        if (roles.Find<Learner>() is { } own && ReportedCondition.OfRestore(own) is not null)
        {
            return (own.Mode, $"{own.Id.Name} {own.NotReadyReason}");
        }

        foreach (var member in roles.Membership.Members.Where(ClusterFacts.IsRunning))
        {
            var text = ReportedCondition.Find(member, ReportedCondition.Mode);
            if (Enum.TryParse<ClusterMode>(text, out var reported) && Enum.IsDefined(reported))
            {
                return (reported, $"see the log or the web port of {member.Name}");
            }
        }

        return null;
    }

    private static bool ReportsUsers(Member member) =>
        ClusterFacts.IsRunning(member) && ReportedCondition.Find(member, ReportedCondition.Users) is not null;
}
