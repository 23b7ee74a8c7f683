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

    /// <summary>The file size limit: three times the largest possible member list.</summary>
    private const int BytesMax = 64 << 10;

    /// <summary>The members; none before the first start, or if the file is unusable.</summary>
    public static IReadOnlyList<NamedEndpoint> Read(MemberLayout member, List<string> warnings)
    {
        // The settings are read before an older version's files are moved.
        var path = Path.Combine(Path.Exists($"{member.Folder}/{Name}") || !member.HasOlderData ? member.Folder : member.Parent, Name);
        try
        {
            if (!File.Exists(path))
            {
                return [];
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
            return [];
        }
    }

    public static void Write(string data, IEnumerable<string> members) =>
        Replace(Path.Combine(data, Name), string.Concat(members.Select(member => $"{member}\n")));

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
}
