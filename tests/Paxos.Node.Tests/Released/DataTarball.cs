using System.Formats.Tar;
using System.IO.Compression;
using Paxos.Processes;

namespace Paxos.Node.Tests.Released;

/// <summary>The data folders of a stopped cluster as one file.</summary>
internal static class DataTarball
{
    /// <summary>The folder that has each node's data folder.</summary>
    public static string RootOf(ProcessCluster cluster) => Path.GetDirectoryName(cluster.Nodes[0].DataFolder)!;

    public static async Task CreateAsync(string tarFile, ProcessCluster cluster, params string[] otherFolders)
    {
        await using var file = File.Create(tarFile);
        await using var compressed = new GZipStream(file, CompressionLevel.SmallestSize);
        await using var entries = new TarWriter(compressed);
        foreach (var folder in cluster.Nodes.Select(node => node.DataFolder).Concat(otherFolders))
        {
            foreach (var path in Directory.EnumerateFiles(folder, "*", SearchOption.AllDirectories))
            {
                await entries.WriteEntryAsync(path, Path.GetRelativePath(RootOf(cluster), path));
            }
        }
    }

    public static async Task ExtractAsync(string tarFile, ProcessCluster cluster)
    {
        await using var file = File.OpenRead(tarFile);
        await using var compressed = new GZipStream(file, CompressionMode.Decompress);
        await TarFile.ExtractToDirectoryAsync(compressed, RootOf(cluster), overwriteFiles: false);
    }
}
