using System.Buffers;
using System.Collections.Concurrent;
using System.Runtime.InteropServices;
using Microsoft.AspNetCore.Connections;

namespace Paxos.Node.Network.Connections;

/// <summary>
/// Gives the web server large blocks of memory, as long as a fixed number lasts. With its own, of 4 KiB, each MiB of a request takes 256
/// system calls, and is handed from pipe to pipe in as many pieces. They serve the rest, so many callers need no more memory than with
/// those alone.
/// </summary>
/// <param name="bytesMax">Of all large blocks.</param>
internal sealed class LargeBlocks(IMemoryPoolFactory<byte> small, long bytesMax) : IMemoryPoolFactory<byte>
{
    public const int BlockBytes = 64 << 10;

    // The last one that was given back is still in the processor's cache.
    private readonly ConcurrentStack<Block> free = new();
    private long madeBytes;

    /// <summary>Takes the place of the web server's factory, which is registered.</summary>
    public static void Register(IServiceCollection services, Func<IServiceProvider, long> findBytesMax)
    {
        var own = services.Last(service => service.ServiceType == typeof(IMemoryPoolFactory<byte>)).ImplementationFactory!;
        services.AddSingleton<IMemoryPoolFactory<byte>>(provider =>
            new LargeBlocks((IMemoryPoolFactory<byte>)own(provider), findBytesMax(provider)));
    }

    public MemoryPool<byte> Create(MemoryPoolOptions? options = null) => new Pool(this, small.Create(options));

    private Block? TryRent()
    {
        if (free.TryPop(out var block))
        {
            return block;
        }

        if (Volatile.Read(ref madeBytes) < bytesMax && Interlocked.Add(ref madeBytes, BlockBytes) <= bytesMax)
        {
            return new Block(free);
        }

        return null;
    }

    private sealed class Pool(LargeBlocks large, MemoryPool<byte> small) : MemoryPool<byte>
    {
        public override int MaxBufferSize => small.MaxBufferSize;

        public override IMemoryOwner<byte> Rent(int minBufferSize = -1) => large.TryRent() ?? small.Rent(minBufferSize);

        protected override void Dispose(bool disposing) => small.Dispose();
    }

    private sealed class Block(ConcurrentStack<Block> free) : IMemoryOwner<byte>
    {
        public Memory<byte> Memory { get; } = MemoryMarshal.CreateFromPinnedArray(
            GC.AllocateUninitializedArray<byte>(BlockBytes, pinned: true), 0, BlockBytes);

        public void Dispose() => free.Push(this);
    }
}
