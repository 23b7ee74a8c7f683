using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Paxos.Node.Disk.Linux;

/// <summary>
/// Lets one thread sleep until another wakes it, by Linux's <c>futex(2)</c>: one system call to sleep, one to wake, and none if no thread
/// sleeps. Every store write wakes a journal thread, and .NET's <c>Monitor</c> needs five system calls for that.
/// </summary>
internal sealed unsafe partial class WakeSignal
{
    private const int Idle = 0;
    private const int Signalled = 1;
    private const int Waiting = 2;

    private const int WaitPrivate = 128;
    private const int WakePrivate = 129;

    private static readonly nint FutexCall = RuntimeInformation.ProcessArchitecture switch
    {
        Architecture.X64 => 202,
        Architecture.Arm64 => 98,
        var other => throw new PlatformNotSupportedException($"The node runs on x86-64 and arm64. This is {other}."),
    };

    // Pinned: the kernel is given its address.
    private readonly int[] state = GC.AllocateArray<int>(1, pinned: true);

    private int* Address => (int*)Unsafe.AsPointer(ref state[0]);

    /// <summary>Ends the wait of the thread that sleeps, or the next wait if none does.</summary>
    public void Wake()
    {
        if (Interlocked.Exchange(ref state[0], Signalled) == Waiting)
        {
            _ = SystemCall(FutexCall, Address, WakePrivate, 1, null);
        }
    }

    /// <summary>
    /// Sleeps until <see cref="Wake"/> is called or the time is over. It may return earlier, so the caller must check again what it waits
    /// for. For one thread.
    /// </summary>
    /// <param name="time">How long at most; <see cref="Timeout.InfiniteTimeSpan"/> for no limit.</param>
    public void Wait(TimeSpan time)
    {
        if (Interlocked.CompareExchange(ref state[0], Waiting, Idle) == Idle)
        {
            var (seconds, ticks) = Math.DivRem(time.Ticks, TimeSpan.TicksPerSecond);
            var limit = new Timespec(seconds, ticks * TimeSpan.NanosecondsPerTick);

            // Woken, interrupted and timed out are the same to the caller.
            _ = SystemCall(FutexCall, Address, WaitPrivate, Waiting, time == Timeout.InfiniteTimeSpan ? null : &limit);
        }

        // This may clear a newer signal, which is harmless: the caller checks its state only now, and the sender has changed it before.
        Interlocked.Exchange(ref state[0], Idle);
    }

    [LibraryImport("libc", EntryPoint = "syscall")]
    private static partial nint SystemCall(nint number, int* address, nint operation, nint value, Timespec* timeout);

    private readonly record struct Timespec(long Seconds, long Nanoseconds);
}
