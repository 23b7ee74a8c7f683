using Paxos.Consensus.Log;
using Paxos.Consensus.Nodes;
using Paxos.Primitives;
using Paxos.Primitives.Encoding;
using Paxos.Serving;
using Paxos.Serving.Messages;
using Paxos.Store.Codecs;

namespace Paxos.Node.Telemetry.Writes;

/// <summary>
/// Keeps the last writes of applications as this process's roles saw them, for the node's page. It is on the path of every write, so it
/// allocates nothing and takes no lock: only the owner of the event loop may call it.
/// </summary>
internal sealed class WriteRecorder(TimeProvider time) : ISlotObserver, IWriteObserver
{
    /// <summary>
    /// Under load a slot has hundreds of writes, of which only the first are kept. So the cost does not grow with the load, and leader,
    /// acceptors and learners keep the same ones.
    /// </summary>
    public const int WritesPerSlotMax = 8;

    private const int CommandsPerSlotMax = 64;
    private const long NotKept = -1;

    private readonly WriteRing received = new(Role.Client);
    private readonly WriteRing proposed = new(Role.Proposer);
    private readonly WriteRing voted = new(Role.Acceptor);
    private readonly WriteRing applied = new(Role.Learner);
    private long firstUnchosen;
    private long firstUnapplied;
    private long ticks;

    /// <summary>In the order in which a write passes the roles.</summary>
    public IReadOnlyList<WriteRing> Rings => [received, proposed, voted, applied];

    private long Now => ticks != 0 ? ticks : ticks = time.GetUtcNow().UtcTicks;

    /// <summary>A run of the event loop begins. All writes of a run share one reading of the clock.</summary>
    public void BeginRun() => ticks = 0;

    public long OnReceived(ReadOnlyMemory<byte> operation)
    {
        if (KindOf(operation) is not WriteKind.None and var kind)
        {
            received.Add(kind, Now);
            return received.End - 1;
        }

        return NotKept;
    }

    public void OnNumbered(long write, CommandKey key)
    {
        if (write >= received.First)
        {
            received[write].Key = key;
        }
    }

    public void OnAnswered(long write, ClientResponseKind kind, ReadOnlyMemory<byte> result)
    {
        if (write >= received.First)
        {
            received[write].Response = kind;
            End(ref received[write], result);
        }
    }

    public void OnProposed(Ballot ballot, Slot slot, Batch batch) => Add(proposed, ballot, slot, batch);

    // What an earlier leadership left open is passed over: this process never learns whether it was chosen.
    public void OnChosen(Ballot ballot, Slot slot, Configuration configuration, AcceptorSet voters)
    {
        for (firstUnchosen = Math.Max(firstUnchosen, proposed.First); firstUnchosen < proposed.End; firstUnchosen++)
        {
            ref var entry = ref proposed[firstUnchosen];
            if (entry.Ballot != ballot)
            {
                continue;
            }

            if (entry.Slot > slot)
            {
                break;
            }

            (entry.EndedAt, entry.Configuration, entry.Voters) = (Now, configuration, voters);
        }
    }

    public void OnVoted(Ballot ballot, Slot slot, Batch batch) => Add(voted, ballot, slot, batch);

    public void OnApplying(Slot slot, Batch batch)
    {
        firstUnapplied = applied.End;
        Add(applied, Ballot.Zero, slot, batch);
    }

    // A late copy of a write that its client node has acknowledged gets no result.
    public void OnApplied(CommandKey key, ReadOnlyMemory<byte> result)
    {
        for (var number = firstUnapplied; number < applied.End; number++)
        {
            if (applied[number].Key == key)
            {
                End(ref applied[number], result);
                firstUnapplied = number + 1;
                return;
            }
        }
    }

    // Malformed bytes are for the roles to refuse, here and below. A page must not stop a node.
    private static WriteKind KindOf(ReadOnlyMemory<byte> operation)
    {
        try
        {
            return WriteHeads.ReadKind(operation);
        }
        catch (EncodingException)
        {
            return WriteKind.None;
        }
    }

    private void Add(WriteRing ring, Ballot ballot, Slot slot, Batch batch)
    {
        try
        {
            var reader = new OperationReader(batch, CommandsPerSlotMax);
            for (var end = ring.End + WritesPerSlotMax; ring.End < end && reader.TryRead(out var key, out var operation);)
            {
                if (KindOf(operation) is not WriteKind.None and var kind)
                {
                    ref var entry = ref ring.Add(kind, Now);
                    (entry.Key, entry.Slot, entry.Ballot) = (key, slot, ballot);
                }
            }
        }
        catch (EncodingException)
        {
            // The writes before the fault are kept.
        }
    }

    private void End(ref WriteEntry entry, ReadOnlyMemory<byte> result)
    {
        entry.EndedAt = Now;
        try
        {
            (entry.Revision, entry.Error) = result.IsEmpty ? default : WriteHeads.ReadOutcome(result);
        }
        catch (EncodingException)
        {
            // The outcome stays unknown.
        }
    }
}
