using Paxos.Api.Files;

namespace Paxos.Backup.Storage;

/// <summary>An object store in a folder, with files that only their owner can read. Several processes may write to it at once.</summary>
public sealed class FolderStore(string root) : IObjectStore
{
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;
    private const string TemporaryFolderName = ".unfinished";

    // Page sizes of a listing. The first holds a day's log segments, which is usually enough. Later pages grow, because each page takes a
    // scan of the whole folder.
    private const int FirstPageNames = 10_000;
    private const int PageNamesMax = 160_000;

    private const int ReadOnlyErrno = 30;

    public bool IsFolder => true;

    public void Write(string name, ArraySegment<byte> content) => WrapIoErrors("written", name, path =>
    {
        var folder = Path.GetDirectoryName(path)!;
        CreateFolder(folder);
        var temporaryFile = $"{CreateFolder(Path.Combine(root, TemporaryFolderName))}/{Guid.NewGuid():N}";
        try
        {
            var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write, BufferSize = 0 };
            if (!OperatingSystem.IsWindows())
            {
                options.UnixCreateMode = OwnerOnly;
            }

            using (var file = new FileStream(temporaryFile, options))
            {
                file.Write(content);
                file.Sync();
            }

            File.Move(temporaryFile, path, overwrite: true);
            DiskSync.SyncFolder(folder);
        }
        finally
        {
            File.Delete(temporaryFile);
        }

        return true;
    });

    public byte[]? Read(string name) => WrapIoErrors("read", name, path =>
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

    public IEnumerable<string> List(string folder, string after = "")
    {
        for (var pageSize = FirstPageNames; ; pageSize = Math.Min(2 * pageSize, PageNamesMax))
        {
            var page = ReadPage(folder, after, pageSize);
            foreach (var name in page)
            {
                yield return name;
            }

            if (page.Length < pageSize)
            {
                yield break;
            }

            after = page[^1];
        }
    }

    public IEnumerable<(string Name, long? Bytes)> ListWithSizes(string folder, string after = "") => List(folder, after).Select(name =>
        (name, WrapIoErrors("listed", folder + name, path => new FileInfo(path) is { Exists: true } file ? file.Length : (long?)null)));

    public void Delete(string name) => WrapIoErrors("deleted", name, path =>
    {
        // Empty folders are removed, since S3 has no empty folders. Temporary files of killed writers are cleaned up too.
        var folder = new DirectoryInfo(Path.GetDirectoryName(path)!);
        var temporaryFolder = new DirectoryInfo(Path.Combine(root, TemporaryFolderName));
        FileInfo[] files = [new(path), .. temporaryFolder.Exists ? temporaryFolder.GetFiles().Where(IsAbandoned) : []];
        Array.ForEach(Array.FindAll(files, file => file.Exists), file => file.Delete());
        for (var depth = name.Count('/'); depth > 0 && folder.Exists && !folder.EnumerateFileSystemInfos().Any(); depth--)
        {
            folder.Delete();
            folder = folder.Parent!;
        }

        return true;
    });

    public void Dispose()
    {
    }

    private static bool IsAbandoned(FileInfo temporaryFile) => temporaryFile.LastWriteTimeUtc < DateTime.UtcNow.AddDays(-1);

    public static string CreateFolder(string path)
    {
        if (!Directory.Exists(path))
        {
            var parent = CreateFolder(Path.GetDirectoryName(path)!);
            Directory.CreateDirectory(path);
            DiskSync.SyncFolder(parent);
        }

        return path;
    }

    private string[] ReadPage(string folder, string after, int pageSize) => WrapIoErrors("listed", folder, path =>
    {
        try
        {
            return FolderListing.ReadPage(path, after, pageSize);
        }
        catch (DirectoryNotFoundException) when (!File.Exists(root))
        {
            return [];
        }
    });

    private string Advise(Exception failure) => failure switch
    {
        UnauthorizedAccessException =>
            "Only the owner of an archive's files may use them. Run this as that user, "
            + $"or make this program's user the owner of {root} with chown -R.",
        { HResult: ReadOnlyErrno } => "Mount the archive's volume read-write. "
            + $"Under systemd, add ReadWritePaths={root} with 'systemctl edit paxos-node'.",
        _ => $"Check that {root} is a folder that is mounted, has space, and belongs to this program's user.",
    };

    private TResult WrapIoErrors<TResult>(string action, string name, Func<string, TResult> call)
    {
        try
        {
            return call(Path.Combine(root, name));
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new BackupException(
                $"{Path.Combine(root, name)} cannot be {action}: {failure.Message.TrimEnd('.')}. {Advise(failure)}", failure);
        }
    }
}

/// <summary>The size limit of archive objects. Learners write nothing larger, so nothing larger is read into memory.</summary>
internal static class ObjectSize
{
    public const int BytesMax = 32 << 20;

    /// <exception cref="DamagedArchiveException">It is too large.</exception>
    public static int Check(string name, long bytes) => bytes is >= 0 and <= BytesMax
        ? (int)bytes
        : throw new DamagedArchiveException($"{name} is damaged: it has {bytes} bytes, and an object has at most {BytesMax}.");
}
