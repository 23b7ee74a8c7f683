using Paxos.Primitives.Encoding;

namespace Paxos.Consensus.Links;

/// <summary>Joins the fragments that arrive on one connection. It holds at most one unfinished message for each lane.</summary>
public sealed class Reassembly(int messageBytesMax)
{
    private readonly (List<ReadOnlyMemory<byte>>? Parts, long Bytes)[] lanes = new (List<ReadOnlyMemory<byte>>?, long)[Lanes.Count];

    /// <returns>Whether the fragment completes a message.</returns>
    /// <exception cref="EncodingException">No sender cuts a message that way.</exception>
    public bool TryComplete(Lane lane, bool hasMore, ReadOnlyMemory<byte> bytes, out ReadOnlyMemory<byte> message)
    {
        message = bytes;
        if (lane == Lane.Control && !hasMore)
        {
            return true;
        }

        Check(lane, hasMore, bytes.Length);
        ref var unfinished = ref lanes[(int)lane];
        (unfinished.Parts ??= []).Add(bytes);
        unfinished.Bytes += bytes.Length;
        if (hasMore)
        {
            return false;
        }

        var joined = GC.AllocateUninitializedArray<byte>((int)unfinished.Bytes);
        var offset = 0;
        foreach (var part in unfinished.Parts)
        {
            part.CopyTo(joined.AsMemory(offset));
            offset += part.Length;
        }

        unfinished = default;
        message = joined;
        return true;
    }

    private void Check(Lane lane, bool hasMore, int bytes)
    {
        if (lane is <= Lane.Control or > Lane.CatchUp)
        {
            throw new EncodingException($"A fragment's lane must be 1 to {Lanes.Count - 1}. It is {(uint)lane}.");
        }

        if (hasMore && bytes < SendWindow.FragmentBytesMin)
        {
            throw new EncodingException($"Only the last fragment may have less than {SendWindow.FragmentBytesMin} bytes. One has {bytes}.");
        }

        var total = lanes[(int)lane].Bytes + bytes;
        if (total > messageBytesMax)
        {
            throw new EncodingException($"A message must have at most {messageBytesMax} bytes. Its fragments have {total}.");
        }
    }
}
