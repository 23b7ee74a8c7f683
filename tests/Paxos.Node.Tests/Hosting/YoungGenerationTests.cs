using Paxos.Node.Hosting;

namespace Paxos.Node.Tests.Hosting;

public sealed class YoungGenerationTests
{
    [Theory]
    [InlineData(1, 65_536, 8)]
    [InlineData(4, 65_536, 16)]
    [InlineData(64, 65_536, 32)]
    [InlineData(64, 1_024, 16)]
    [InlineData(64, 256, 8)]
    public void It_grows_with_the_workers_as_far_as_the_memory_allows(int workers, long limitMebibytes, long mebibytes) =>
        Assert.Equal(mebibytes << 20, YoungGeneration.ChooseBytes(workers, limitMebibytes << 20));
}
