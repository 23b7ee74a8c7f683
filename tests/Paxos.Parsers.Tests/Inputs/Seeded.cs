using CsCheck;

namespace Paxos.Parsers.Tests.Inputs;

/// <summary>CsCheck with values fixed by the run's seed. Its own fixes only the first value, and leaves the rest to chance.</summary>
internal static class Seeded
{
    // Shrinking tries this many values, and runs only those that are smaller than the one that has failed.
    private const int ShrinkingTries = 20_000;

    /// <summary>Values that are the same whatever the run's seed.</summary>
    public static List<TValue> Values<TValue>(Gen<TValue> values, int count)
    {
        var random = new PCG(1, 1);
        return [.. Enumerable.Range(0, count).Select(_ => values.Generate(random, null, out var _))];
    }

    /// <summary>Checks a property, and reports a failure with the smallest value that CsCheck finds for it.</summary>
    public static void ForAll<TValue>(Gen<TValue> values, int count, Action<TValue> check, Func<TValue, string>? print = null)
    {
        var random = new PCG(1, (ulong)TestRun.Seed);
        for (var index = 0; index < count; index++)
        {
            var state = random.ToString();
            var value = values.Generate(random, null, out _);
            if (Record.Exception(() => check(value)) is { } failure)
            {
                values.Sample(check, seed: state, iter: ShrinkingTries, threads: 1, print: print);
                Assert.Fail($"With PAXOS_SEED={TestRun.Seed} a value has failed once, and not again: {print?.Invoke(value)}\n{failure}");
            }
        }
    }
}
