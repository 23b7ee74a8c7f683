using System.Runtime.InteropServices;

namespace Paxos.Node.EventLoop;

/// <summary>
/// A buffer pool for the slices (chunks) in which a large response is streamed within this process. Allocating them would cause a garbage
/// collection every hundred slices, and promote those in flight to the old generation. Thread-safe.
/// </summary>
internal static class SliceBuffers
{
    /// <summary>Slightly larger than any slice. <see cref="Return"/> recognizes pooled buffers by this unusual length.</summary>
    public const int BufferBytes = 81 << 10;

    // Enough for the prefetching of eight callers.
    private const int PooledBuffersMax = 64;

    private static readonly Stack<byte[]> FreeBuffers = new(PooledBuffersMax);

    /// <summary>Rents uninitialized memory. Calling <see cref="Return"/> is optional; slices sent to another process skip it.</summary>
    public static Memory<byte> Rent(int length)
    {
        if (length is <= BufferBytes / 4 or > BufferBytes)
        {
            return new byte[length];
        }

        lock (FreeBuffers)
        {
            if (FreeBuffers.TryPop(out var buffer))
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
            lock (FreeBuffers)
            {
                if (FreeBuffers.Count < PooledBuffersMax)
                {
                    FreeBuffers.Push(buffer);
                }
            }
        }
    }
}
