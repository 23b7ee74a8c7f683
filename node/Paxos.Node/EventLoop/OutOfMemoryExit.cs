using System.Text;
using Microsoft.Win32.SafeHandles;
using Paxos.Node.Disk.Linux;
using Paxos.Node.Settings;
using Paxos.Node.Settings.Memory;
using Paxos.Node.Telemetry.Logging;

namespace Paxos.Node.EventLoop;

/// <summary>
/// Exits the process when memory runs out, on any thread and before any handler runs: the web server and gRPC would catch the exception
/// and continue with a half-finished link or call. Nothing can be allocated then, so the message is prepared at startup.
/// </summary>
internal static class OutOfMemoryExit
{
    /// <summary>Kubernetes copies this file into the pod's status, where the operator matches the start of the message.</summary>
    private const string TerminationLog = "/dev/termination-log";

    private static int exitingThreadId;

    public static string MessageFor(MemoryShares memory) =>
        $"Out of memory: the node stops. Its limit is {memory.Limit}"
        + (memory.StoreBytes > 0 ? $", which holds a store of {memory.StoreBytes >> 20} MiB" : "")
        + $". Raise {memory.Limit.SettingName}; then restart the node. Its data is intact.";

    public static void Install(MemoryShares memory)
    {
        var line = Encoding.UTF8.GetBytes($"paxos-node: {MessageFor(memory)}\n");
        var terminationLog = OpenTerminationLog();
        AppDomain.CurrentDomain.FirstChanceException += (_, thrown) =>
        {
            if (thrown.Exception is OutOfMemoryException)
            {
                ReportAndExit(line, terminationLog);
            }
        };
    }

    private static void ReportAndExit(byte[] line, SafeFileHandle? terminationLog)
    {
        var currentThreadId = Environment.CurrentManagedThreadId;
        var firstThreadId = Interlocked.CompareExchange(ref exitingThreadId, currentThreadId, 0);
        if (firstThreadId == 0)
        {
            StandardError.Write(line);
            if (terminationLog is not null)
            {
                LibC.Write(terminationLog, ref line[0], (nuint)line.Length, 0);
            }
        }
        else if (firstThreadId != currentThreadId)
        {
            // Other threads run out too, and must not terminate the process before the first one has said why.
            Thread.Sleep(2 * StandardError.Timeout);
        }

        LibC.Exit(NodeExitCode.Failed);
    }

    private static SafeFileHandle? OpenTerminationLog()
    {
        try
        {
            return File.Exists(TerminationLog) ? File.OpenHandle(TerminationLog, access: FileAccess.Write) : null;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}
