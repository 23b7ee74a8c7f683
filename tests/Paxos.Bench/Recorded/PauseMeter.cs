using System.Diagnostics;

namespace Paxos.Bench.Recorded;

/// <summary>
/// Measures the longest time in which a counter stood still while this machine ran. If a virtual machine was stopped by its host, the gap
/// counts as <see cref="Step"/> only, as it does in the nodes.
/// </summary>
internal sealed class PauseMeter
{
    private static readonly TimeSpan Step = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(5);

    public TimeSpan Longest { get; private set; }

    /// <summary>The time that it has left out.</summary>
    public TimeSpan StoodStill { get; private set; }

    /// <summary>Measures on the caller's thread until it is cancelled.</summary>
    public void Run(Func<long> counter, CancellationToken cancellationToken)
    {
        var clock = Stopwatch.StartNew();
        var count = counter();
        var before = TimeSpan.Zero;
        var pause = TimeSpan.Zero;
        while (!cancellationToken.WaitHandle.WaitOne(LookInterval))
        {
            var elapsed = clock.Elapsed - before;
            var now = counter();
            var counted = elapsed < Step ? elapsed : Step;
            before = before + elapsed;
            StoodStill = StoodStill + elapsed - counted;
            pause = pause + counted;
            Longest = pause > Longest ? pause : Longest;
            (count, pause) = (now, now == count ? pause : TimeSpan.Zero);
        }
    }
}
