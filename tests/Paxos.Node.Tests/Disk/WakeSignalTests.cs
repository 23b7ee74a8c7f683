using System.Diagnostics;
using Paxos.Node.Disk.Linux;

namespace Paxos.Node.Tests.Disk;

public sealed class WakeSignalTests
{
    private readonly WakeSignal signal = new();

    [Fact]
    public void A_signal_before_the_wait_ends_it_at_once()
    {
        signal.Wake();

        signal.Wait(Timeout.InfiniteTimeSpan);
    }

    [Fact]
    public void One_signal_ends_one_wait()
    {
        const int Waits = 20;
        var timeout = TimeSpan.FromMilliseconds(5);
        for (var wake = 0; wake <= Waits; wake++)
        {
            signal.Wake();
        }

        signal.Wait(Timeout.InfiniteTimeSpan);
        var watch = Stopwatch.StartNew();
        for (var wait = 0; wait < Waits; wait++)
        {
            signal.Wait(timeout);
        }

        // A signal that stayed set, or wakes that added up, would end all of these waits at once. An interrupt may end a few early.
        Assert.InRange(watch.Elapsed, timeout * Waits / 2, TimeSpan.MaxValue);
    }

    /// <summary>Each thread sleeps until the other has woken it, so a single signal that is lost stops both for ever.</summary>
    [Fact]
    public void No_signal_is_lost()
    {
        const int Rounds = 20_000;
        var other = new WakeSignal();
        var asked = 0;
        var answered = 0;
        var answering = new Thread(() =>
        {
            for (var round = 1; round <= Rounds; round++)
            {
                WaitFor(signal, () => Volatile.Read(ref asked) == round);
                Volatile.Write(ref answered, round);
                other.Wake();
            }
        });
        answering.Start();

        for (var round = 1; round <= Rounds; round++)
        {
            Volatile.Write(ref asked, round);
            signal.Wake();
            WaitFor(other, () => Volatile.Read(ref answered) == round);
        }

        answering.Join();
        Assert.Equal(Rounds, answered);
    }

    private static void WaitFor(WakeSignal signal, Func<bool> isThere)
    {
        while (!isThere())
        {
            signal.Wait(Timeout.InfiniteTimeSpan);
        }
    }
}
