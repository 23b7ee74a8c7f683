using System.Diagnostics;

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

    /// <summary>Resident memory, shared pages included.</summary>
    public static double ResidentMebibytes(int id)
    {
        using var process = Process.GetProcessById(id);
        return process.WorkingSet64 / 1024.0 / 1024;
    }
}
