using Paxos.Primitives;
using Paxos.Store.Engine;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Protocol.Tests.Store;

public sealed class PackedKeySetTests
{
    [Theory]
    [InlineData(0)]
    [InlineData(60)]
    [InlineData(2_500)]
    public void It_equals_a_sorted_set_while_it_grows_and_empties(int paddingMax)
    {
        var random = new Prng(11);
        var model = new SortedSet<string>(StringComparer.Ordinal);
        var packed = new PackedKeySet();
        foreach (var shareOfAdditions in new[] { 0.9, 0.3, 0, 0, 0, 0.6 })
        {
            for (var step = 0; step < 2_000; step++)
            {
                var number = (int)(random.NextBits() % 500);
                var key = $"{number}{new string('x', number * 37 % (paddingMax + 1))}";
                Assert.Equal(model.GetViewBetween(key, "z").Min ?? "", Text(packed.Ceiling(Bytes(key))));
                if (random.Chance(shareOfAdditions))
                {
                    model.Add(key);
                    packed.Add(Bytes(key));
                }
                else
                {
                    model.Remove(key);
                    packed.Remove(Bytes(key));
                }

                Assert.Equal((model.Count, model.Min ?? ""), (packed.Count, Text(packed.Min)));
            }

            Assert.Equal([.. model], packed.Select(key => Text(key)).ToList());
        }
    }
}
