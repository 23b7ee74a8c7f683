using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;
using Paxos.Serving;
using Paxos.Serving.Roles;
using Paxos.Store;
using Paxos.Testing.Roles;
using static Paxos.Testing.Roles.RoleFixture;

namespace Paxos.Protocol.Tests.Roles;

/// <summary>A learner, its clock, and a leader that has one batch after the other chosen.</summary>
internal sealed class LearnerHarness
{
    private ChainHash hash = ChainHash.Empty;
    private ulong sequence;
    private long now = 1;

    public LearnerHarness(params NodeId[] others)
        : this(Context("learner1", Role.Learner, 1, others))
    {
    }

    /// <param name="stepVisitsMax">By default no batch pauses, however many come before the effects are taken.</param>
    public LearnerHarness(ServingContext context, int stepVisitsMax = int.MaxValue)
    {
        context = context with { Options = context.Options with { StepVisitsMax = stepVisitsMax } };
        Node = new Learner(context, new Prng(3), carriesGossip: false);
        Adopt(Node);
        Run(0, new OpenSession(ClientIncarnation << 16));
        Node.TakeEffects();
    }

    public Learner Node { get; }

    /// <summary>A batch with these operations is chosen.</summary>
    public void Do(long clusterTime, params Operation[] operations)
    {
        var session = SessionId.Of(Slot.First, 0);
        Run(clusterTime, [.. operations.Select(operation => new Execute(session, ++sequence, sequence, Encoded(operation)))]);
    }

    public void Run(long clusterTime, params Command[] commands)
    {
        var batch = Batch.Of(clusterTime, commands);
        var slot = (Node.HasPausedBatch ? Node.KnownChosenTo : Node.AppliedTo).Next;
        hash = hash.With(slot, batch);
        Node.Receive(Leader, new Learn(Round(1), slot, [batch], Slot.None, slot, hash));
    }

    public void Pass(long milliseconds) => Node.Tick(new Instant(now += milliseconds));

    /// <summary>Time passes in steps of a heartbeat, with a leader that has nothing new.</summary>
    public void PassWithLeader(long milliseconds)
    {
        for (var left = milliseconds; left > 0; left -= 100)
        {
            Node.Receive(Leader, new Learn(Round(1), Node.AppliedTo.Next, [], Slot.None, Node.AppliedTo, hash));
            Pass(Math.Min(left, 100));
        }
    }
}
