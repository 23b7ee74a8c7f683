using System.Text.RegularExpressions;
using Paxos.Api.Files;
using Paxos.Disk;
using Paxos.Node.Settings;

namespace Paxos.Node.Hosting;

/// <summary>Keeps a new store off a container's own layer, which goes with the container, if a volume is where etcd has its data.</summary>
internal static partial class UnusedVolume
{
    private const string ImageWorkingFolder = "/var/lib/etcd";
    private const string BitnamiFolder = "/bitnami/etcd/data";

    private static readonly string[] ContainerMarks = ["/.dockerenv", "/run/.containerenv"];

    /// <param name="warnings">Gets one if the store is on the layer beside any other volume.</param>
    /// <exception cref="DataFolderException">There is such a volume.</exception>
    public static void Check(NodeOptions options, string data, List<string> warnings)
    {
        var mounts = MountTable.Read();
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
        var fact = $"The data folder {folder} is on the container's own layer, and would be lost with it.";
        if (options.IsEtcd && Find(mounts, data, folder) is { } place)
        {
            throw new DataFolderException(
                $"{fact} The volume for {place} is unused. Set data-dir to {place}, or mount the volume at {folder}. "
                + "For a store that may be lost, mount a tmpfs there.");
        }

        if (mounts.Exists(mount => IsVolume(mount) && Directory.Exists(mount.Point)))
        {
            warnings.Add($"{fact} To keep it, mount a volume there.");
        }
    }

    /// <summary>The folder on a volume that was meant for the data; null if there is none, or the data is on a mount.</summary>
    /// <param name="data">The data folder as it was given.</param>
    /// <param name="folder">Its absolute path, without links.</param>
    public static string? Find(List<Mount> mounts, string data, string folder)
    {
        if (MountTable.Find(mounts, folder)?.Point != "/")
        {
            return null;
        }

        // The working folder of etcd's image is the root, so a relative folder lies elsewhere in ours.
        var inEtcdImage = Path.GetFullPath(data, "/");
        return folder == Path.GetFullPath(data, ImageWorkingFolder) && FindVolume(inEtcdImage) is not null
            ? inEtcdImage
            : FindVolume(BitnamiFolder) ?? FindVolume(ImageWorkingFolder, isExact: true);

        string? FindVolume(string path, bool isExact = false) =>
            MountTable.Find(mounts, path) is { } mount && IsVolume(mount) && (!isExact || mount.Point == path) ? mount.Point : null;
    }

    // The kernel's own file systems have no files of users.
    private static bool IsVolume(Mount mount) => mount is { Point: not "/", IsReadOnly: false, Type: not "tmpfs" }
        && mount.Point.Split('/')[1] is not ("dev" or "proc" or "sys") && !AnonymousVolume().IsMatch(mount.Root);

    private static string Resolve(string path)
    {
        if (Path.GetDirectoryName(path) is not { } parent)
        {
            return path;
        }

        var inner = new DirectoryInfo(Path.Combine(Resolve(parent), Path.GetFileName(path)));
        return inner is { Exists: true, LinkTarget: not null } ? Resolve(inner.ResolveLinkTarget(true)!.FullName) : inner.FullName;
    }

    // Docker makes one for an image's VOLUME, unasked.
    [GeneratedRegex("/[0-9a-f]{64}/_data$")]
    private static partial Regex AnonymousVolume();
}
