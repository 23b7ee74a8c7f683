using Paxos.Primitives.Scheduling;

namespace Paxos.Protocol.Tests.Scheduling;

public sealed class IndexedHeapTests
{
    [Fact]
    public void The_first_item_is_the_least_after_any_changes()
    {
        var random = new Random(1);
        var heap = new IndexedHeap();
        var items = new List<Item>();
        for (var step = 0; step < 10_000; step++)
        {
            items.Add(new Item(step) { Priority = random.Next(20) });
            heap.Add(items[^1]);
            var changed = items[random.Next(items.Count)];
            changed.Priority = random.Next(20);
            heap.Update(changed);
            while (items.Count > random.Next(100))
            {
                var removed = items[random.Next(items.Count)];
                items.Remove(removed);
                heap.Remove(removed);
            }

            Assert.Same(items.MinBy(item => (item.Priority, item.Order)), heap.First);
        }
    }

    private sealed class Item(long order) : HeapItem(order);
}
