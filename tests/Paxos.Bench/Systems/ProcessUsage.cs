using System.Diagnostics;
using System.Globalization;

namespace Paxos.Bench.Systems;

/// <summary>What a process takes, as the kernel counts it.</summary>
internal static class ProcessUsage
{
    /// <summary>Since its start, user and system.</summary>
    public static TimeSpan ProcessorTime(int id)
    {
        using var process = Process.GetProcessById(id);
        return process.TotalProcessorTime;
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
}
