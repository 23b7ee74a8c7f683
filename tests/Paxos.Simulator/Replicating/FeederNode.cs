using Paxos.Protocol;
using Paxos.Protocol.Replicating;
using Paxos.Protocol.Store;

namespace Paxos.Simulator.Replicating;

/// <summary>A client node: hosts a real <see cref="Feeder"/>, and can crash, freeze or lose its way to the source.</summary>
internal sealed class FeederNode(ReplicaWorld world, StoreCluster cluster, FeederOptions options)
{
    private const long WatchPollMilliseconds = 100;

    private readonly long clockOffset = 1_800_000_000_000 + world.Random.Next(-2_000, 2_000);
    private readonly List<(Pause Pause, Action Resume)> pauses = [];
    private Feeder feeder = new(options);
    private ModelSource source = new(world);
    private long frozenUntil;

    public string Name => options.Name;

    public bool IsCutOff { get; set; }

    public ReplicaHealth Health => Update().Health;

    /// <summary>Starts anew, with the loss of all that it knew.</summary>
    public void Restart(long afterMilliseconds, int? entryBytesMax = null)
    {
        options = options with { EntryBytesMax = entryBytesMax ?? options.EntryBytesMax };
        var started = feeder = new Feeder(options);
        source = new ModelSource(world);
        pauses.Clear();
        foreach (var routine in started.Routines)
        {
            world.Agenda.After(afterMilliseconds, () => Step(started, routine));
        }
    }

    public void Freeze(long milliseconds) => frozenUntil = world.Agenda.Now + milliseconds;

    public void Refresh()
    {
        Update().Refresh();
        EndPauses();
    }

    /// <summary>Reads the state, as a call of paxosctl does.</summary>
    public ReplicaResult ReadState()
    {
        var known = (ReplicaResult)cluster.Run(new ReadReplicaState(), asNode: true);
        Update().Observe(known);
        EndPauses();
        return known;
    }

    public ProbeSource Probe(ulong clusterId)
    {
        var probe = new ProbeSource { Target = new(cluster.State.Source, clusterId, cluster.Id) };
        probe.Failure = source.Serve(probe);
        return probe;
    }

    private Feeder Update()
    {
        feeder.Update(new Instant(world.Agenda.Now), world.Agenda.Now + clockOffset, cluster.Id);
        return feeder;
    }

    private void Step(Feeder owner, FeederRoutine routine)
    {
        if (owner != Update())
        {
            return;
        }

        if (frozenUntil > world.Agenda.Now)
        {
            world.Agenda.After(frozenUntil - world.Agenda.Now, () => Step(owner, routine));
            return;
        }

        Run(routine.Next(), () => Step(owner, routine));
        EndPauses();
    }

    private void Run(FeederCall call, Action resume)
    {
        switch (call)
        {
            case Pause pause:
                pauses.Add((pause, resume));
                world.Agenda.After(pause.Milliseconds, () => End(pause));
                break;
            case StoreCall own:
                world.Call(own.Operation is not ReplicaQuery, () => Apply(own), Respond, () => cluster.Run(own.Operation, asNode: true));
                break;
            default:
                Send(source, (SourceCall)call, Respond, waited: 0);
                break;
        }

        void Respond(ReplicaProblem? problem)
        {
            call.Failure ??= problem;
            resume();
        }
    }

    private ReplicaProblem? Apply(StoreCall call)
    {
        call.Outcome = cluster.Run(call.Operation, asNode: true);
        return null;
    }

    private void Send(ModelSource link, SourceCall call, Action<ReplicaProblem?> respond, long waited)
    {
        if (call is ReadSourceChanges && waited < 1_000 && !link.HasChanges(call))
        {
            world.Agenda.After(WatchPollMilliseconds, () => Send(link, call, respond, waited + WatchPollMilliseconds));
            return;
        }

        var cut = IsCutOff ? new ReplicaProblem(ReplicaCondition.SourceUnreachable, "no route") : null;
        var isWrite = call is SetSourceAlarm or CommandSource;
        world.Call(isWrite, () => cut ?? link.Serve(call), respond);

        // The same request of a feeder that was frozen may arrive much later.
        if (isWrite && world.LossRate > 0 && world.Random.Chance(0.3))
        {
            world.Agenda.After(world.Random.Next(0, 20_000), () => link.Serve(call));
        }
    }

    private void EndPauses() => pauses.FindAll(it => it.Pause.Until()).ForEach(it => End(it.Pause));

    // Time passes, so that a routine that spins fails a test of liveness and does not hang the run.
    private void End(Pause pause)
    {
        if (pauses.FindIndex(it => ReferenceEquals(it.Pause, pause)) is >= 0 and var index)
        {
            world.Agenda.After(1, pauses[index].Resume);
            pauses.RemoveAt(index);
        }
    }
}
