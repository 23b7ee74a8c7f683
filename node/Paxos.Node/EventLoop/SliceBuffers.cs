using System.Runtime.InteropServices;

namespace Paxos.Node.EventLoop;

/// <summary>
/// A buffer pool for the slices (chunks) in which a large response is streamed within this process. Allocating them would cause a garbage
/// collection every hundred slices, and promote those in flight to the old generation. Thread-safe.
/// </summary>
internal static class SliceBuffers
{
    /// <summary>A little more than a slice in any message, so that no other array is mistaken for one of these.</summary>
    public const int BufferBytes = 81 << 10;

    // Enough for the prefetching of eight callers.
    private const int KeptMax = 64;

    private static readonly Stack<byte[]> Free = new(KeptMax);

    /// <summary>Returns uninitialized memory. Returning it is optional, and is skipped for slices sent to another process.</summary>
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
