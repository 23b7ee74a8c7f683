using Paxos.Primitives;
using Paxos.Serving.Learning;
using Paxos.Store;

namespace Paxos.Protocol.Tests.Roles;

[Trait("Rule", "M4")]
public sealed class WatchIndexTests
{
    [Fact]
    public void A_change_finds_exactly_its_watches_whichever_others_have_come_and_gone()
    {
        var random = new Prng(1);
        var index = new WatchIndex(countMax: 100);
        for (var step = 1UL; step <= 2_000; step++)
        {
            if (random.Next(0, 8) < index.Count)
            {
                index.Remove(index.All[(int)random.Next(0, index.Count - 1)]);
            }
            else
            {
                var from = (byte)random.Next(1, 3);
                byte[] end = random.Chance(0.5) ? [] : [(byte)(from + random.Next(1, 2))];
                index.Add(new WaitingWatch(new NodeId("client1", Role.Client), step, new(new[] { from }, end, 1), default));
            }

            byte[] changed = [(byte)random.Next(1, 4)];
            var expected = index.All.Where(watch => new KeyRange(watch.Operation.Key, watch.Operation.RangeEnd).Contains(changed));
            Assert.Equal(expected, index.FindAffected([changed]).OrderBy(watch => watch.RequestId));
        }
    }
}
