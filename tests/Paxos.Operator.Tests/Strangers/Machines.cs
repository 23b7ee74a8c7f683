using System.Net;

namespace Paxos.Operator.Tests.Strangers;

/// <summary>The hosts of deployments that a page starts by a command line.</summary>
internal static class Machines
{
    /// <param name="preparation">The page's lines that make the command's files and variables.</param>
    public static async Task<IReadOnlyList<HostSetup>> OfCommandAsync(Site site, string preparation, string command)
    {
        var desk = await site.MakeHostAsync();
        var (exitCode, words, error) = await desk.RunAsync("bash", "-ec", $"{{ :\n{preparation}\n}} >&2\nprintf '%s\\0' {command}");
        Assert.True(exitCode == 0, error);
        var folder = desk.PathOf(".");
        var files = Directory.EnumerateFiles(folder, "*", SearchOption.AllDirectories)
            .ToDictionary(file => Path.GetRelativePath(folder, file), File.ReadAllText);
        return WithOtherMembers(new("machine", words.Split('\0')[..^1]) { Files = files });
    }

    /// <summary>A page shows one member, and tells its reader to start the others with their own names and addresses.</summary>
    public static IReadOnlyList<HostSetup> WithOtherMembers(HostSetup shown)
    {
        var members = shown.Members.ToDictionary(member => member.Key, member => member.Value.Split(':')[0]);
        if (shown.Setting("name") is not { } name || !members.TryGetValue(name, out var address)
            || IPAddress.IsLoopback(IPAddress.Parse(address)))
        {
            return [shown];
        }

        return
        [
            .. members.Select(member => shown with
            {
                Name = member.Key,
                Address = member.Value,
                Command = [.. shown.Command.Select(word => IsList(word) ? word : Replace(word, member.Key, member.Value))],
            }),
        ];

        bool IsList(string word) => word.Contains($"{name}=", StringComparison.Ordinal);

        string Replace(string word, string otherName, string otherAddress) =>
            word.Replace(name, otherName, StringComparison.Ordinal).Replace(address, otherAddress, StringComparison.Ordinal);
    }
}
