using Paxos.Primitives;
using Paxos.Primitives.Encoding;

namespace Paxos.Consensus.Links;

/// <summary>An encoded message, or a part of one.</summary>
/// <param name="Lane">The lane whose fragments it continues; <see cref="Lane.Control"/> for a whole message.</param>
/// <param name="HasMore">Whether another fragment of the message follows.</param>
public readonly record struct Fragment(Role From, Role To, GatherList Bytes, Lane Lane = Lane.Control, bool HasMore = false);

/// <summary>What is written to a connection at once.</summary>
public sealed class LinkFrame(ulong clusterId, uint epoch)
{
    /// <summary>Bytes after which a frame takes no further message.</summary>
    public const int BytesTarget = 1 << 20;

    public const int FragmentsMax = 4_096;

    public ulong ClusterId => clusterId;

    public uint Epoch => epoch;

    public List<Fragment> Fragments { get; } = [];

    public int Bytes { get; private set; }

    /// <summary>Whether the receiver is to confirm its arrival.</summary>
    public bool WantsReceipt { get; set; }

    /// <summary>The age of the oldest message that stays behind in the sender's queue, at least 1; 0 if there is none.</summary>
    public long BacklogMilliseconds { get; set; }

    public bool Fits(int bytes) => Bytes + bytes <= BytesTarget && Fragments.Count < FragmentsMax;

    public void Add(Fragment fragment)
    {
        Fragments.Add(fragment);
        Bytes += fragment.Bytes.Length;
    }
}
