using System.Security.Cryptography;
using Paxos.Backup.Etcd;
using Paxos.Backup.Reading;
using Paxos.Node.Tests.Archiving;
using Paxos.Node.Tests.Disk;
using Paxos.Simulator.Lifecycle.Owning;

namespace Paxos.Etcd.Tests.Lifecycle;

/// <summary>The archives of one deployment in S3. Nodes reach them by a link that can be cut, and the owner directly.</summary>
internal sealed class Bucket(S3Server server, Terminal terminal) : IDisposable
{
    private readonly ScratchFolder folder = new();
    private readonly string prefix = $"{Guid.NewGuid():N}";

    public Link Link { get; } = new([server.Port], isCut: false);

    public string CredentialsFile => server.CredentialsFile;

    /// <summary>Replaces a key file in one step, as Kubernetes replaces that of a Secret.</summary>
    public static void WriteKeys(string file, IReadOnlyList<int> keys)
    {
        var lines = keys.Select(key => key == 0 ? "none" : Convert.ToBase64String(SHA256.HashData(BitConverter.GetBytes(key))));
        File.WriteAllLines($"{file}.new", lines);
        File.Move($"{file}.new", file, overwrite: true);
    }

    /// <summary>The value of a node's setting <c>archive</c>.</summary>
    public string SettingOf(string archive) => UrlOf(archive, Link.Ports[0]);

    /// <summary>The value of a node's setting <c>restore-from</c>.</summary>
    public string SettingOf(RestoreSource source) =>
        $"{SettingOf(source.Archive)}#{string.Join(',', PointOf(source, "cluster=", "at="))}".TrimEnd('#');

    /// <summary>The options by which paxosctl opens an archive.</summary>
    public string OptionsOf(string archive, IReadOnlyList<int> keys)
    {
        WriteKeys(folder.Sub("keys"), keys);
        return $"--archive {UrlOf(archive, server.Port)} --archive-key-file {folder.Sub("keys")} --archive-credentials {CredentialsFile}";
    }

    public DryRun Export(RestoreSource source, IReadOnlyList<int> keys)
    {
        var path = folder.Sub("export.db");
        File.Delete(path);
        var point = string.Concat(PointOf(source, " --cluster-id ", " --at "));
        var outcome = terminal.Run($"backup export {path}{point} {OptionsOf(source.Archive, keys)}");
        if (outcome.ExitCode != 0)
        {
            return new DryRun(null, outcome.Error);
        }

        using var file = File.OpenRead(path);
        var pairs = EtcdImport.ReadIndex(new(file.SafeFileHandle, 0, file.Length), WorkProgress.None).ReadPairs();
        var numbers = pairs.Select(pair => NumberedKeys.Parse(pair.Key.ToStringUtf8(), pair.Value.ToStringUtf8()));
        return new DryRun([.. numbers], outcome.Output + outcome.Error);
    }

    public void Dispose()
    {
        Link.Dispose();
        folder.Dispose();
    }

    private static IEnumerable<string> PointOf(RestoreSource source, string clusterOption, string timeOption)
    {
        if (source.ClusterId is { } id)
        {
            yield return $"{clusterOption}{id:x16}";
        }

        if (source.At is { } at)
        {
            yield return $"{timeOption}{at.UtcDateTime:yyyy-MM-ddTHH:mm:ss.fff}Z";
        }
    }

    private string UrlOf(string archive, int port) =>
        $"s3://{S3Server.Bucket}/{prefix}/{archive}?endpoint=http://127.0.0.1:{port}&region=us-east-1";
}
