using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Paxos.Api.Files;

/// <summary>
/// The only way in which the programs sync. .NET's own flush is banned, because it reports no failure: on a full share it returns as if the
/// bytes were stored.
/// </summary>
public static partial class DiskSync
{
    private const int CloseOnExec = 0x80000;
    private const int AccessDenied = 13;
    private const int InvalidArgument = 22;
    private const int NotSupported = 95;

    // The calls are looked up in the whole process, as a C program's are, so that a preloaded library can make them fail in a test.
    static DiskSync() => NativeLibrary.SetDllImportResolver(
        typeof(DiskSync).Assembly, (name, _, _) => name == "libc" ? NativeLibrary.GetMainProgramHandle() : 0);

    /// <summary>Makes what was written to a regular file durable.</summary>
    /// <exception cref="IOException">It may not be stored, so the file must not be used.</exception>
    public static void Sync(this FileStream file)
    {
        file.Flush();
        if (TrySync(file.SafeFileHandle, isDataOnly: false) is not 0 and var error)
        {
            throw Failure(file.Name, error);
        }
    }

    /// <summary>Makes the names in a folder durable, such as after a rename.</summary>
    /// <exception cref="IOException">They may not be stored.</exception>
    public static void SyncFolder(string path)
    {
        // .NET cannot open a directory.
        var descriptor = Open(path, CloseOnExec);
        var error = Marshal.GetLastPInvokeError();
        if (descriptor >= 0)
        {
            using var folder = new SafeFileHandle(descriptor, ownsHandle: true);
            error = TrySync(folder, isDataOnly: false);
        }

        // Some network file systems cannot sync a folder, and make names durable on their own. Nobody can sync one that is write-only.
        if (error is not (0 or InvalidArgument or NotSupported) && !(descriptor < 0 && error == AccessDenied))
        {
            throw Failure(path, error);
        }
    }

    /// <summary>Makes the name of a file durable.</summary>
    /// <inheritdoc cref="SyncFolder" path="/exception"/>
    public static void SyncName(string path) => SyncFolder(Path.GetDirectoryName(Path.GetFullPath(path))!);

    /// <summary>
    /// Calls <c>fsync(2)</c> or <c>fdatasync(2)</c>. An interrupted call is not repeated: the second one might not report what the first
    /// one has failed to write.
    /// </summary>
    /// <returns>0, or the number of the error.</returns>
    public static int TrySync(SafeFileHandle file, bool isDataOnly) =>
        (isDataOnly ? SyncData(file) : SyncAll(file)) == 0 ? 0 : Marshal.GetLastPInvokeError();

    private static IOException Failure(string path, int error) =>
        new($"{path} cannot be synced to its disk: {Marshal.GetPInvokeErrorMessage(error)}", error);

    [LibraryImport("libc", EntryPoint = "open", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Open(string path, int flags);

    [LibraryImport("libc", EntryPoint = "fsync", SetLastError = true)]
    private static partial int SyncAll(SafeFileHandle file);

    [LibraryImport("libc", EntryPoint = "fdatasync", SetLastError = true)]
    private static partial int SyncData(SafeFileHandle file);
}
