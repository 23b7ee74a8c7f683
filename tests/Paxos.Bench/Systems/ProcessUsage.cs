using System.Diagnostics;
using System.Globalization;
using System.Runtime.InteropServices;

namespace Paxos.Bench.Systems;

/// <summary>What a process takes, as the kernel counts it.</summary>
internal static partial class ProcessUsage
{
    /// <summary>Since its start, user and system. The process's clock is exact, whereas /proc counts in steps of 10 ms.</summary>
    /// <exception cref="ArgumentException">There is no such process.</exception>
    public static TimeSpan ProcessorTime(int id)
    {
        Span<long> time = stackalloc long[2];
        return FindClock(id, out var clock) == 0 && ReadClock(clock, time) == 0
            ? TimeSpan.FromSeconds(time[0]) + TimeSpan.FromTicks(time[1] / TimeSpan.NanosecondsPerTick)
            : throw new ArgumentException($"There is no process {id}.", nameof(id));
    }

    /// <summary>The processor time of all processes that this one has started and seen end.</summary>
    public static TimeSpan TimeOfEndedChildren()
    {
        // A struct rusage begins with the user's and the system's time, each in seconds and microseconds.
        const int Children = -1;
        Span<long> usage = stackalloc long[18];
        return ReadUsage(Children, usage) == 0
            ? TimeSpan.FromSeconds(usage[0] + usage[2], microseconds: usage[1] + usage[3])
            : throw new InvalidOperationException("getrusage has failed.");
    }

    /// <summary>One of its counters of input and output.</summary>
    public static long ReadCounter(int id, string counter) => long.Parse(
        File.ReadLines($"/proc/{id}/io").Select(line => line.Split(": ")).First(line => line[0] == counter)[1],
        CultureInfo.InvariantCulture);

    /// <summary>Resident memory, shared pages included.</summary>
    public static double ResidentMebibytes(int id)
    {
        using var process = Process.GetProcessById(id);
        return process.WorkingSet64 / 1024.0 / 1024;
    }

    [LibraryImport("libc", EntryPoint = "clock_getcpuclockid")]
    private static partial int FindClock(int process, out int clock);

    [LibraryImport("libc", EntryPoint = "clock_gettime")]
    private static partial int ReadClock(int clock, Span<long> time);

    [LibraryImport("libc", EntryPoint = "getrusage")]
    private static partial int ReadUsage(int who, Span<long> usage);
}
