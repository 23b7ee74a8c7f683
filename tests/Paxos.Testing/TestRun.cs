using System.Globalization;

namespace Paxos.Testing;

/// <summary>What the environment asks of this run. By default it is short and repeatable, and a busy machine fails nothing.</summary>
public static class TestRun
{
    /// <summary>Whether <c>PAXOS_LONG_TESTS=1</c> is set, as by <c>./test.sh --all</c>.</summary>
    public static bool IsLong { get; } = Environment.GetEnvironmentVariable("PAXOS_LONG_TESTS") == "1";

    /// <summary>Why a long test is skipped; null in a long run.</summary>
    public static string? LongSkipReason => IsLong ? null : "It takes long; './test.sh --all' runs it.";

    /// <summary>The seed of random inputs: <c>PAXOS_SEED</c>, or 1.</summary>
    /// <exception cref="FormatException">The variable is no number from 0 to <see cref="int.MaxValue"/>.</exception>
    public static int Seed => Environment.GetEnvironmentVariable("PAXOS_SEED") switch
    {
        null or "" => 1,
        var text when int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var seed) => seed,
        var text => throw new FormatException($"PAXOS_SEED must be a number from 0 to {int.MaxValue}. It is '{text}'."),
    };

    /// <summary>Consecutive seeds from <see cref="Seed"/> on; 0 follows the largest.</summary>
    public static IReadOnlyList<int> Seeds(int count) => [.. Enumerable.Range(0, count).Select(offset => (Seed + offset) & int.MaxValue)];

    /// <summary>Asserts an upper bound on wall-clock time, in a long run only, because a busy machine can exceed any.</summary>
    /// <param name="what">What was timed, for the message.</param>
    public static void AssertTookAtMost(TimeSpan limit, TimeSpan elapsed, string what) =>
        Assert.True(!IsLong || elapsed <= limit, $"Took {elapsed.TotalSeconds:0.###} s, more than {limit.TotalSeconds} s: {what}.");
}
