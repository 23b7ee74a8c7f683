using Paxos.Consensus.Log;
using Paxos.Primitives;
using Paxos.Primitives.Encoding;
using static Paxos.Testing.Roles.RoleFixture;

namespace Paxos.Protocol.Tests.Encoding;

public sealed class BatchTests
{
    [Fact]
    public void The_command_that_begins_a_store_keeps_its_bytes()
    {
        var origin = new Origin(ClusterId: 1, new Slot(2), Revision: 3, Hash: 4, NextRevision: 5);

        var bytes = Batch.Of(0, [new BeginFrom(origin, new byte[BeginFrom.TokenKeyBytes])]).Bytes;

        Assert.EndsWith($"090100000000000000020604000000000000000A20{0:D64}", Convert.ToHexString(bytes.Span), StringComparison.Ordinal);
        Assert.Equal(origin, Assert.IsType<BeginFrom>(Assert.Single(Batch.Decode(bytes).Commands)).Origin);
    }

    [Fact]
    public void Batch_keeps_its_commands_and_cluster_time()
    {
        Command[] commands = [new OpenSession(5), new Execute(SessionId.Of(At(2), 1), 3, 2, Append("v")), new KeepAlive(new SessionId(4))];

        var decoded = Batch.Decode(Batch.Of(77, commands).Bytes);

        Assert.Equal(77, decoded.ClusterTime);
        Assert.Equal(3, decoded.Commands.Count);
        Assert.Equal(commands[0], decoded.Commands[0]);
        Assert.Equal(commands[2], decoded.Commands[2]);
    }

    [Fact]
    public void Equal_bytes_are_equal_batches()
    {
        Assert.Equal(BatchOf("x"), Batch.Decode(BatchOf("x").Bytes));
        Assert.NotEqual(BatchOf("x"), BatchOf("y"));
        Assert.Same(Batch.Noop, Batch.Decode(Batch.Noop.Bytes));
    }

    // Snapshots and archives store sums of digests. The expected ones are from the reference implementations.
    [Theory]
    [InlineData("02020104", 0x88E8434620258F59UL)]
    [InlineData("03020104", 0x5C6F44743024FA5CUL)]
    public void The_digest_of_each_kind_stays(string bytes, ulong digest)
    {
        var batch = Batch.Decode(Convert.FromHexString(bytes));

        Assert.Equal([new PassTime()], batch.Commands);
        Assert.Equal(digest, batch.Digest);
    }

    [Theory]
    [InlineData("08")]
    [InlineData("0C")]
    public void The_kinds_of_commands_that_earlier_releases_wrote_are_read(string kind)
    {
        var batch = Batch.Of(0, [new Execute(new SessionId(4), 3, 2, Append("v"))]);

        var read = Batch.Decode(Convert.FromHexString($"020001{kind}{Convert.ToHexString(batch.Bytes.Span[4..])}"));

        Assert.Equal(batch, Batch.Of(0, read.Commands));
    }

    // The order of slots matters, and the hash of a part can be taken out of the whole.
    [Fact]
    public void Chain_hash_depends_on_the_order_and_can_be_split()
    {
        var x = BatchOf("x");
        var y = BatchOf("y");
        var xy = ChainHash.Empty.With(At(1), x).With(At(2), y);

        Assert.NotEqual(xy, ChainHash.Empty.With(At(1), y).With(At(2), x));
        Assert.Equal(ChainHash.Empty.With(At(2), y), xy.Without(ChainHash.Empty.With(At(1), x)));
    }

    [Fact]
    [Trait("Rule", "B1")]
    public void Batch_without_commands_or_with_too_many_is_a_bug()
    {
        Assert.Throws<InvariantException>(() => Batch.Of(0, []));
        Assert.Throws<InvariantException>(() => Batch.Of(0, new Command[Batch.CommandsMax + 1]));
    }

    [Fact]
    public void Unknown_kind_is_rejected()
    {
        Assert.Throws<EncodingException>(() => Batch.Decode(new byte[] { 9 }));
    }
}
