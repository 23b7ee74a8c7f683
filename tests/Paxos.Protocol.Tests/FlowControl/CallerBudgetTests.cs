using Paxos.Primitives;
using Paxos.Serving.FlowControl;

namespace Paxos.Protocol.Tests.FlowControl;

public sealed class CallerBudgetTests
{
    private const int Capacity = 32 << 20;
    private const int Cost = 32 << 10;

    private readonly CallerBudget budget = new(Capacity);

    [Fact]
    public void One_connection_gets_three_quarters_and_its_neighbour_is_served()
    {
        Fill(budget.TryOpen("a", Cost, this)!);

        Assert.Equal(Capacity / 4 * 3, budget.UsedBytes);
        Assert.True(budget.TryCharge(budget.TryOpen("a", Cost, this)!, CallerBudget.GuaranteedBytes));
    }

    [Fact]
    public void Whatever_one_address_opens_another_is_served()
    {
        OpenAll("a").ForEach(Fill);

        Assert.InRange(budget.UsedBytes, Capacity / 16 * 15, Capacity);
        Assert.True(budget.TryCharge(budget.TryOpen("b", Cost, this)!, CallerBudget.GuaranteedBytes));
    }

    [Fact]
    public void A_growing_store_sheds_the_newest_connections_once()
    {
        var accounts = OpenAll("a");

        var shed = budget.Resize(Capacity / 2);

        Assert.Equal(accounts.Skip(Capacity / 16 * 9 / Cost).Reverse(), shed);
        Assert.Empty(budget.Resize(Capacity / 2));
    }

    [Theory]
    [InlineData(14)]
    [InlineData(12)]
    public void A_growing_store_neither_locks_out_nor_sheds_a_modest_caller(int sixteenths)
    {
        OpenAll("a");
        var smaller = Capacity / 16 * sixteenths;
        budget.Resize(smaller).ToList().ForEach(budget.Close);
        budget.Resize(smaller);

        var modest = budget.TryOpen("b", Cost, this);

        Assert.NotNull(modest);
        Assert.DoesNotContain(modest, budget.Resize(smaller));
    }

    [Fact]
    public void In_any_order_the_sum_stays_within_the_capacity_and_all_comes_back()
    {
        var random = new Prng(1);
        var endings = new List<Action>();
        CallerAccount? last = null;
        for (var step = 0; step < 20_000 || endings.Count > 0; step++)
        {
            var bytes = random.Next(1, 8 * Cost);
            if (endings.Count > 0 && (step >= 20_000 || random.Chance(0.3)))
            {
                var index = (int)random.Next(0, endings.Count - 1);
                endings[index]();
                endings.RemoveAt(index);
            }
            else if (random.Chance(0.2) && budget.TryOpen($"{random.Next(1, 5)}", bytes, this) is { } opened)
            {
                last = opened;
                endings.Add(() => budget.Close(opened));
            }
            else if (last is { } account && budget.TryCharge(account, bytes))
            {
                endings.Add(() => budget.Release(account, bytes));
            }

            Assert.InRange(budget.UsedBytes, 0, Capacity);
        }

        Assert.Equal(Capacity / 16 * 15 / Cost, OpenAll("1").Count);
    }

    private List<CallerAccount> OpenAll(string address) =>
        [.. Enumerable.Range(0, Capacity / Cost).Select(_ => budget.TryOpen(address, Cost, this)).OfType<CallerAccount>()];

    private void Fill(CallerAccount account)
    {
        while (budget.TryCharge(account, Cost))
        {
            Assert.InRange(budget.UsedBytes, 0, Capacity);
        }
    }
}
