using System.Text;
using Paxos.Api.Files;

namespace Paxos.Node.Settings.Etcd;

/// <summary>
/// The file with the last known members, one <c>name=host:port</c> per line. etcd's users leave <c>--initial-cluster</c> stale or remove
/// it, so a restart cannot rely on that flag. The file only provides addresses; the Paxos log determines the voting members.
/// </summary>
internal static class MembersFile
{
    public const string Name = "members.txt";

    /// <summary>A file of the same form, with the addresses from etcd's member API that the node has seen.</summary>
    public const string UpdatesName = "member-updates.txt";

    /// <summary>The lines of one member, the likeliest address first. It has several while it moves.</summary>
    public const int AddressesMax = 3;

    /// <summary>The file size limit, which the largest possible member list fits into.</summary>
    private const int BytesMax = 64 << 10;

    /// <summary>The members; none before the first start, or if the file is unusable.</summary>
    public static IReadOnlyList<NamedEndpoint> Read(MemberLayout member, List<string> warnings) =>
        // The settings are read before an older version's files are moved.
        Read(Path.Exists($"{member.Folder}/{Name}") || !member.HasOlderData ? member.Folder : member.Parent, warnings);

    public static IReadOnlyList<NamedEndpoint> Read(string data, List<string> warnings) =>
        TryRead(Path.Combine(data, Name), warnings) ?? [];

    /// <summary>The lines of <see cref="UpdatesName"/>; null if the node has none, or they are unusable.</summary>
    public static string[]? ReadUpdates(string data) =>
        TryRead(Path.Combine(data, UpdatesName), [])?.Select(node => $"{node.Name}={node.Address}").ToArray();

    /// <summary>
    /// The saved members, or none if this node has moved and its settings list it elsewhere than the file does. Those settings are newer:
    /// the whole cluster was moved, or this is a copy of it, which must not call the original.
    /// </summary>
    /// <param name="listed">The members in the settings.</param>
    public static IReadOnlyList<NamedEndpoint> UnlessOutdated(
        IReadOnlyList<NamedEndpoint> saved, IEnumerable<NamedEndpoint> listed, string ownName, string ownAddress)
    {
        var before = saved.Where(node => node.Name == ownName).Select(node => node.Address).ToHashSet(StringComparer.OrdinalIgnoreCase);
        return !before.Contains(ownAddress) && listed.Any(node => node.Name == ownName && !before.Contains(node.Address)) ? [] : saved;
    }

    public static void Write(string data, IEnumerable<string> members, string name = Name) =>
        Replace(Path.Combine(data, name), string.Concat(members.Select(member => $"{member}\n")));

    /// <summary>Replaces a file atomically.</summary>
    public static void Replace(string path, string text)
    {
        using (var file = File.Create($"{path}.new"))
        {
            file.Write(Encoding.UTF8.GetBytes(text));
            file.Sync();
        }

        File.Move($"{path}.new", path, overwrite: true);
        DiskSync.SyncName(path);
    }

    private static NamedEndpoint[]? TryRead(string path, List<string> warnings)
    {
        try
        {
            if (!File.Exists(path))
            {
                return null;
            }

            if (new FileInfo(path).Length > BytesMax)
            {
                throw new FormatException($"It has more than {BytesMax} bytes.");
            }

            return [.. File.ReadLines(path).Where(line => line.Length > 0).Select(line =>
                NamedEndpoint.TryParse(line, out var node) ? node : throw new FormatException("A line is not name=host:port."))];
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or FormatException)
        {
            warnings.Add($"{path} cannot be read, so the members are taken from --initial-cluster: {failure.Message}");
            return null;
        }
    }
}
