using Paxos.Consensus.Messages;
using Paxos.Consensus.Nodes;
using Paxos.Primitives;
using Paxos.Serving.Roles;
using Paxos.Simulator.Checkers;

namespace Paxos.Simulator;

/// <summary>
/// The host of one role in one incarnation of its process: drains its inbox into it, takes its effects, and does them in their order.
/// It is what the node's shell is in production.
/// </summary>
internal sealed class SimulatedRole(World world, BaseNode node, SimulatedDisk? disk)
{
    private readonly Queue<Envelope> inbox = new();

    // The upkeep of value files has bounds of its own, which are above the simulator's budgets.
    private readonly WorkChecker? work =
        node is Learner own && !world.HasValueFiles ? new(own, world.Options.StepVisitsMax) : null;

    private readonly PauseChecker? pauses = node is Learner paused ? new(paused) : null;
    private bool wasPaused;

    /// <summary>The role's address.</summary>
    public NodeId Id => node.Id;

    /// <summary>The role itself.</summary>
    public BaseNode Node => node;

    /// <summary>Whether it needs another step even if no message arrives.</summary>
    public bool HasPendingWork => node is Learner { HasPendingWork: true };

    /// <summary>Puts a message into the inbox; it is taken at the process's next step.</summary>
    public void Enqueue(Envelope envelope) => inbox.Enqueue(envelope);

    /// <summary>Takes everything that waits, then does what it asks for.</summary>
    public void Drain(Instant now)
    {
        work?.Begin();
        while (inbox.TryDequeue(out var envelope))
        {
            world.Note(TraceKind.Receive, Id, envelope.From, [], envelope.Message);
            world.Checkers.Received(Id, envelope);
            node.Receive(envelope);
        }

        node.AdvanceClock(now);
        Flush();
    }

    /// <summary>Moves the role's clock.</summary>
    public void Tick(Instant now)
    {
        work?.Begin();
        node.Tick(now);
        Flush();
    }

    private void Flush()
    {
        var effects = node.TakeEffects();
        work?.End();
        pauses?.Check();
        var mayHaveApplied = wasPaused || effects.Records.Count > 0;
        wasPaused = HasPendingWork;
        if (effects.IsEmpty && !mayHaveApplied)
        {
            return;
        }

        foreach (var fact in effects.Events)
        {
            world.Note(TraceKind.Event, Id, default, [], fact);
            world.Checkers.Reported(Id, fact);
            if (fact is VotesDamaged)
            {
                disk!.RequireDamage($"{fact}");
            }
        }

        foreach (var envelope in effects.AtOnce)
        {
            world.Route(envelope);
        }

        foreach (var record in effects.Records)
        {
            world.Checkers.RecordAsked(Id, record);
            world.Find(Id.Name)!.Values.Follow(Id, record);
        }

        if (node is Learner { HasPausedBatch: true, AppliedTo: var applied })
        {
            world.Checkers.PausedIn(applied.Next);
        }

        if (mayHaveApplied && node is Learner learner)
        {
            world.Applies(learner);
        }

        if (disk is not null)
        {
            disk.Append(effects.Records, effects.AfterDurable);
            return;
        }

        Invariant.Check(effects.Records.Count == 0, $"S1: {Id} has no disk and asked for records");
        foreach (var envelope in effects.AfterDurable)
        {
            world.Route(envelope);
        }
    }
}
