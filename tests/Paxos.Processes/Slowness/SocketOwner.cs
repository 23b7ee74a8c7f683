using System.Net;

namespace Paxos.Processes.Slowness;

/// <summary>Tells which process has opened a connection. On loopback all callers have the same address.</summary>
internal static class SocketOwner
{
    private const int LocalColumn = 1;
    private const int RemoteColumn = 2;
    private const int InodeColumn = 9;

    // .NET connects to IPv4 addresses with IPv6 sockets where the machine has those.
    private static readonly string[] Tables = ["/proc/net/tcp6", "/proc/net/tcp"];

    /// <summary>Whether a process holds the socket that is connected from one port to another; false if either is gone.</summary>
    public static bool Holds(int processId, IPEndPoint from, IPEndPoint to)
    {
        var links = Tables.Where(File.Exists).SelectMany(File.ReadLines)
            .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .Where(row => HasPort(row[LocalColumn], from) && HasPort(row[RemoteColumn], to))
            .Select(row => $"socket:[{row[InodeColumn]}]")
            .ToHashSet();
        try
        {
            return new DirectoryInfo($"/proc/{processId}/fd").EnumerateFileSystemInfos().Any(file => links.Contains(TargetOf(file)));
        }
        catch (Exception gone) when (gone is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    // Another descriptor that is closed meanwhile must not end the search.
    private static string TargetOf(FileSystemInfo descriptor)
    {
        try
        {
            return descriptor.LinkTarget ?? "";
        }
        catch (IOException)
        {
            return "";
        }
    }

    private static bool HasPort(string column, IPEndPoint address) => column.EndsWith($":{address.Port:X4}", StringComparison.Ordinal);
}
