using Paxos.Primitives;
using Paxos.Replication;

namespace Paxos.Protocol.Tests.Replicating;

public sealed class ComparisonBudgetTests
{
    [Theory]
    [InlineData(false, 1, 490, 501)]
    [InlineData(true, 1, 980, 1_000)]
    [InlineData(true, 3, 980, 1_000)]
    public void A_day_stays_within_the_bound_also_if_link_and_feeder_flap(bool isFlapping, int nodes, int least, int most)
    {
        const long PageBytes = 1 << 20;
        var budgets = Enumerable.Range(0, nodes).Select(_ => new ComparisonBudget(1_000 * PageBytes)).ToList();
        var pages = 0;

        for (var now = 0L; now < 86_400_000; pages++)
        {
            var budget = budgets[pages % nodes];
            now += budget.FindPause(PageBytes, isFlapping && budget.TryHurry(new Instant(now), PageBytes, nodes));
        }

        Assert.InRange(pages, least, most);
    }
}
