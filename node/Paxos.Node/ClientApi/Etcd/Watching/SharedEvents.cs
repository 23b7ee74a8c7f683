using System.Buffers;
using Google.Protobuf;
using Paxos.Node.ClientApi.Etcd.Answers;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Node.ClientApi.Etcd.Watching;

/// <summary>The events of whole revisions, as all watches with equal options get them. They are encoded and counted once for all.</summary>
internal sealed class SharedEvents
{
    // Encoding a larger event costs hardly more than copying it.
    private const int SmallEventBytes = 1 << 10;

    private const int EventObjectBytes = 256;

    private readonly WatchResponse fields;
    private readonly byte[]? encoded;
    private int holders;

    /// <param name="events">At least one.</param>
    /// <param name="watches">How many watches may get them.</param>
    public SharedEvents(IEnumerable<Event> events, int watches)
    {
        fields = new WatchResponse { Events = { events } };
        Size = fields.CalculateSize();
        encoded = watches > 1 && Size < SmallEventBytes * Events.Count ? fields.ToByteArray() : null;
    }

    public IReadOnlyList<Event> Events => fields.Events;

    /// <summary>Their bytes in a response.</summary>
    public int Size { get; }

    /// <summary>The memory that they take.</summary>
    public int HeldBytes => Size + (encoded?.Length ?? 0) + (EventObjectBytes * Events.Count);

    /// <summary>Writes them as the last fields of a response.</summary>
    public void WriteTo(IBufferWriter<byte> writer)
    {
        if (encoded is null)
        {
            fields.WriteTo(writer);
        }
        else
        {
            writer.Write(encoded);
        }
    }

    /// <summary>An outbox begins to hold them.</summary>
    public void Hold(ByteBudget budget)
    {
        if (Interlocked.Increment(ref holders) == 1)
        {
            budget.Charge(HeldBytes);
        }
    }

    public void Release(ByteBudget budget)
    {
        if (Interlocked.Decrement(ref holders) == 0)
        {
            budget.Release(HeldBytes);
        }
    }
}
