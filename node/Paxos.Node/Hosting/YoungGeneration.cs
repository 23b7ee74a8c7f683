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

    /// <summary>Above this size, each GC pause gets longer while the total pause time barely falls.</summary>
    private const long BytesMax = 32 << 20;

    private const long BytesPerWorker = 4 << 20;
    private const int MemoryLimitDivisor = 64;
    private const nuint ExecutablePathKey = 31; // AT_EXECFN
    private const string CommandLinePath = "/proc/self/cmdline";

    private static readonly string[] GcVariables = ["DOTNET_GCgen0size", "DOTNET_GCGen0MaxBudget"];

    public static long ChooseBytes(int workers, long memoryLimit) =>
        Math.Clamp(Math.Min(workers * BytesPerWorker, memoryLimit / MemoryLimitDivisor), DefaultBytes, BytesMax);

    /// <summary>
    /// Re-executes the process with the chosen size, keeping its id, name, arguments and standard streams. Does nothing if the size is
    /// right, was set by the user, or cannot be changed. Call it before reading the settings, which may come from a pipe.
    /// </summary>
    public static void Resize()
    {
        // Only the native (AOT) build re-executes: a JIT build would pay for a second runtime start, and is not meant to be fast.
        if (RuntimeFeature.IsDynamicCodeSupported || GcVariables.Any(name => Environment.GetEnvironmentVariable(name) is not null))
        {
            return;
        }

        var bytes = ChooseBytes(WorkerThreads.Count, ProcessMemory.FindLimit(setting: null).Bytes);
        if (bytes == DefaultBytes || !File.Exists(CommandLinePath))
        {
            return;
        }

        // Do not re-execute under a loader or an emulator, which adds its own arguments to the command line.
        var argv = File.ReadAllText(CommandLinePath).Split('\0')[..^1];
        if (argv.Length == Environment.GetCommandLineArgs().Length && GcVariables.All(name => NativeEnvironment.TrySet(name, $"{bytes:x}")))
        {
            _ = Execute(GetAuxiliaryValue(ExecutablePathKey), [.. argv, null]);
        }
    }

    [LibraryImport("libc", EntryPoint = "getauxval")]
    private static partial nuint GetAuxiliaryValue(nuint type);

    [LibraryImport("libc", EntryPoint = "execv", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Execute(nuint path, [In] string?[] arguments);
}
