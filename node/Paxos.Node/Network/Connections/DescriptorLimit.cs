using System.Runtime.InteropServices;

namespace Paxos.Node.Network.Connections;

/// <summary>The number of descriptors that this process may have (<c>RLIMIT_NOFILE</c>): one for each connection and open file.</summary>
internal static partial class DescriptorLimit
{
    private const int OpenFiles = 7; // RLIMIT_NOFILE, the same on x86-64 and arm64

    /// <summary>Raises the soft limit to the hard one, and returns the result.</summary>
    public static long Raise()
    {
        if (Get(OpenFiles, out var limit) != 0)
        {
            return long.MaxValue;
        }

        // The soft limit is only a default, for programs that cannot handle high descriptor numbers.
        var raised = limit with { Soft = limit.Hard };
        return (long)Math.Min(long.MaxValue, limit.Soft < limit.Hard && Set(OpenFiles, in raised) == 0 ? raised.Soft : limit.Soft);
    }

    [LibraryImport("libc", EntryPoint = "getrlimit")]
    private static partial int Get(int resource, out Limit limit);

    [LibraryImport("libc", EntryPoint = "setrlimit")]
    private static partial int Set(int resource, in Limit limit);

    [StructLayout(LayoutKind.Sequential)]
    private record struct Limit(ulong Soft, ulong Hard);
}
