using Paxos.Api.Files;
using Paxos.Backup.Etcd;
using Paxos.Disk;
using Paxos.Node.Settings.Etcd;

namespace Paxos.Node.Disk.Linux;

/// <summary>
/// Changes the folder <c>member</c> of etcd's data folder. A plain file named <c>snap</c> stands where etcd needs a folder, so neither etcd
/// nor version 0.8 starts empty there.
/// </summary>
/// <remarks>
/// A change of the layout is a sequence of steps, each atomic and durable before the next. What is left to do follows from the files
/// alone, so the next start finishes a sequence that a crash has cut off.
/// </remarks>
/// <param name="parent">The folder that <c>--data-dir</c> names.</param>
internal sealed class MemberFolder(string parent) : MemberLayout(parent)
{
    private const string Guard = "snap";
    private const string GuardText = "This folder has the data of paxos-node. This file keeps etcd and version 0.8 from starting here.\n";

    // These lie beside the roles' folders up to version 0.8, and without etcd's flags. A crash may leave a half-written copy.
    private static readonly string[] OlderFiles =
        ["members.txt*", "member-updates.txt*", "member-urls.json*", "unconfirmed", "member.loaded-*"];

    /// <param name="path">A path that ends in <see cref="MemberLayout.Name"/>.</param>
    public static MemberFolder At(string path) => new(Path.GetDirectoryName(path)!);

    /// <summary>Moves the data of an older version here, and finishes what a crash has cut off.</summary>
    /// <exception cref="DataFolderException">That would mix two stores, or the folder is in use or cannot be written.</exception>
    public void Prepare() => Run(PrepareSteps());

    /// <summary>Keeps etcd from starting here. The folder must exist.</summary>
    /// <exception cref="DataFolderException">It cannot be written.</exception>
    public void BlockEtcd() => Run(GuardSteps(Folder));

    /// <summary>Moves the output of a restore into a subfolder, so that neither this program nor etcd starts from it again.</summary>
    /// <returns>That subfolder.</returns>
    /// <exception cref="DataFolderException">The folder cannot be written.</exception>
    public string SetImportAside()
    {
        var target = FindFreeName();
        Run(ImportSteps());
        return target;
    }

    /// <summary>Each element is a step that has just been taken.</summary>
    internal IEnumerable<string> PrepareSteps() => Directory.Exists($"{Folder}/{Imported}") ? ImportSteps() : MoveSteps();

    internal IEnumerable<string> ImportSteps()
    {
        var imported = $"{Folder}/{Imported}";
        yield return MakeFolder(imported);
        if (Directory.Exists($"{Folder}/{Guard}"))
        {
            foreach (var step in GuardSteps(imported))
            {
                yield return step;
            }

            yield return Exchange($"{imported}/{Guard}", $"{Folder}/{Guard}", aside: $"{imported}/{Guard}.old");
        }

        string[] others = ["wal", RestoreManifest.FileName, ImportMarker];
        foreach (var name in others.Where(name => Path.Exists($"{Folder}/{name}")))
        {
            yield return Rename($"{Folder}/{name}", $"{imported}/{name}");
        }

        yield return Rename(imported, FindFreeName());
    }

    private static IEnumerable<string> GuardSteps(string folder)
    {
        var guard = $"{folder}/{Guard}";
        if (Path.Exists(guard))
        {
            yield break;
        }

        try
        {
            File.WriteAllText(guard, GuardText);
        }
        catch (IOException) when (File.Exists(guard))
        {
            // On a full disk the file may lack its text, which is only for people.
        }

        LinuxDisk.SyncFolder(folder);
        yield return $"create {guard}";
    }

    private static string MakeFolder(string path)
    {
        DataFolder.Create(Path.GetFullPath(path));
        return $"mkdir {path}";
    }

    private static string Rename(string from, string to) =>
        LibC.Rename(from, to) == 0 ? Sync("rename", from, to) : throw LibC.Failure("rename", from);

    // Without the atomic call, as on NFS, the place is empty between two renames. Only an etcd that starts after a crash there notices.
    private static string Exchange(string staged, string place, string aside)
    {
        if (LibC.TryExchange(staged, place))
        {
            return Sync("exchange", staged, place);
        }

        Rename(place, aside);
        return Rename(staged, place);
    }

    private static string Sync(string operation, string from, string to)
    {
        foreach (var folder in new[] { to, from }.Select(path => Path.GetDirectoryName(Path.GetFullPath(path))!))
        {
            LinuxDisk.SyncFolder(folder);
        }

        return $"{operation} {from} {to}";
    }

    private IEnumerable<string> MoveSteps()
    {
        var roles = FindOlderRoles();
        if (roles is [])
        {
            CheckNoBareMarker();
            yield break;
        }

        CheckMovable(roles);

        // An older node may still run on the folder. The acceptor moves last, so its lock covers all steps.
        using var held = DataFolder.Lock(Path.GetFullPath($"{Parent}/{roles[^1]}"));
        try
        {
            var files = OlderFiles.SelectMany(pattern => Directory.GetFileSystemEntries(Parent, pattern)).Select(Path.GetFileName);
            var moves = files.Concat(roles).Select(name => Rename($"{Parent}/{name}", $"{Folder}/{name}"));
            foreach (var step in ReplaceMarkerSteps().Concat(moves))
            {
                yield return step;
            }
        }
        finally
        {
            held.Unlock();
        }
    }

    // The folder appears with its guard in it, and before any data leaves its old place.
    private IEnumerable<string> ReplaceMarkerSteps()
    {
        var staged = $"{Folder}.new";
        if (!Directory.Exists(Folder))
        {
            yield return MakeFolder(staged);
            foreach (var step in GuardSteps(staged))
            {
                yield return step;
            }

            yield return File.Exists(Folder) ? Exchange(staged, Folder, aside: $"{Folder}.old") : Rename(staged, Folder);
        }

        foreach (var marker in new[] { staged, $"{Folder}.old" }.Where(File.Exists))
        {
            File.Delete(marker);
            yield return $"delete {marker}";
        }

        foreach (var step in GuardSteps(Folder))
        {
            yield return step;
        }
    }

    private void CheckNoBareMarker()
    {
        if (File.Exists(Folder))
        {
            throw new DataFolderException(
                $"{Folder} is a plain file, which an older version wrote beside its data, and that data is missing. "
                + $"Put the folders acceptor/ and learner/ back into {Parent}. To start without data, delete the file.");
        }
    }

    private void CheckMovable(string[] roles)
    {
        if (HasEtcdFiles && !File.Exists($"{Folder}/{ImportMarker}"))
        {
            throw new DataFolderException(
                $"The data folder {Parent} has this node's data, and beside it member/ from a restore or from an etcd. Nothing was "
                + "changed. To continue with the node's data, move member/ away; what applications wrote to an etcd exists only there. "
                + "To restore, stop all members, and give each a data folder that contains only the restored member/ folder.");
        }

        if (roles.FirstOrDefault(role => Path.Exists($"{Folder}/{role}")) is { } twice)
        {
            throw new DataFolderException(
                $"The data folder {Parent} has this node's data twice: in {twice}/, where version 0.8 keeps it, and in member/{twice}/. "
                + "Nothing was changed. Move away either member/, or acceptor/ and learner/.");
        }

        var mounts = MountTable.Read();
        bool IsBound(DirectoryInfo folder) => folder.LinkTarget is [not '/', ..] || mounts.Exists(mount => mount.Point == folder.FullName);
        if (roles.Append(Name).FirstOrDefault(name => IsBound(new DirectoryInfo($"{Parent}/{name}"))) is { } bound)
        {
            throw new DataFolderException(
                $"The node's data must move into {Folder}, but {Parent}/{bound} is a mount point or a relative link. Nothing was changed. "
                + "Replace a plain file member by a folder, move or mount acceptor/ and learner/ into it, and move members.txt there.");
        }
    }

    private string FindFreeName() =>
        Enumerable.Range(1, int.MaxValue).Select(number => $"{Folder}/loaded-{number}").First(it => !Path.Exists(it));

    private void Run(IEnumerable<string> steps)
    {
        try
        {
            foreach (var _ in steps)
            {
                // Enumerating takes the step.
            }
        }
        catch (DiskException failure) when (DataFolderException.AppliesTo(failure) || failure.Errno is Errno.EROFS)
        {
            throw DataFolderException.FromDiskException(Parent, failure);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new DataFolderException($"{Folder} cannot be written: {failure.Message} Let the node's user write there.", failure);
        }
    }
}
