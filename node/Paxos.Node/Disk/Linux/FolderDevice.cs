using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Paxos.Node.Disk.Linux;

/// <summary>Checks whether two folders are on the same device.</summary>
internal static class FolderDevice
{
    // The offset of the major and minor device number in struct statx, which every call fills in.
    private const int DeviceOffset = 136;

    /// <summary>Also false if either device cannot be determined.</summary>
    public static bool IsSame(string first, string second) => FindDeviceId(first) is { } device && device == FindDeviceId(second);

    private static ulong? FindDeviceId(string path)
    {
        // statx ignores the directory descriptor for an absolute path.
        using var noDirectory = new SafeFileHandle(-1, ownsHandle: false);
        Span<byte> statx = stackalloc byte[LibC.StatusBytes];
        return LibC.Status(noDirectory, Path.GetFullPath(path), 0, 0, ref MemoryMarshal.GetReference(statx)) == 0
            ? MemoryMarshal.Read<ulong>(statx[DeviceOffset..])
            : null;
    }
}
