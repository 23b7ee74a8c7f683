using Paxos.Consensus.Log;
using Paxos.Primitives;
using static Paxos.Testing.Roles.RoleFixture;

namespace Paxos.Protocol.Tests.Roles;

public sealed class SlotSetTests
{
    [Fact]
    public void It_holds_what_a_plain_set_holds_in_the_fewest_ranges()
    {
        var random = new Prng(1);
        var set = new SlotSet();
        var plain = new SortedSet<ulong>();
        for (var step = 0; step < 5_000; step++)
        {
            var first = (ulong)random.Next(1, 60);
            var count = (int)random.Next(1, 5);
            var last = first + (ulong)count - 1;
            if (random.Chance(0.05))
            {
                set.RemoveTo(At(first));
                plain.RemoveWhere(slot => slot <= first);
            }
            else if (random.Chance(0.6))
            {
                set.Remove(At(first));
                plain.Remove(first);
            }
            else
            {
                set.Add(Range(first, last));
                plain.UnionWith(Numbers(Range(first, last)));
            }

            Assert.Equal(((ulong)plain.Count, plain.Max, plain.Contains(last)), (set.Count, set.Highest.Number, set.Contains(At(last))));
            Assert.Equal(plain.GetViewBetween(first, last + 9), set.Between(At(first), At(last + 9)).SelectMany(Numbers));
            Assert.Equal(plain.Count(slot => !plain.Contains(slot - 1)), set.Between(Slot.First, At(ulong.MaxValue)).Count());
        }
    }

    private static IEnumerable<ulong> Numbers(SlotRange range) =>
        Enumerable.Range((int)range.First.Number, (int)range.Count).Select(number => (ulong)number);
}
