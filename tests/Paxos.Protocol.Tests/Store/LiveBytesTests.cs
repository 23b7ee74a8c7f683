using Paxos.Store;
using Paxos.Store.Codecs;
using Paxos.Store.Engine;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Protocol.Tests.Store;

public class LiveBytesTests
{
    // It is only ever read, so no command carries it.
    [Fact]
    public void The_question_has_a_kind_of_its_own_which_older_learners_reject()
    {
        var bytes = OperationCodec.Encode(new StatisticsOperation(OmitsHistory: true));

        Assert.Equal([26], bytes.ToArray());
        Assert.Equal(new StatisticsOperation(OmitsHistory: true), OperationCodec.Decode(bytes));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void The_size_without_history_is_what_remains_when_all_is_compacted(int seed)
    {
        var store = new KeyValueStore();
        var random = new Random(seed);
        store.Apply(new GrantLeaseOperation(1, 5));
        for (var round = 0; round < 20; round++)
        {
            for (var change = 0; change < 50; change++)
            {
                var key = new string('k', random.Next(1, 20));
                store.Apply(random.Next(3) == 0 ? Delete(key) : Put(key, new string('v', random.Next(200))));
            }

            // A deletion at the compacted revision itself stays.
            store.Apply(Put("last", "1"));
            var told = ((StatisticsResult)store.Read(new StatisticsOperation(OmitsHistory: true))).Bytes;
            store.Apply(new CompactOperation(store.Revision));
            store.Sweep();

            Assert.Equal(store.Bytes, told);
        }
    }
}
