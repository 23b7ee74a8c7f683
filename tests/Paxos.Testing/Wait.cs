using System.Diagnostics;

namespace Paxos.Testing;

/// <summary>Polls for a condition that no task or event announces.</summary>
public static class Wait
{
    private static readonly TimeSpan DefaultInterval = TimeSpan.FromMilliseconds(10);

    /// <summary>Waits until a condition holds. An exception from the condition ends the wait.</summary>
    /// <param name="what">The condition in words, for the message: "the node answers".</param>
    /// <param name="limit">One of <see cref="TimeLimits"/>; by default <see cref="TimeLimits.Process"/>.</param>
    /// <param name="interval">The pause between two polls; by default 10 ms. A costly condition needs a longer one.</param>
    /// <param name="evidence">Logs or state for the message; called only after a timeout.</param>
    /// <exception cref="TimeoutException">The condition does not hold within the limit.</exception>
    public static async Task UntilAsync(
        string what, Func<Task<bool>> holds, TimeSpan? limit = null, TimeSpan? interval = null, Func<Task<string>>? evidence = null)
    {
        limit ??= TimeLimits.Process;
        var clock = Stopwatch.StartNew();
        while (!await holds())
        {
            if (clock.Elapsed > limit)
            {
                throw TimedOut(what, limit.Value, evidence is null ? "" : await evidence());
            }

            await Task.Delay(interval ?? DefaultInterval);
        }
    }

    /// <summary>The same, for a synchronous condition.</summary>
    public static Task UntilAsync(
        string what, Func<bool> holds, TimeSpan? limit = null, TimeSpan? interval = null, Func<Task<string>>? evidence = null) =>
        UntilAsync(what, () => Task.FromResult(holds()), limit, interval, evidence);

    /// <summary>Blocks the thread until a condition holds, for callers that cannot await.</summary>
    /// <exception cref="TimeoutException">It does not hold within <see cref="TimeLimits.Process"/>.</exception>
    public static void Until(string what, Func<bool> holds)
    {
        if (!SpinWait.SpinUntil(holds, TimeLimits.Process))
        {
            throw TimedOut(what, TimeLimits.Process, evidence: "");
        }
    }

    private static TimeoutException TimedOut(string what, TimeSpan limit, string evidence) =>
        new($"Not within {limit.TotalSeconds} s: {what}.\n{evidence}".TrimEnd());
}
