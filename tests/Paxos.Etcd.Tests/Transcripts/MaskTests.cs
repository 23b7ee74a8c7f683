namespace Paxos.Etcd.Tests.Transcripts;

public sealed class MaskTests
{
    // Go prints a duration without a fraction where that is zero.
    [Theory]
    [InlineData("943µs")]
    [InlineData("943.2µs")]
    [InlineData("2ms")]
    [InlineData("2.5ms")]
    [InlineData("1.25s")]
    public void A_measured_time_is_masked_with_and_without_a_fraction(string time) =>
        Assert.Equal("took = *", new Mask().Apply($"took = {time}"));

    [Theory]
    [InlineData(0xecc33ceddb86d)]
    [InlineData(0x1234567890123456)]
    [InlineData(0x1f0000000000a1)]
    public void A_short_or_ambiguous_id_is_the_same_in_both_bases(long id) =>
        Assert.Equal("id1 id1 id2", new Mask().Apply($"{id} {id:x} {id + 1:x}"));

    [Fact]
    public void A_time_to_live_is_kept() => Assert.Equal("granted with TTL(60s)", new Mask().Apply("granted with TTL(60s)"));
}
