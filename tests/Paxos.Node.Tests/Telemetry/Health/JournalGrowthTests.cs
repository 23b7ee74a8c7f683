using Paxos.Node.Telemetry.Health;

namespace Paxos.Node.Tests.Telemetry.Health;

public sealed class JournalGrowthTests
{
    private readonly JournalGrowth growth = new();

    [Fact]
    public void The_rate_is_that_of_the_last_minutes()
    {
        Grow(fromSecond: 0, toSecond: 1_000, second => second * 10);
        Grow(fromSecond: 1_000, toSecond: 1_400, second => 10_000 + ((second - 1_000) * 500));

        Assert.Equal(TimeSpan.FromSeconds(120), growth.FindTimeLeft(1_400_000, freeBytes: 60_000));
    }

    [Fact]
    public void A_journal_that_grows_in_rare_steps_has_a_rate_too()
    {
        Grow(fromSecond: 0, toSecond: 3_000, second => second / 1_000 * 64);

        Assert.Equal(TimeSpan.FromSeconds(10_000), growth.FindTimeLeft(3_000_000, freeBytes: 640));
    }

    [Fact]
    public void Trimming_forgets_the_rate()
    {
        Grow(fromSecond: 0, toSecond: 10, second => second * 100);
        Grow(fromSecond: 11, toSecond: 20, _ => 50);

        Assert.Null(growth.FindTimeLeft(20_000, freeBytes: 1));
    }

    [Theory]
    [InlineData(700L, 636)]
    [InlineData(10L, -54)]
    [InlineData(5_000L, 936)]
    [InlineData(null, 832)]
    public void A_learners_reserve_is_not_free_for_the_journal(long? writable, long expected) =>
        Assert.Equal(expected, JournalGrowth.FreeBesideLearner(freeBytes: 1_000, writable, snapshotBytes: 20, segmentBytes: 64));

    private void Grow(long fromSecond, long toSecond, Func<long, long> bytesAt)
    {
        for (var second = fromSecond; second <= toSecond; second++)
        {
            growth.Add(second * 1_000, bytesAt(second));
        }
    }
}
