using Paxos.Replication;
using Paxos.Store;
using Paxos.Store.Engine;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Protocol.Tests.Replicating;

public sealed class KeyPairTests
{
    [Theory]
    [Trait("Rule", "Y10")]
    [InlineData("ours", 3, 8, 2, false)]
    [InlineData("updated", 3, 11, 3, false)]
    [InlineData("created again", 11, 11, 1, false)]
    [InlineData("another value", 3, 8, 2, true)]
    [InlineData("ours", 3, 3, 1, true)]
    [InlineData("ours", 3, 10, 3, true)]
    [InlineData("an update is lost", 3, 11, 2, true)]
    [InlineData("another creation", 4, 11, 3, true)]
    public void A_key_conflicts_unless_later_writes_explain_it(string value, int create, int mod, int version, bool conflicts)
    {
        var own = new KeyValue(Bytes("a"), Bytes("ours"), 3, 8, 2);
        var pair = new KeyPair(new(own, 0, KeyDigests.HashOf([own])), new(own.Key, Bytes(value), create, mod, version));

        Assert.Equal(conflicts, pair.Conflicts(revision: 10, isSourceLater: true));
        Assert.Equal(create <= 10, (pair with { Own = null }).Conflicts(revision: 10, isSourceLater: true));
    }
}
