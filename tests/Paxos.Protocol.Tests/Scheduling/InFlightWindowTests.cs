using Paxos.Primitives.Scheduling;
using Paxos.Serving.FlowControl;

namespace Paxos.Protocol.Tests.Scheduling;

public sealed class InFlightWindowTests
{
    private const int Size = 4 << 10;

    private readonly InFlightWindow window = new(new FastestAnswer());
    private TimeSpan now;

    [Theory]
    [InlineData(1 << 20, InFlightWindow.CountMin)]
    [InlineData(Size, InFlightWindow.BytesMin / Size)]
    [InlineData(1, InFlightWindow.CountMax)]
    public void Window_is_bounded_by_bytes_and_count_and_takes_a_few_of_any_size(long size, long count)
    {
        while (window.HasCapacity)
        {
            window.Add(size);
        }

        Assert.Equal(count, window.Count);
    }

    [Theory]
    [InlineData(2, 50)]
    [InlineData(40, 20)]
    public void Flood_uses_the_cluster_fully_and_keeps_its_queue_short(int idleMilliseconds, int megabytesPerSecond)
    {
        Answer(idleMilliseconds, isHeldBack: false);

        var latencies = Flood(idleMilliseconds, megabytesPerSecond, TimeSpan.FromMinutes(1))[^20..];

        Assert.All(latencies, latency => Assert.InRange(latency, idleMilliseconds + 1, 1.3 * ((2 * idleMilliseconds) + 10)));
    }

    [Fact]
    public void Window_that_holds_nothing_back_does_not_grow()
    {
        Answer(milliseconds: 1, isHeldBack: false);

        Assert.Equal(InFlightWindow.BytesMin, window.Limit);
    }

    [Fact]
    public void Cluster_that_has_become_slower_for_good_is_used_fully_again()
    {
        Answer(milliseconds: 1, isHeldBack: false);

        Assert.Equal(40, Flood(idleMilliseconds: 40, megabytesPerSecond: 20, TimeSpan.FromMinutes(1))[^1]);
        Assert.InRange(Flood(idleMilliseconds: 40, megabytesPerSecond: 20, TimeSpan.FromMinutes(10))[^1], 41, 200);
    }

    // Growing by a quarter in each round, it would not let a burst of a few MiB leave before the requests' time is over.
    [Fact]
    public void Window_starts_larger_for_as_long_as_the_cluster_is_slow()
    {
        Answer(milliseconds: 2_000, isHeldBack: false);
        Assert.Equal(2 << 20, window.Limit);

        Answer(milliseconds: 1, isHeldBack: false);
        Assert.Equal(InFlightWindow.BytesMin, window.Limit);
    }

    [Fact]
    public void Window_of_a_distant_cluster_doubles_with_each_round_trip()
    {
        Flood(idleMilliseconds: 80, megabytesPerSecond: 100, TimeSpan.FromMilliseconds(3 * 80));

        Assert.Equal(8 * InFlightWindow.BytesMin, window.Limit);
    }

    // A latency above the idle one means that the cluster has a queue, and so works at its full rate.
    private List<double> Flood(int idleMilliseconds, int megabytesPerSecond, TimeSpan duration)
    {
        var latencies = new List<double>();
        var end = now + duration;
        while (now < end)
        {
            latencies.Add(Math.Max(idleMilliseconds, window.Limit / (megabytesPerSecond * 1e3)));
            now += TimeSpan.FromMilliseconds(latencies[^1]);
            for (var count = window.Limit / Size; count > 0; count--)
            {
                Answer(latencies[^1], isHeldBack: true);
            }
        }

        return latencies;
    }

    private void Answer(double milliseconds, bool isHeldBack) =>
        window.OnAnswer(Size, now - TimeSpan.FromMilliseconds(milliseconds), now, isHeldBack);
}
