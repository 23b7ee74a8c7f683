using Paxos.Consensus.Reports;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Reading;
using Paxos.Deployment.Resource;
using Paxos.Node.EventLoop;
using Paxos.Node.Settings.Memory;
using Paxos.Operator.Tests.Api;
using Paxos.Primitives;

namespace Paxos.Operator.Tests.Contract;

/// <summary>The operator and the samples reckon with memory as nodes do.</summary>
public sealed class NodeMemoryTests
{
    public static TheoryData<string> SampleNames =>
        [.. Directory.EnumerateFiles(Path.Combine(Repository.Root, "manifests", "samples")).Select(path => Path.GetFileName(path))];

    [Fact]
    public void The_store_that_a_limit_holds_is_the_nodes_own_figure()
    {
        for (var limit = 64L << 20; limit < 1L << 42; limit += limit / 7)
        {
            Assert.Equal(SharesOf(limit, Role.Learner).StoreBytes >> 20, NodeMemory.StoreMebibytesWithin(limit));
            Assert.Equal(
                MemoryShares.For(new MemoryLimit(limit, MemorySource.Container), Enum.GetValues<Role>(), archives: true).StoreBytes >> 20,
                NodeMemory.StoreMebibytesWithin(limit, new() { Layout = NodeLayout.Combined, Backup = new() }));
        }
    }

    [Theory]
    [InlineData(100)]
    [InlineData(2_048)]
    [InlineData(1 << 20)]
    public void The_limit_that_is_advised_is_the_least_that_holds_the_quota(long quota)
    {
        var limit = NodeMemory.LimitMebibytesFor(quota);

        Assert.Null(NodeMemory.FindShortfall(limit << 20, quota));
        Assert.NotNull(NodeMemory.FindShortfall((limit - 64) << 20, quota));
    }

    [Fact]
    public void The_operator_knows_a_nodes_last_words() =>
        Assert.Contains(NodeMemory.LastWords, OutOfMemoryExit.MessageFor(SharesOf(1 << 28, Role.Client)), StringComparison.Ordinal);

    [Theory]
    [MemberData(nameof(SampleNames))]
    public void Each_limit_of_a_sample_holds_its_roles_shares_and_the_quota(string name)
    {
        var spec = ClusterReader.Read(Samples.Read(name)).Cluster!.Spec;

        foreach (var role in Enum.GetValues<Role>())
        {
            if (NodeNames.SpecOf(spec, role.ToString().ToLowerInvariant()).Resources.Limits.Memory is { } limit)
            {
                var shares = SharesOf(limit.Whole, role);
                var store = role == Role.Learner ? (long)spec.Consensus.QuotaMebibytes!.Value << 20 : 0;
                Assert.InRange(shares.WorkingBytes + (store * MemoryShares.HeapPerStoreByte), 0, shares.Limit.HeapBytes);
            }
        }
    }

    private static MemoryShares SharesOf(long limit, Role role) => MemoryShares.For(new MemoryLimit(limit, MemorySource.Container), [role]);
}
