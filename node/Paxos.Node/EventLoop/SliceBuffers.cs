using System.Runtime.InteropServices;

namespace Paxos.Node.EventLoop;

/// <summary>
/// Buffers for the slices of large answers that stay within this process. New ones would cause a collection for every hundred slices, and
/// those under way at that moment would stay as garbage among the store's old objects. May be used from any thread.
/// </summary>
internal static class SliceBuffers
{
    /// <summary>A little more than a slice in any message, so that no other array is taken for one of these.</summary>
    public const int BufferBytes = 81 << 10;

    // What eight callers request ahead.
    private const int KeptMax = 64;

    private static readonly Stack<byte[]> Free = new(KeptMax);

    /// <summary>Memory with any content. It need not be returned, and is not when its slice goes to another process.</summary>
    public static Memory<byte> Rent(int length)
    {
        if (length is <= BufferBytes / 4 or > BufferBytes)
        {
            return new byte[length];
        }

        lock (Free)
        {
            if (Free.TryPop(out var buffer))
            {
                return buffer.AsMemory(0, length);
            }
        }

        return GC.AllocateUninitializedArray<byte>(BufferBytes).AsMemory(0, length);
    }

    /// <summary>Takes the buffer of a slice that nobody reads any more; ignores other memory.</summary>
    public static void Return(ReadOnlyMemory<byte> slice)
    {
        if (MemoryMarshal.TryGetArray(slice, out var segment) && segment.Array is { Length: BufferBytes } buffer)
        {
            lock (Free)
            {
                if (Free.Count < KeptMax)
                {
                    Free.Push(buffer);
                }
            }
        }
    }
}
