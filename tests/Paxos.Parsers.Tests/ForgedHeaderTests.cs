using Paxos.Disk.Segments;

namespace Paxos.Parsers.Tests;

/// <summary>A checksum proves that a header is as it was written, and not that its numbers are possible.</summary>
public sealed class ForgedHeaderTests
{
    [Theory]
    [InlineData(-1, 1)]
    [InlineData(int.MaxValue, 1)]
    [InlineData(8, -1)]
    public void A_group_header_with_impossible_sizes_is_damaged(int bodyLength, int recordCount)
    {
        var block = new byte[GroupHeader.Size];
        (GroupHeader.Seal(salt: 1, chain: default) with { BodyLength = bodyLength, RecordCount = recordCount }).Encode(block);

        Assert.Null(GroupHeader.Decode(block));
    }
}
