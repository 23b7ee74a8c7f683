using System.Buffers;
using Microsoft.AspNetCore.Connections;
using Paxos.Node.Network.Connections;

namespace Paxos.Node.Tests.Network.Connections;

public sealed class LargeBlocksTests
{
    [Fact]
    public void All_pools_share_a_fixed_number_of_large_blocks_and_get_small_ones_beyond_it()
    {
        var factory = new LargeBlocks(new Small(), bytesMax: 2 * LargeBlocks.BlockBytes);
        using var one = factory.Create();
        using var other = factory.Create();

        IMemoryOwner<byte>[] blocks = [one.Rent(100), other.Rent(100), one.Rent(100)];
        Assert.Equal([true, true, false], blocks.Select(block => block.Memory.Length == LargeBlocks.BlockBytes));

        blocks[0].Dispose();
        Assert.Same(blocks[0], other.Rent(100));
        Assert.NotEqual(LargeBlocks.BlockBytes, other.Rent(100).Memory.Length);
    }

    private sealed class Small : IMemoryPoolFactory<byte>
    {
        public MemoryPool<byte> Create(MemoryPoolOptions? options = null) => MemoryPool<byte>.Shared;
    }
}
