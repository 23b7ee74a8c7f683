using Paxos.Primitives.Scheduling;

namespace Paxos.Protocol.Tests.Scheduling;

public sealed class FairQueueTests
{
    private readonly FairQueue<(FlowId Flow, int Bytes)> queue = new();

    [Fact]
    public void Flows_get_equal_bytes_whatever_the_size_of_their_items()
    {
        Add(Alone(1), count: 1_000, bytes: 1_000);
        Add(Alone(2), count: 10_000, bytes: 100);

        var served = Take(1_100);

        Assert.InRange(served[Alone(1)], 99_000, 101_000);
        Assert.InRange(served[Alone(2)], 99_000, 101_000);
    }

    [Fact]
    public void Owner_gets_one_share_for_all_its_flows_and_they_divide_it()
    {
        for (var number = 1UL; number <= 10; number++)
        {
            Add(new FlowId("many", number), count: 1_000, bytes: 100);
        }

        Add(new FlowId("one", 1), count: 10_000, bytes: 100);

        var served = Take(2_000);

        Assert.InRange(served[new FlowId("one", 1)], 99_000, 101_000);
        Assert.All(served.Where(flow => flow.Key.Owner == "many"), flow => Assert.InRange(flow.Value, 9_800, 10_200));
    }

    [Fact]
    public void Small_newcomer_passes_the_large_items_of_many_flows_at_any_time()
    {
        for (var number = 1UL; number <= 100; number++)
        {
            Add(Alone(number), count: 10, bytes: 1_000_000);
        }

        var first = Enumerable.Range(0, 500).Count(_ =>
        {
            queue.Dequeue();
            Add(Alone(0), count: 1, bytes: 100);
            var isNext = queue.Next!.Item.Flow == Alone(0);
            while (queue.Dequeue().Flow != Alone(0))
            {
            }

            return isNext;
        });

        Assert.InRange(first, 490, 500);
        Assert.InRange(queue.Count, 490, 500);
    }

    [Fact]
    public void Newcomers_do_not_starve_a_large_item()
    {
        Add(Alone(0), count: 1, bytes: 100_000);

        var passed = 0UL;
        do
        {
            Add(Alone(++passed), count: 1, bytes: 100);
        }
        while (queue.Dequeue().Flow != Alone(0) && passed < 10_000);

        Assert.InRange(passed, 1_000UL, 2_000UL);
    }

    [Fact]
    public void Flow_that_was_served_alone_owes_nothing_to_a_later_one()
    {
        Add(Alone(1), count: 2_000, bytes: 100);
        Take(1_000);
        Add(Alone(2), count: 1_000, bytes: 100);

        Assert.InRange(Take(100)[Alone(1)], 4_900, 5_100);
    }

    [Fact]
    public void Every_item_leaves_once_and_in_the_order_of_its_flow()
    {
        var numbered = new FairQueue<(FlowId Flow, int Number)>();
        var random = new Random(1);
        var places = new List<FairQueue<(FlowId, int)>.Place>();
        var left = new HashSet<int>();
        var last = new Dictionary<FlowId, int>();
        while (places.Count < 5_000 || numbered.Count > 0)
        {
            var step = places.Count < 5_000 ? random.Next(5) : 0;
            if (step == 0 && numbered.Count > 0)
            {
                var (flow, number) = numbered.Dequeue();
                Assert.True(left.Add(number) && last.GetValueOrDefault(flow, -1) < number);
                last[flow] = number;
            }
            else if (step == 1 && places.Count > 0)
            {
                var number = random.Next(places.Count);
                Assert.Equal(left.Add(number), numbered.Remove(places[number]));
            }
            else
            {
                var flow = new FlowId(random.GetItems(["", "a", "b"], 1)[0], (ulong)random.Next(5));
                places.Add(numbered.Enqueue(flow, (flow, places.Count), random.Next(1, 10_000)));
            }
        }

        Assert.Equal((5_000, 0L), (left.Count, numbered.Bytes));
        Assert.Empty(numbered.Items());
    }

    private static FlowId Alone(ulong number) => new(string.Empty, number);

    private void Add(FlowId flow, int count, int bytes)
    {
        for (var item = 0; item < count; item++)
        {
            queue.Enqueue(flow, (flow, bytes), bytes);
        }
    }

    private Dictionary<FlowId, int> Take(int count) => Enumerable.Range(0, count).Select(_ => queue.Dequeue())
        .GroupBy(item => item.Flow).ToDictionary(flow => flow.Key, flow => flow.Sum(item => item.Bytes));
}
