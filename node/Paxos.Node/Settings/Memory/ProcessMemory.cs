using System.Globalization;
using Paxos.Consensus.Reports;

namespace Paxos.Node.Settings.Memory;

/// <summary>Finds the process's memory limit, and applies it to the garbage collector.</summary>
internal static class ProcessMemory
{
    private static readonly string[] HeapVariables = ["DOTNET_GCHeapHardLimit", "DOTNET_GCHeapHardLimitPercent"];

    /// <summary>Finds the limit. It is read once: a process keeps its shares for as long as it runs.</summary>
    /// <param name="setting">Bytes of <c>memory-mebibytes</c>.</param>
    public static MemoryLimit FindLimit(long? setting)
    {
        var available = GC.GetGCMemoryInfo().TotalAvailableMemoryBytes;
        var hasHeapLimit = HeapVariables.Any(name => Environment.GetEnvironmentVariable(name) is not (null or "" or "0"));
        var container = ControlGroup.FindMemoryLimit(Read);
        return MemoryLimit.Choose(setting, container, hasHeapLimit ? available : null, MachineBytes() ?? available);
    }

    /// <summary>
    /// Sets the GC's hard limit, so that the process gets an OutOfMemoryException instead of being killed silently by the kernel. Without a
    /// configured or container limit, the GC adapts to the machine's free memory by itself.
    /// </summary>
    public static void LimitHeap(MemoryLimit limit)
    {
        if (limit.Source is MemorySource.Setting or MemorySource.Container)
        {
            SetHeapLimit(limit.HeapBytes);
        }
    }

    /// <summary>Lowers the heap limit by the native memory in use, so that garbage does not fill the container.</summary>
    public static void LeaveOutsideHeap(MemoryLimit limit, long bytes)
    {
        if (limit.Source == MemorySource.Container && !TrySetHeapLimit(limit.HeapBytes - bytes))
        {
            // The runtime rejects a limit below its committed memory, which includes garbage. So collect, and retry.
            GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
            TrySetHeapLimit(limit.HeapBytes - bytes);
        }
    }

    private static bool TrySetHeapLimit(long bytes)
    {
        try
        {
            SetHeapLimit(bytes);
            return true;
        }
        catch (InvalidOperationException)
        {
            return false;
        }
    }

    private static void SetHeapLimit(long bytes)
    {
        AppContext.SetData("GCHeapHardLimit", (ulong)bytes);
        GC.RefreshMemoryLimit();
    }

    private static long? MachineBytes() =>
        Read("/proc/meminfo")?.Split([' ', '\n'], 4, StringSplitOptions.RemoveEmptyEntries) is ["MemTotal:", var kibibytes, ..]
            ? long.Parse(kibibytes, CultureInfo.InvariantCulture) << 10
            : null;

    private static string? Read(string path)
    {
        try
        {
            return File.Exists(path) ? File.ReadAllText(path) : null;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}
