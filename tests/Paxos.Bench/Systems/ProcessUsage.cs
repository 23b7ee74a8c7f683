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

    /// <summary>The pages of files that it has changed since its start, in bytes.</summary>
    public static long WrittenBytes(int id) => long.Parse(
        File.ReadLines($"/proc/{id}/io").First(line => line.StartsWith("write_bytes:", StringComparison.Ordinal))["write_bytes:".Length..],
        CultureInfo.InvariantCulture);

    /// <summary>Resident memory, shared pages included.</summary>
    public static double ResidentMebibytes(int id)
    {
        using var process = Process.GetProcessById(id);
        return process.WorkingSet64 / 1024.0 / 1024;
    }
}
