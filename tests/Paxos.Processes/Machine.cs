using System.Globalization;
using System.Runtime.InteropServices;

namespace Paxos.Processes;

/// <summary>The machine that figures are from.</summary>
internal static class Machine
{
    /// <summary>Its processor, memory, kernel and .NET.</summary>
    public static string Describe()
    {
        var model = File.ReadLines("/proc/cpuinfo")
            .Where(line => line.StartsWith("model name", StringComparison.Ordinal))
            .Select(line => line[(line.IndexOf(':', StringComparison.Ordinal) + 1)..].Trim())
            .FirstOrDefault(RuntimeInformation.OSArchitecture.ToString());
        var memory = GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / (1024.0 * 1024 * 1024);
        var kernel = File.ReadAllText("/proc/sys/kernel/osrelease").Trim().Split('-')[0];
        return string.Create(
            CultureInfo.InvariantCulture,
            $"{Environment.ProcessorCount} cores ({model}), {memory:0.#} GiB, Linux {kernel}, "
            + $"{RuntimeInformation.FrameworkDescription}");
    }
}
