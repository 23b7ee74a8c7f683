using Paxos.Node.Hosting;

namespace Paxos.Node.Tests.Hosting;

/// <summary>All amounts are in MiB.</summary>
public sealed class HeapTrimRuleTests
{
    private readonly HeapTrimRule rule = new();
    private long allocated;

    [Fact]
    public void A_node_under_load_is_left_alone() => Assert.Empty(Run(allocates: 100, committed: 500, live: 50, store: 0));

    [Fact]
    public void An_idle_node_collects_once_after_each_change_and_pauses_only_with_a_small_heap()
    {
        Assert.Equal([HeapTrim.Collect], Run(allocates: 8, committed: 3_000, live: 2_000, store: 2_000));
        Assert.Empty(Run(allocates: 8, committed: 3_100, live: 2_000, store: 1_900));
        Assert.Equal([HeapTrim.Collect], Run(allocates: 8, committed: 3_100, live: 50, store: 0));
        Assert.Equal([HeapTrim.Collect, HeapTrim.Compact], Run(allocates: 8, committed: 500, live: 50, store: 0));
    }

    [Theory]
    [InlineData(8, 24)]
    [InlineData(100, 0)]
    public void Early_young_collections_end_with_the_idleness(long allocates, int expected)
    {
        Run(allocates, committed: 50, live: 20, store: 0);

        Assert.Equal(expected, Enumerable.Range(1, 1_000).Count(quarters => rule.IsYoungDue((allocated << 20) + (quarters << 18))));
    }

    private List<HeapTrim> Run(long allocates, long committed, long live, long store) =>
    [
        .. Enumerable.Range(0, 100).Select(_ => rule.Decide(new((allocated += allocates) << 20, committed << 20, live << 20, store << 20)))
            .Where(trim => trim != HeapTrim.None),
    ];
}
