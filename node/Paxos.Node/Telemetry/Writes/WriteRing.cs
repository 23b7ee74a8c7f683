using Paxos.Consensus.Log;
using Paxos.Primitives;
using Paxos.Serving.Messages;
using Paxos.Store;
using Paxos.Store.Codecs;

namespace Paxos.Node.Telemetry.Writes;

/// <summary>What one role has seen of one write. It has nothing of the key, the value or the caller.</summary>
internal struct WriteEntry
{
    /// <summary>The default while a client node has no session for it.</summary>
    public CommandKey Key;
    public WriteKind Kind;

    /// <summary>In ticks of UTC. The end is 0 until the write is answered, chosen or applied.</summary>
    public long BeganAt;
    public long EndedAt;
    public Slot Slot;
    public Ballot Ballot;
    public Configuration? Configuration;
    public AcceptorSet Voters;
    public ClientResponseKind Response;
    public long Revision;
    public StoreError? Error;
}

/// <summary>The newest writes of one role, numbered from 0. Its memory is taken once, with the first write.</summary>
internal sealed class WriteRing(Role role)
{
    /// <summary>Time to click through the roles at a hundred writes a second, for about 200 KiB.</summary>
    public const int Capacity = 2_048;

    private WriteEntry[]? entries;

    public Role Role => role;

    /// <summary>The number of the next entry.</summary>
    public long End { get; private set; }

    /// <summary>The number of the oldest entry that is kept.</summary>
    public long First => Math.Max(0, End - Capacity);

    /// <param name="number">From <see cref="First"/> to before <see cref="End"/>.</param>
    public ref WriteEntry this[long number] => ref entries![number & (Capacity - 1)];

    /// <summary>Overwrites the oldest entry.</summary>
    public ref WriteEntry Add(WriteKind kind, long now)
    {
        entries ??= new WriteEntry[Capacity];
        ref var entry = ref this[End++];
        entry = default;
        entry.Kind = kind;
        entry.BeganAt = now;
        return ref entry;
    }
}
