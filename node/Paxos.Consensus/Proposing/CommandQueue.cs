using Paxos.Consensus.Log;
using Paxos.Primitives;
using Paxos.Primitives.Scheduling;

namespace Paxos.Consensus.Proposing;

/// <summary>
/// The leader's queue of commands, bounded by count and bytes, with fair queueing between client nodes and between the sessions of each. A
/// duplicate of a queued or in-flight command is dropped. A later duplicate is proposed again, and the session executes it only once.
/// </summary>
internal sealed class CommandQueue(ConsensusOptions options)
{
    // A full queue may grow by another eighth for light sessions: those that hold less than 1/128 of its bytes.
    private const int LightSessionDivisor = 128;

    private readonly HashSet<CommandKey> queuedOrInFlight = [];
    private FairQueue<(NodeId From, Command Command)> waiting = new();

    // PassTime is an empty command that only advances the lease clock. At most one is queued or in flight, whichever learner sent it.
    private bool hasPassTime;

    public int Count => waiting.Count;

    public long Bytes => waiting.Bytes;

    /// <summary>About how many commands are proposed and not yet chosen; only those of sessions are tracked.</summary>
    public int InFlightCount => queuedOrInFlight.Count - waiting.Count;

    /// <summary>Whether a copy of the command waits or is in flight in this leadership.</summary>
    public bool Contains(Command command) => command switch
    {
        Execute execute => queuedOrInFlight.Contains(new CommandKey(execute.Session, execute.Sequence)),
        PassTime => hasPassTime,
        _ => false,
    };

    /// <summary>The commands that neither wait nor are in flight.</summary>
    public IReadOnlyList<CommandKey> FindAbsent(IEnumerable<CommandKey> keys) => [.. keys.Where(key => !queuedOrInFlight.Contains(key))];

    /// <summary>Adds a command; false if the queue is full.</summary>
    public bool TryAdd(NodeId from, Command command)
    {
        if (Contains(command))
        {
            return true;
        }

        var flow = new FlowId(from.Name, (command as Execute)?.Session.Number ?? 0);
        var size = SizeOf(command);
        if (!Fits(size, limitEighths: 8)
            && !(Fits(size, limitEighths: 9) && waiting.BytesOf(flow) + size <= waiting.Bytes / LightSessionDivisor))
        {
            return false;
        }

        if (command is Execute added)
        {
            queuedOrInFlight.Add(new CommandKey(added.Session, added.Sequence));
        }

        hasPassTime |= command is PassTime;
        waiting.Enqueue(flow, (from, command), size);
        return true;
    }

    /// <summary>Takes the commands of one batch: everything that waits, up to the bounds of a batch.</summary>
    /// <param name="date">The wall-clock timestamp for the backup archive. If given, it becomes the first command.</param>
    public IReadOnlyList<Command> TakeBatch(CommitDate? date = null, long bytesMax = long.MaxValue)
    {
        var taken = new List<Command>(Math.Min(waiting.Count + 1, Batch.CommandsMax));
        if (date is not null)
        {
            taken.Add(date);
        }

        var size = 0L;
        while (taken.Count < Batch.CommandsMax && waiting.Next is { } next
            && (size == 0 || size + next.Bytes <= Math.Min(bytesMax, options.BatchBytesMax)))
        {
            size += next.Bytes;
            taken.Add(waiting.Dequeue().Command);
        }

        return taken;
    }

    /// <summary>Stops deduplicating the commands of a chosen batch: a later copy counts as a new command.</summary>
    public void Forget(Batch batch)
    {
        foreach (var command in batch.Commands)
        {
            hasPassTime &= command is not PassTime;
            if (command is Execute execute)
            {
                queuedOrInFlight.Remove(new CommandKey(execute.Session, execute.Sequence));
            }
        }
    }

    /// <summary>
    /// Stops deduplicating in-flight commands when the ballot is abandoned. They may never be chosen, so retries must be accepted.
    /// </summary>
    public void ForgetInFlight()
    {
        queuedOrInFlight.IntersectWith(FindKeys(waiting.Items().Select(entry => entry.Command)));
        hasPassTime = false;
    }

    /// <summary>Empties the queue.</summary>
    /// <returns>The removed commands, grouped by sender.</returns>
    public IReadOnlyList<IGrouping<NodeId, Command>> Drain()
    {
        var drained = waiting.Items().GroupBy(entry => entry.From, entry => entry.Command).ToArray();
        queuedOrInFlight.ExceptWith(FindKeys(drained.SelectMany(commands => commands)));
        waiting = new();
        hasPassTime = false;
        return drained;
    }

    /// <summary>Session and sequence of every <see cref="Execute"/> among <paramref name="commands"/>.</summary>
    public static IReadOnlyList<CommandKey> FindKeys(IEnumerable<Command> commands) =>
        [.. commands.OfType<Execute>().Select(execute => new CommandKey(execute.Session, execute.Sequence))];

    private static int SizeOf(Command command) => 32 + command switch
    {
        Execute execute => execute.Payload.Length,
        ArchiveNote note => note.Payload.Length,
        _ => 0,
    };

    // Checks against the queue limits, scaled in eighths: 8 is the normal limit, and 9 includes the reserve for light sessions.
    private bool Fits(int size, long limitEighths) => waiting.Count < options.QueuedCommandsMax * limitEighths / 8
        && (waiting.Count == 0 || waiting.Bytes + size <= options.QueuedBytesMax * limitEighths / 8);
}
