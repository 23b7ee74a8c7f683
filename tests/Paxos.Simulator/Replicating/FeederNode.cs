using Paxos.Protocol;
using Paxos.Protocol.FlowControl;
using Paxos.Protocol.Replicating;
using Paxos.Protocol.Store;

namespace Paxos.Simulator.Replicating;

/// <summary>A client node: hosts a real <see cref="Feeder"/>, and can crash, freeze or lose its way to the source.</summary>
internal sealed class FeederNode(ReplicaWorld world, StoreCluster cluster, FeederOptions options)
{
    private const long WatchPollMilliseconds = 100;

    // A cluster's nodes restart one at a time here.
    private static readonly Protocol.Gossip.Member RunningPeer = new(
        "peer", new(RoleSet.None, "", "", "", "", 0), IncarnationNumber: 0, Protocol.Gossip.MemberState.Alive, 0, 0, 0,
        Protocol.Gossip.MemberHints.None with { Health = new() { HasAskedPartner = true } });

    private readonly long clockOffset = 1_800_000_000_000 + world.Random.Next(-2_000, 2_000);
    private FeederLoop? loop;
    private ModelSource source = new(world);

    public string Name => options.Name;

    public bool IsCutOff { get; set; }

    public ReplicaHealth Health => loop!.Feeder.Health;

    private ReplicaProblem? Cut => IsCutOff ? new(ReplicaCondition.SourceUnreachable, "no route") : null;

    /// <summary>Starts anew, with the loss of all that it knew.</summary>
    public void Restart(long afterMilliseconds, int? entryBytesMax = null)
    {
        options = options with { EntryBytesMax = entryBytesMax ?? options.EntryBytesMax };
        loop?.Stop();
        loop = new FeederLoop(world.Agenda, options, clockOffset, () => cluster.Id, Run) { FrozenUntil = loop?.FrozenUntil ?? 0 };
        source = new ModelSource(world);
        loop.Feeder.Members = [RunningPeer];
        loop.Feeder.MayRaiseVersion = cluster.IsUpgraded && world.Clusters.TrueForAll(it => it.IsUpgraded);
        loop.Start(afterMilliseconds);
    }

    public void Reconfigure(Func<FeederOptions, FeederOptions> change)
    {
        options = change(options);
        Restart(0);
    }

    public void Freeze(long milliseconds) => loop!.FrozenUntil = world.Agenda.Now + milliseconds;

    public void Refresh() => loop!.Refresh();

    public void SetCapacity(StoreCapacity capacity) => loop!.Feeder.Capacity = capacity;

    public SourceEvidence ToEvidence(ProbeSource probe, string[] runningMembers) => loop!.Feeder.ToEvidence(probe, runningMembers);

    public ReplicaPlan PlanResync() => loop!.Feeder.PlanResync(Probe(ReadState().State.SourceId));

    /// <summary>Reads the state, as a call of paxosctl does.</summary>
    public ReplicaResult ReadState()
    {
        var known = (ReplicaResult)cluster.Run(new ReadReplicaState(), asNode: true);
        loop!.Observe(known);
        return known;
    }

    public ProbeSource Probe(ulong clusterId)
    {
        var probe = new ProbeSource { Target = new(cluster.State.Source, clusterId, cluster.Id) };
        probe.Failure = Cut ?? source.Serve(probe);
        return probe;
    }

    private void Run(FeederCall call, Action<ReplicaProblem?> respond)
    {
        if (call is StoreCall own)
        {
            world.Call(own.Operation is not ReplicaQuery, () => Apply(own), respond, () => cluster.Run(own.Operation, asNode: true));
        }
        else if (call is CallPartners partners)
        {
            world.Agenda.After(world.Random.Next(1, world.LatencyMax), () =>
            {
                partners.Calls.ToList().ForEach(it => it.Failure = Cut ?? source.Serve(it));
                respond(null);
            });
        }
        else
        {
            Send(source, (SourceCall)call, respond, waited: 0);
        }
    }

    private ReplicaProblem? Apply(StoreCall call)
    {
        call.Outcome = cluster.Run(call.Operation, asNode: true);
        return null;
    }

    private void Send(ModelSource link, SourceCall call, Action<ReplicaProblem?> respond, long waited)
    {
        call.Target = call.Target.Urls.Length > 0 ? call.Target : call.Target with { Urls = options.Source };
        var awaitsChanges = call is ReadSourceChanges && waited < 1_000 && !link.HasChanges(call);
        if (awaitsChanges || (call is ReadSourceKeys && waited < world.At(call.Target.Urls).KeyReadMilliseconds))
        {
            world.Agenda.After(WatchPollMilliseconds, () => Send(link, call, respond, waited + WatchPollMilliseconds));
            return;
        }

        if (call is CheckMembers check && IsCutOff)
        {
            check.Result = [.. check.Urls.Select(url => new MemberFinding(url, MemberState.Silent))];
            world.Agenda.After(2_500, () => respond(null));
            return;
        }

        var cut = Cut;
        var isWrite = call is SetSourceAlarm or CommandSource;
        world.Call(isWrite, () => cut ?? link.Serve(call), respond);

        // The same request of a feeder that was frozen may arrive much later.
        if (isWrite && world.LossRate > 0 && world.Random.Chance(0.3))
        {
            world.Agenda.After(world.Random.Next(0, 20_000), () => link.Serve(call));
        }
    }
}
