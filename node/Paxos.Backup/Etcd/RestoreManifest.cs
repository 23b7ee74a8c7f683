using System.Globalization;

namespace Paxos.Backup.Etcd;

/// <summary>
/// What our <c>etcdutl snapshot restore</c> leaves for the node beside its copy of the snapshot, where etcd's writes a Raft log.
/// </summary>
/// <param name="Bump">What the node adds to the snapshot's revision.</param>
/// <param name="Members">The new cluster's members, each with its peer URL.</param>
public sealed record RestoreManifest(long Bump, IReadOnlyList<(string Name, string Url)> Members)
{
    public const string FileName = "restore.txt";

    private const int BytesMax = 64 << 10;
    private const string BumpKey = "bump-revision";
    private const string MembersKey = "initial-cluster";

    /// <param name="folder">The folder <c>member</c>.</param>
    /// <returns>Null if there is none, or if an etcd has run on the folder since.</returns>
    /// <exception cref="InvalidDataException">The file is damaged.</exception>
    public static RestoreManifest? Read(string folder)
    {
        var file = new FileInfo($"{folder}/{FileName}");
        if (!file.Exists || Path.Exists($"{folder}/wal"))
        {
            return null;
        }

        var lines = file.Length > BytesMax ? [] : Array.ConvertAll(File.ReadAllText(file.FullName).Split('\n'), line => line.Split(' ', 2));
        return lines is [[BumpKey, var number], [MembersKey, var list], [""]]
            && long.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out var bump) && ParseMembers(list) is { } members
                ? new RestoreManifest(bump, members)
                : throw new InvalidDataException($"{file.FullName} is damaged");
    }

    /// <summary>Parses <c>NAME=URL,…</c>; null if it has another form.</summary>
    public static IReadOnlyList<(string Name, string Url)>? ParseMembers(string list)
    {
        var items = Array.ConvertAll(list.Split(',', StringSplitOptions.TrimEntries), item => item.Split('=', 2));
        return Array.TrueForAll(items, item => item is [[_, ..], var url] && url.Split("://") is [[_, ..], [_, ..]])
            ? [.. items.Select(item => (item[0], item[1]))]
            : null;
    }

    public string Format() => $"{BumpKey} {Bump}\n{MembersKey} {string.Join(',', Members.Select(it => $"{it.Name}={it.Url}"))}\n";
}
