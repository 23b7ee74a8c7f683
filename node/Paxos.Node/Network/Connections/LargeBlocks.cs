using System.Buffers;
using System.Collections.Concurrent;
using System.Runtime.InteropServices;
using Microsoft.AspNetCore.Connections;

namespace Paxos.Node.Network.Connections;

/// <summary>
/// Gives the web server a bounded number of large memory blocks. With its own 4 KiB blocks, each MiB of a request takes 256 system calls
/// and as many hand-offs between pipes. Once the large blocks are used up it falls back to those, so memory does not grow faster with
/// many callers.
/// </summary>
/// <param name="bytesMax">The maximum total size of the large blocks.</param>
internal sealed class LargeBlocks(IMemoryPoolFactory<byte> small, long bytesMax) : IMemoryPoolFactory<byte>
{
    public const int BlockBytes = 64 << 10;

    // A stack, because the most recently returned block is still in the CPU cache.
    private readonly ConcurrentStack<Block> freeBlocks = new();
    private long allocatedBytes;

    /// <summary>Wraps Kestrel's memory pool factory, which must already be registered.</summary>
    public static void Register(IServiceCollection services, Func<IServiceProvider, long> findBytesMax)
    {
        var createDefault = services.Last(service => service.ServiceType == typeof(IMemoryPoolFactory<byte>)).ImplementationFactory!;
        services.AddSingleton<IMemoryPoolFactory<byte>>(provider =>
            new LargeBlocks((IMemoryPoolFactory<byte>)createDefault(provider), findBytesMax(provider)));
    }

    public MemoryPool<byte> Create(MemoryPoolOptions? options = null) => new Pool(this, small.Create(options));

    private Block? TryRent()
    {
        if (freeBlocks.TryPop(out var block))
        {
            return block;
        }

        if (Volatile.Read(ref allocatedBytes) < bytesMax && Interlocked.Add(ref allocatedBytes, BlockBytes) <= bytesMax)
        {
            return new Block(freeBlocks);
        }

        return null;
    }

    private sealed class Pool(LargeBlocks large, MemoryPool<byte> small) : MemoryPool<byte>
    {
        public override int MaxBufferSize => small.MaxBufferSize;

        public override IMemoryOwner<byte> Rent(int minBufferSize = -1) => large.TryRent() ?? small.Rent(minBufferSize);

        protected override void Dispose(bool disposing) => small.Dispose();
    }

    private sealed class Block(ConcurrentStack<Block> freeBlocks) : IMemoryOwner<byte>
    {
        public Memory<byte> Memory { get; } = MemoryMarshal.CreateFromPinnedArray(
            GC.AllocateUninitializedArray<byte>(BlockBytes, pinned: true), 0, BlockBytes);

        public void Dispose() => freeBlocks.Push(this);
    }
}
