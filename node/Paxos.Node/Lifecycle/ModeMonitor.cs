using Paxos.Node.ClientApi.Requests;
using Paxos.Node.EventLoop;
using Paxos.Node.Network.Peers;
using Paxos.Node.Replication;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry;
using Paxos.Primitives;
using Paxos.Primitives.Modes;
using Paxos.Serving.Health;
using Paxos.Serving.Roles;

namespace Paxos.Node.Lifecycle;

/// <summary>Collects a client node's <see cref="NodeMode"/> after each tick, and sets the gate and the status by it.</summary>
internal sealed class ModeMonitor : ITickObserver, IStatusContributor
{
    private readonly SharedFeeder feeder;
    private readonly NodeGate node;
    private readonly ModeGate gate;
    private readonly CallerStage callers;

    // Null if the client ports keep strangers out by themselves.
    private readonly ClosedMark? mark;
    private readonly bool isEtcd;
    private readonly bool hasSourceLogin;
    private volatile bool isRootPending;
    private volatile bool awaitsData;
    private ClusterMode? mode;

    public ModeMonitor(
        SharedFeeder feeder, NodeGate node, ModeGate gate, CallerStage callers, ClosedMark mark, HostedRoles roles, NodeOptions options)
    {
        this.mark = Exposure.Of(options).ClientPortIsOpen ? mark : null;
        isEtcd = options.IsEtcd;
        this.feeder = feeder;
        this.node = node;
        this.gate = gate;
        this.callers = callers;
        hasSourceLogin = options.Replica.PasswordFile is not null;
        isRootPending = options.HasInitialRootPassword;

        // The ports open before the first tick.
        AfterTick(roles, now: default);
    }

    /// <inheritdoc cref="NodeMode.AwaitsData"/>
    public bool AwaitsData => awaitsData;

    public void OnRootSettled() => isRootPending = false;

    public void AfterTick(HostedRoles roles, Instant now)
    {
        var own = roles.Find<Learner>();
        if (own is not null)
        {
            callers.Observe(own.Store, node.IsOpen);
        }

        var known = feeder.Use(it => NodeMode.Of(it, own, roles.Membership, node.IsOpen, isRootPending, hasSourceLogin));
        mode = known.Mode;
        awaitsData = known.AwaitsData;
        gate.Closure = known.Closure;
        gate.Strangers = mark switch
        {
            { IsSet: true } => StrangerRule.Refused,
            { IsUnknown: true } when !isEtcd && !node.IsOpen => StrangerRule.Unknown,
            _ => StrangerRule.Admitted,
        };
        gate.IsAskingPartner = known.IsAskingPartner;
    }

    public NodeStatus AddTo(NodeStatus status) => status with { KnownMode = mode };
}
