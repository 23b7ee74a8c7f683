using Paxos.Primitives;
using Paxos.Primitives.Modes;
using Paxos.Replication;
using Paxos.Serving.Health;
using Paxos.Serving.Messages;
using Paxos.Serving.Roles;
using Paxos.Simulator.Lifecycle.Owning;
using Paxos.Store;
using Paxos.Store.Engine;

namespace Paxos.Simulator.Lifecycle;

/// <summary>What a node has around its client role, for one incarnation: the feeder, the gateway, and the replica's commands.</summary>
internal sealed class ClientNode
{
    private const long StartPollMilliseconds = 100;
    private const long RefreshMilliseconds = 2_000;
    private const long DeadlineMilliseconds = 3_000;
    private const long WatchMilliseconds = 1_000;

    // The owner waits for each call, so long waits at a closed gate would hide what happens elsewhere meanwhile.
    private const long GateMilliseconds = 100;

    private readonly Region region;
    private readonly ClusterSite site;
    private readonly SimulatedProcess process;
    private readonly int incarnation;
    private readonly long dateOffset;
    private FeederOptions options;
    private SourceLink link;
    private FeederLoop loop;
    private bool hasOpened;

    public ClientNode(Region region, ClusterSite site, SimulatedProcess process)
    {
        this.region = region;
        this.site = site;
        this.process = process;
        incarnation = process.Incarnation;
        dateOffset = Region.StartDate + site.ClockOffset + region.Random.Next(-region.SkewMax, region.SkewMax);
        options = region.Feeders with { Name = process.Name, ClusterName = site.Name, TokenKey = region.DrawTokenKey() };
        (link, loop) = CreateFeeder();
        region.Agenda.After(0, Poll);
    }

    public bool IsOpen => hasOpened && process.Incarnation == incarnation;

    public Feeder Feeder => loop.Feeder;

    public SimulatedProcess Process => process;

    /// <summary>Whether it reaches no other site.</summary>
    public bool IsCutOff { get; set; }

    public NodeMode Mode => NodeMode.Of(
        Feeder, process.NodeOf(Role.Learner) as Learner, process.Membership!, IsOpen, isRootPending: false, site.Manifest.HasSourceLogin);

    /// <summary>The feeder starts anew after a while, with the loss of all that it knew. The roles of its process run on.</summary>
    public void Restart(long afterMilliseconds, Func<FeederOptions, FeederOptions>? reconfigure = null)
    {
        var old = loop;
        old.Stop();
        options = reconfigure?.Invoke(options) ?? options;
        (link, loop) = CreateFeeder();
        loop.FrozenUntil = old.FrozenUntil;
        Feeder.Members = process.Membership!.Members;
        loop.Start(afterMilliseconds);
    }

    public void Freeze(long milliseconds) => loop.FrozenUntil = region.Agenda.Now + milliseconds;

    /// <summary>A call at the client port, which passes the gate of modes.</summary>
    public void Serve(Caller? caller, Operation operation, RequestKind kind, Action<OperationResult?> respond)
    {
        var start = region.Agenda.Now;
        Admit();

        void Admit()
        {
            if (Mode.IsAskingPartner && ReplicaRules.NeedsPrimary(operation, kind == RequestKind.LinearizableRead))
            {
                var mayWait = IsOpen && region.Agenda.Now - start < GateMilliseconds;
                region.Agenda.After(StartPollMilliseconds, mayWait ? Admit : () => respond(null));
            }
            else if (Mode.Closure is null)
            {
                Send(caller, operation, kind, respond);
            }
            else
            {
                Send(Caller.Node, new SecretsOperation(""), RequestKind.SerializableRead, Decide);
            }
        }

        void Decide(OperationResult? secrets)
        {
            var waited = TimeSpan.FromMilliseconds(region.Agenda.Now - start);
            if (Mode.Closure is not { } closure || closure.Admits(secrets is AccessResult { State.IsEnabled: true }, isAccessCheck: false))
            {
                Send(caller, operation, kind, respond);
            }
            else if (IsOpen && waited < closure.LimitWait(TimeSpan.FromMilliseconds(GateMilliseconds)))
            {
                region.Agenda.After(StartPollMilliseconds, Admit);
            }
            else
            {
                respond(closure.IsPending ? null : new FailedResult(StoreError.ReplicaUnavailable, closure.Reason));
            }
        }
    }

    /// <summary>Reads the state, as <c>paxosctl replica status</c> does.</summary>
    public ReplicaResult? ReadState() => region.Await<OperationResult?>(
        done => Send(Caller.Node, new ReadReplicaState(), RequestKind.LinearizableRead, done)) as ReplicaResult;

    /// <summary>Runs a command of <c>paxosctl replica</c>.</summary>
    public Outcome Run(OwnerCommand command)
    {
        var isOpenToAnybody = command == OwnerCommand.Reinitialize && Feeder is { Closure: not null, Known.State.Fault: not null };
        var read = Call(new ReadReplicaState(), RequestKind.LinearizableRead);
        if (read is not ReplicaResult known)
        {
            region.Note($"{site.Name} says: {read}");
            return read is null ? Outcome.Unknown : Outcome.Refused;
        }

        var plan = Plan(command, known);
        if (plan.IsRefused)
        {
            region.Note($"{site.Name} says: {plan.Blocker}");
            return Outcome.Refused;
        }

        var isDone = plan.Command is null || Call(plan.Command, RequestKind.Write) is ReplicaResult { IsAccepted: true };
        return isDone ? Outcome.Done : Outcome.Unknown;

        OperationResult? Call(Operation operation, RequestKind kind) => isOpenToAnybody
            ? region.Await<OperationResult?>(done => Send(Region.Root, operation, kind, done))
            : region.Await<OperationResult?>(done => Serve(Region.Root, operation, kind, done));
    }

    /// <summary>Asks the source, as a command of <c>paxosctl replica</c> does. Time passes.</summary>
    public ProbeSource Probe(ReplicaResult known, ulong clusterId)
    {
        var probe = new ProbeSource { Target = new(known.State.Source, clusterId, site.Id) };
        probe.Failure = region.Await<ReplicaProblem?>(done => link.Send(probe, done));
        return probe;
    }

    /// <summary>A request that passes no gate. The feeder sees a state that it returns.</summary>
    public void Send(Caller? caller, Operation operation, RequestKind kind, Action<OperationResult?> respond) =>
        Submit(caller, operation, kind, result =>
        {
            if (result is ReplicaResult known)
            {
                loop.Observe(known);
            }

            respond(result);
        });

    private void Submit(Caller? caller, Operation operation, RequestKind kind, Action<OperationResult?> respond)
    {
        if (!IsOpen)
        {
            respond(null);
            return;
        }

        var deadline = kind == RequestKind.Watch ? WatchMilliseconds : DeadlineMilliseconds;
        site.Book.Send(process, caller, operation, kind, deadline, entry => respond(entry.Result));
    }

    private (SourceLink Link, FeederLoop Loop) CreateFeeder()
    {
        var own = new SourceLink(region, site, this);
        var settings = options with { Source = site.Manifest.Source ?? "" };
        return (own, new FeederLoop(region.Agenda, settings, dateOffset, () => site.Id, (call, respond) => Run(own, call, respond)));
    }

    private ReplicaPlan Plan(OwnerCommand command, ReplicaResult known)
    {
        var sourceId = known.State.IsReplica ? known.State.SourceId : 0;
        return command switch
        {
            OwnerCommand.Fence or OwnerCommand.Switchover => ReplicaPlans.Fence(
                known,
                Feeder.Health,
                Probe(known, sourceId),
                new RequestFence(site.Name) { Options = new() { Promotes = command == OwnerCommand.Switchover } }),
            OwnerCommand.UndoFence => ReplicaPlans.Unfence(known.State),
            OwnerCommand.Reinitialize => Feeder.PlanNewCopy(known, Probe(known, clusterId: 0)),
            OwnerCommand.Forget => PromotionPlans.Forget(known, partnerId: 0, Ask()),
            _ => PromotionPlans.Promote(known, new(IsForced: command == OwnerCommand.FailOver), Ask()),
        };

        SourceEvidence Ask()
        {
            var probe = Probe(known, sourceId);
            string[] running = ReplicaPlans.NeedsStoppedSource(known.State) && probe.Failure is null ? [Sites.Etcd] : [];
            return Feeder.ToEvidence(probe, running);
        }
    }

    private void Run(SourceLink source, FeederCall call, Action<ReplicaProblem?> respond)
    {
        if (!IsOpen)
        {
            loop.Stop();
        }
        else if (call is StoreCall own)
        {
            CallStore(own, respond);
        }
        else if (call is CallPartners partners)
        {
            source.Send(partners, () => respond(null));
        }
        else
        {
            source.Send((SourceCall)call, respond);
        }
    }

    private void CallStore(StoreCall call, Action<ReplicaProblem?> respond)
    {
        var isWrite = call.Operation is not ReplicaQuery;
        OperationResult? outcome = null;
        site.LoggedEntries += (call.Operation as ApplyChanges)?.Changes.Count ?? (call.Operation as CopyKeys)?.Keys.Count ?? 0;
        region.Call(region.StoreLatencyMax, isWrite, Apply, problem =>
        {
            call.Outcome = problem is null ? outcome : null;
            respond(problem is null ? null : new(ReplicaCondition.NoFeeder, "the store does not respond"));
        });

        void Apply(Action<ReplicaProblem?> done) =>
            Submit(Caller.Node, call.Operation, isWrite ? RequestKind.Write : RequestKind.LinearizableRead, result =>
            {
                outcome = result;
                done(result is null ? Region.NoResponse : null);
            });
    }

    private void Poll()
    {
        if (process.Incarnation != incarnation)
        {
            return;
        }

        if (hasOpened)
        {
            loop.Refresh();
        }
        else if (process.NodeOf(Role.Client)!.NotReadyReason.Length == 0)
        {
            hasOpened = true;
            loop.Start(afterMilliseconds: 0);
        }

        region.Agenda.After(hasOpened ? RefreshMilliseconds : StartPollMilliseconds, Poll);
    }
}
