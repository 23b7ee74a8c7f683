using System.CommandLine;
using Paxos.Api.Text;
using Paxos.Cli.CommandLine;

namespace Paxos.Node.Tests.Cli;

public sealed class DurationTextTests
{
    [Theory]
    [InlineData("10s", 10_000)]
    [InlineData("500ms", 500)]
    [InlineData("1m", 60_000)]
    [InlineData("1.5m", 90_000)]
    [InlineData("24h", 86_400_000)]
    [InlineData("0s", 0)]
    [InlineData("0", 0)]
    [InlineData("1m30s", 90_000)]
    [InlineData("1h0m0.5s", 3_600_500)]
    [InlineData("100us", 0.1)]
    [InlineData("100\u00B5s", 0.1)]
    [InlineData("100\u03BCs", 0.1)]
    [InlineData("25h", 90_000_000)]
    [InlineData("1ns", 0.0001)]
    public void Numbers_with_units_are_durations(string text, double milliseconds)
    {
        Assert.True(DurationText.TryParse(text, out var duration));
        Assert.Equal(milliseconds, duration.TotalMilliseconds);
    }

    [Theory]
    [InlineData("")]
    [InlineData("10")]
    [InlineData("s")]
    [InlineData("-1s")]
    [InlineData("1 s")]
    [InlineData("1d")]
    [InlineData("1m30")]
    [InlineData("1.2.3s")]
    [InlineData("m1s")]
    [InlineData("1e9s")]
    [InlineData("99999999999999999999999h")]
    public void Anything_else_is_no_duration(string text) => Assert.False(DurationText.TryParse(text, out _));

    [Theory]
    [InlineData("24h", true)]
    [InlineData("25h", false)]
    [InlineData("23h61m", false)]
    public void An_option_takes_at_most_a_day(string text, bool isTaken)
    {
        var command = new Command("wait") { TypedOptions.Duration("--for", "How long.") };

        Assert.Equal(isTaken, command.Parse(["--for", text]).Errors.Count == 0);
    }

    [Theory]
    [InlineData(-5, "0s")]
    [InlineData(59, "59s")]
    [InlineData(303, "5m3s")]
    [InlineData(7_500, "2h5m")]
    [InlineData(187_200, "2d4h")]
    public void Ages_have_their_two_largest_units(int seconds, string age) =>
        Assert.Equal(age, DurationText.FormatAge(TimeSpan.FromSeconds(seconds)));
}
