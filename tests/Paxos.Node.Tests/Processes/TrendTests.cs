using Paxos.Processes;

namespace Paxos.Node.Tests.Processes;

public sealed class TrendTests
{
    [Fact]
    public void Steady_growth_is_not_level() => Assert.False(Of(round => 50 + (round / 4.0)).IsLevel(noise: 1));

    [Fact]
    public void Growth_that_begins_late_is_not_level() => Assert.False(Of(round => Math.Max(300, 2 * (round - 150))).IsLevel(noise: 1));

    [Fact]
    public void Growth_that_ends_halfway_is_level() => Assert.True(Of(round => Math.Min(round, 200)).IsLevel(noise: 0));

    [Fact]
    public void What_fills_and_is_emptied_again_is_level() => Assert.True(Of(round => 20 + (round % 7)).IsLevel(noise: 0));

    [Fact]
    public void A_long_cycle_is_level_only_by_its_peaks()
    {
        Assert.False(Of(round => round % 70).IsLevel(noise: 0));
        Assert.True(Of(round => round % 70, Trend.Peak).IsLevel(noise: 0));
    }

    [Fact]
    public void A_leak_below_a_cycle_raises_its_peaks() =>
        Assert.False(Of(round => (round % 70) + (round / 4.0), Trend.Peak).IsLevel(noise: 1));

    [Fact]
    public void Three_samples_have_no_trend() => Assert.Null(Trend.Of([1, 2, 3], Trend.Median));

    private static Trend Of(Func<int, double> sample, Func<IEnumerable<double>, double>? summary = null) =>
        Trend.Of([.. Enumerable.Range(0, 400).Select(sample)], summary ?? Trend.Median)!;
}
