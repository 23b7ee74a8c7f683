using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Paxos.Api.Threading;
using Paxos.Node.Settings.Memory;

namespace Paxos.Node.Hosting;

/// <summary>
/// Sizes the young GC generation: how much is allocated between two garbage collections. A collection stops all workers, so its share of
/// the time limits what more cores can gain. The runtime reads the size only before the program begins, so a node that needs another one
/// re-executes itself.
/// </summary>
internal static partial class YoungGeneration
{
    /// <summary>The default size of generation 0; it must match the project file.</summary>
    private const long DefaultBytes = 8 << 20;

    /// <summary>Beyond this, pauses grow longer and their sum falls little.</summary>
    private const long BytesMax = 32 << 20;

    private const long BytesPerWorker = 4 << 20;
    private const int MemoryLimitDivisor = 64;
    private const nuint ExecutedPath = 31; // AT_EXECFN
    private const string CommandLine = "/proc/self/cmdline";

    private static readonly string[] Variables = ["DOTNET_GCgen0size", "DOTNET_GCGen0MaxBudget"];

    public static long ChooseBytes(int workers, long memoryLimit) =>
        Math.Clamp(Math.Min(workers * BytesPerWorker, memoryLimit / MemoryLimitDivisor), DefaultBytes, BytesMax);

    /// <summary>
    /// Returns if the size is right, was set by the user, or cannot be changed. To be called before the settings are read, which may come
    /// from a pipe. The process keeps its id, name, arguments and standard streams.
    /// </summary>
    public static void Resize()
    {
        // Only the native (AOT) build re-executes: a JIT build would pay for a second runtime start, and is not meant to be fast.
        if (RuntimeFeature.IsDynamicCodeSupported || Variables.Any(name => Environment.GetEnvironmentVariable(name) is not null))
        {
            return;
        }

        var bytes = ChooseBytes(WorkerThreads.Count, ProcessMemory.FindLimit(setting: null).Bytes);
        if (bytes == DefaultBytes || !File.Exists(CommandLine))
        {
            return;
        }

        // The counts differ where a loader or an emulator runs the program.
        var words = File.ReadAllText(CommandLine).Split('\0')[..^1];
        if (words.Length == Environment.GetCommandLineArgs().Length && Variables.All(name => SetVariable(name, $"{bytes:x}", 1) == 0))
        {
            _ = Execute(GetAuxiliaryValue(ExecutedPath), [.. words, null]);
        }
    }

    [LibraryImport("libc", EntryPoint = "setenv", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int SetVariable(string name, string value, int overwrite);

    [LibraryImport("libc", EntryPoint = "getauxval")]
    private static partial nuint GetAuxiliaryValue(nuint type);

    [LibraryImport("libc", EntryPoint = "execv", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Execute(nuint path, [In] string?[] arguments);
}
