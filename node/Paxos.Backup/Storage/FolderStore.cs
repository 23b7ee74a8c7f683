using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Paxos.Backup.Storage;

/// <summary>Objects as files below a folder, which only their owner reads. Several processes may write there at once.</summary>
public sealed partial class FolderStore(string root) : IObjectStore
{
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;
    private const string Unfinished = ".unfinished";

    public void Write(string name, ArraySegment<byte> content) => Run("written", name, path =>
    {
        var folder = Path.GetDirectoryName(path)!;
        CreateFolder(folder);
        var draft = $"{CreateFolder(Path.Combine(root, Unfinished))}/{Guid.NewGuid():N}";
        try
        {
            var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write, BufferSize = 0 };
            if (!OperatingSystem.IsWindows())
            {
                options.UnixCreateMode = OwnerOnly;
            }

            using (var file = new FileStream(draft, options))
            {
                file.Write(content);
                file.Flush(flushToDisk: true);
            }

            File.Move(draft, path, overwrite: true);
            SyncFolder(folder);
        }
        finally
        {
            File.Delete(draft);
        }

        return true;
    });

    public byte[]? Read(string name) => Run("read", name, path =>
    {
        try
        {
            using var file = File.OpenRead(path);
            var content = new byte[ObjectSize.Check(path, file.Length)];
            file.ReadExactly(content);
            return content;
        }
        catch (IOException absent) when (absent is FileNotFoundException or DirectoryNotFoundException)
        {
            return null;
        }
    });

    public IEnumerable<string> List(string folder, string after = "") => Run("listed", folder, path =>
    {
        try
        {
            return new DirectoryInfo(path).EnumerateFileSystemInfos()
                .Select(entry => entry is DirectoryInfo ? $"{entry.Name}/" : entry.Name)
                .Where(name => string.CompareOrdinal(name, after) > 0).Order(StringComparer.Ordinal).ToList();
        }
        catch (DirectoryNotFoundException) when (!File.Exists(root))
        {
            return [];
        }
    });

    public void Delete(string name) => Run("deleted", name, path =>
    {
        // S3 has no folders, so none stays empty here. Drafts of killed writers go on the same occasion.
        var (folder, drafts) = (new DirectoryInfo(Path.GetDirectoryName(path)!), new DirectoryInfo(Path.Combine(root, Unfinished)));
        FileInfo[] files = [new(path), .. drafts.Exists ? drafts.GetFiles().Where(IsAbandoned) : []];
        Array.ForEach(Array.FindAll(files, file => file.Exists), file => file.Delete());
        if (folder.Exists && !folder.EnumerateFileSystemInfos().Any())
        {
            folder.Delete();
        }

        return true;
    });

    public void Dispose()
    {
    }

    private static bool IsAbandoned(FileInfo draft) => draft.LastWriteTimeUtc < DateTime.UtcNow.AddDays(-1);

    private static string CreateFolder(string path)
    {
        if (!Directory.Exists(path))
        {
            var parent = CreateFolder(Path.GetDirectoryName(path)!);
            Directory.CreateDirectory(path);
            SyncFolder(parent);
        }

        return path;
    }

    // .NET opens no folder. Some network file systems sync none, and make a name durable by themselves.
    private static void SyncFolder(string path)
    {
        const int CloseOnExec = 0x80000;
        if (OperatingSystem.IsLinux() && Open(path, CloseOnExec) is >= 0 and var descriptor)
        {
            using var folder = new SafeFileHandle(descriptor, ownsHandle: true);
            RandomAccess.FlushToDisk(folder);
        }
    }

    private TResult Run<TResult>(string verb, string name, Func<string, TResult> call)
    {
        try
        {
            return call(Path.Combine(root, name));
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new BackupException(
                $"{Path.Combine(root, name)} cannot be {verb}: {failure.Message.TrimEnd('.')}. Check that {root} is a folder that is "
                + "mounted, has space, and belongs to this program's user.",
                failure);
        }
    }

    [LibraryImport("libc", EntryPoint = "open", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Open(string path, int flags);
}

/// <summary>No object that a learner writes is larger, so nothing larger is read into memory.</summary>
public static class ObjectSize
{
    public const int BytesMax = 32 << 20;

    /// <exception cref="DamagedArchiveException">It is too large.</exception>
    public static int Check(string name, long bytes) => bytes is >= 0 and <= BytesMax
        ? (int)bytes
        : throw new DamagedArchiveException($"{name} is damaged: it has {bytes} bytes, and an object has at most {BytesMax}.");
}
