using System.Text.RegularExpressions;
using Paxos.Node.Disk;
using Paxos.Node.Disk.Linux;
using Paxos.Node.Settings;

namespace Paxos.Node.Hosting;

/// <summary>Keeps a new store off a container's own layer, which goes with the container, if a volume was mounted for its data.</summary>
internal static partial class UnusedVolume
{
    private static readonly string[] ContainerMarks = ["/.dockerenv", "/run/.containerenv"];

    /// <exception cref="DataFolderException">There is such a volume.</exception>
    public static void Check(NodeOptions options, string data)
    {
        var mounts = File.Exists(MountTable.Path) ? MountTable.Parse(File.ReadLines(MountTable.Path)) : [];
        if (MountTable.Find(mounts, "/")?.Type != "overlay" && !ContainerMarks.Any(File.Exists))
        {
            return;
        }

        // With etcd's flags, the volume may be mounted at the subfolder that has the data.
        if (MountTable.Find(mounts, Resolve(Path.GetFullPath(options.Data ?? data)))?.Point != "/")
        {
            return;
        }

        var folder = Resolve(Path.GetFullPath(data));
        string?[] settings = [options.Archive?.Access.Location.Path, options.RestoreFrom?.Access.Location.Path, .. options.LogOutputs];
        var otherPaths = settings.OfType<string>().Concat(options.Listeners.Select(listener => $"{listener.EndPoint}"));
        if (Find(mounts, data, folder, [.. otherPaths], HoldsOnlyData) is { } place)
        {
            throw new DataFolderException(
                $"The data folder {folder} is on the container's own layer, and would be lost with it. The volume for {place} is unused. "
                + $"Set {(options.IsEtcd ? "data-dir" : "data")} to {place}, or mount the volume at {folder}. "
                + "For a store that may be lost, mount a tmpfs there.");
        }
    }

    /// <summary>The folder on a volume that was meant for the data; null if there is none, or the data is on a mount.</summary>
    /// <param name="data">The data folder as it was given.</param>
    /// <param name="folder">Its absolute path, without links.</param>
    /// <param name="otherPaths">What other settings name. A volume with one of them has another purpose.</param>
    /// <param name="holdsOnlyData">Whether a path is a folder that is empty or has a store.</param>
    public static string? Find(List<Mount> mounts, string data, string folder, List<string> otherPaths, Func<string, bool> holdsOnlyData)
    {
        if (MountTable.Find(mounts, folder)?.Point != "/")
        {
            return null;
        }

        var volumes = mounts.FindAll(mount => mount is { Point: not "/", IsReadOnly: false, Type: not "tmpfs" }
            && !AnonymousVolume().IsMatch(mount.Root));

        // The working folder of etcd's image is the root.
        var inEtcdImage = Path.GetFullPath(data, "/");
        return inEtcdImage != folder && volumes.Exists(volume => volume.Contains(inEtcdImage))
            ? inEtcdImage
            : volumes.Where(volume => !otherPaths.Exists(volume.Contains)).Select(volume => volume.Point)
                .FirstOrDefault(point => NameOfData().IsMatch(point) && !NameOfOtherFiles().IsMatch(point) && holdsOnlyData(point));
    }

    private static string Resolve(string path)
    {
        if (Path.GetDirectoryName(path) is not { } parent)
        {
            return path;
        }

        var inner = new DirectoryInfo(Path.Combine(Resolve(parent), Path.GetFileName(path)));
        return inner is { Exists: true, LinkTarget: not null } ? Resolve(inner.ResolveLinkTarget(true)!.FullName) : inner.FullName;
    }

    // A file of settings may lie beside the data; any other file shows another purpose. Subfolders may be the data of nodes.
    private static bool HoldsOnlyData(string path) => Directory.Exists(path)
        && (StartChecks.WasUsed(path) || StartChecks.WasUsed(new MemberFolder(path).Folder)
            || Directory.EnumerateFiles(path, "*", new EnumerationOptions()).All(IsSettingsFile));

    private static bool IsSettingsFile(string file) => Path.GetExtension(file) is ".yaml" or ".yml" or ".conf";

    // Docker makes one for an image's VOLUME, unasked.
    [GeneratedRegex("/[0-9a-f]{64}/_data$")]
    private static partial Regex AnonymousVolume();

    [GeneratedRegex("^(?!/(etc|proc|run|sys|var/run)/).*(etcd|bitnami|paxos|data)", RegexOptions.IgnoreCase)]
    private static partial Regex NameOfData();

    [GeneratedRegex("archive|backup|snapshot|conf|cert|tls|ssl|secret|log", RegexOptions.IgnoreCase)]
    private static partial Regex NameOfOtherFiles();
}
