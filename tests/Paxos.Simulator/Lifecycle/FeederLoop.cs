using Paxos.Primitives;
using Paxos.Replication;
using Paxos.Store;

namespace Paxos.Simulator.Lifecycle;

/// <summary>Runs the routines of a real feeder on an agenda, for one incarnation of a client node.</summary>
/// <param name="dateOffset">The node's Unix time at the agenda's start, in milliseconds.</param>
/// <param name="send">Makes a call to the own store or to the source, and reports its end.</param>
internal sealed class FeederLoop(
    Agenda agenda, FeederOptions options, long dateOffset, Func<ulong> clusterId, Action<FeederCall, Action<ReplicaProblem?>> send)
{
    private readonly Feeder feeder = new(options);
    private readonly List<(Pause Pause, Action Resume)> pauses = [];
    private bool isStopped;

    public long FrozenUntil { get; set; }

    /// <summary>The feeder, with its clock set.</summary>
    public Feeder Feeder
    {
        get
        {
            feeder.Update(new Instant(agenda.Now), agenda.Now + dateOffset, clusterId());
            return feeder;
        }
    }

    public void Start(long afterMilliseconds)
    {
        for (var index = 0; index < feeder.Routines.Count; index++)
        {
            var routine = index;
            agenda.After(afterMilliseconds, () => Step(routine));
        }
    }

    public void Stop() => isStopped = true;

    public void Refresh()
    {
        Feeder.Refresh();
        EndPauses();
    }

    public void Observe(ReplicaResult known)
    {
        Feeder.Observe(known);
        EndPauses();
    }

    private void Step(int routine)
    {
        if (isStopped)
        {
            return;
        }

        if (FrozenUntil > agenda.Now)
        {
            agenda.After(FrozenUntil - agenda.Now, () => Step(routine));
            return;
        }

        var call = Feeder.Routines[routine].Next();
        if (call is Pause pause)
        {
            pauses.Add((pause, () => Step(routine)));
            agenda.After(pause.Milliseconds, () => End(pause));
        }
        else
        {
            send(call, problem =>
            {
                call.Failure ??= problem;
                Step(routine);
            });
        }

        EndPauses();
    }

    private void EndPauses() => pauses.FindAll(it => it.Pause.Until()).ForEach(it => End(it.Pause));

    // Time passes, so that a routine that spins fails a test of liveness and does not hang the run.
    private void End(Pause pause)
    {
        if (pauses.FindIndex(it => ReferenceEquals(it.Pause, pause)) is >= 0 and var index)
        {
            agenda.After(1, pauses[index].Resume);
            pauses.RemoveAt(index);
        }
    }
}
