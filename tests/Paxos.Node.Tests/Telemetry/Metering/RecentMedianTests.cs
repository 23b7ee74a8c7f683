using Microsoft.Extensions.Time.Testing;
using Paxos.Node.Telemetry.Metering;

namespace Paxos.Node.Tests.Telemetry.Metering;

public sealed class RecentMedianTests
{
    private readonly FakeTimeProvider clock = new();
    private readonly RecentMedian recent;

    public RecentMedianTests() => recent = new RecentMedian(TimeSpan.FromMinutes(1), clock);

    [Theory]
    [InlineData(null)]
    [InlineData(2, 2)]
    [InlineData(null, 700, 700)]
    [InlineData(700, 700, 700, 700)]
    [InlineData(2, 2, 2, 9_000, 2, 9_000)]
    [InlineData(700, 2, 2, 2, 2, 2, 2, 700, 700, 700)]
    [InlineData(2, 700, 700, 700, 700, 700, 700, 2, 2, 2)]
    public void A_change_shows_in_its_third_second_and_an_outlier_never(int? expected, params int[] milliseconds)
    {
        AddOneASecond(milliseconds);

        Assert.Equal(expected, (int?)recent.Read()?.TotalMilliseconds);
    }

    [Fact]
    public void A_burst_counts_as_one_measurement()
    {
        AddOneASecond(2, 2);

        Enumerable.Repeat(TimeSpan.FromSeconds(5), 100).ToList().ForEach(recent.Add);

        Assert.Equal(TimeSpan.FromMilliseconds(2), recent.Read());
    }

    [Fact]
    public void Old_measurements_are_forgotten_without_new_ones()
    {
        AddOneASecond(700, 700, 700);

        clock.Advance(TimeSpan.FromMinutes(1));

        Assert.Null(recent.Read());
    }

    private void AddOneASecond(params int[] milliseconds)
    {
        foreach (var duration in milliseconds)
        {
            recent.Add(TimeSpan.FromMilliseconds(duration));
            clock.Advance(TimeSpan.FromSeconds(1));
        }
    }
}
