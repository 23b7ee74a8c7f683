using System.Text.RegularExpressions;
using Paxos.Node.Settings;

namespace Paxos.Node.Tests.Settings;

/// <summary>The deb's <c>/etc/paxos/node.yaml</c> is generated from the table of settings.</summary>
public sealed partial class PackagedSettingsTests
{
    private const string Header = """
        # Settings of paxos-node. After a change: systemctl restart paxos-node
        #
        # As installed, this is a single node that only this machine can reach. For a cluster, set name, acceptors, tlsFolder
        # and listenAddress on each machine before the first start; see /usr/share/doc/paxos-node/docs/operate/machines.md.
        # A setting behind '#' shows its default.

        """;

    private static readonly Dictionary<string, string> SingleNode = new()
    {
        ["name"] = "node1",
        ["role"] = "[proposer, acceptor, learner, client]",
        ["acceptors"] = "[\"node1=127.0.0.1:7000\"]",
        ["listenAddress"] = "127.0.0.1",
        ["data"] = "/var/lib/paxos",
        ["autoCompactionRetention"] = "1h",
    };

    private static string Text => Header + string.Concat(SettingTable.All.Where(setting => setting.IsInFile).Select(Explain));

    [Fact]
    public void The_file_explains_every_setting() => Golden.Check("../build/deb/node.yaml", Text);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void The_file_gives_a_single_node_with_all_roles(bool withDefaultsUncommented)
    {
        using var file = new SettingsFile(withDefaultsUncommented ? CommentedDefault().Replace(Text, "$1") : Text);

        var options = NodeOptionsReader.Read(["--config", file.Path], new Dictionary<string, string>(), out var mistakes);

        Assert.Empty(mistakes);
        Assert.Equal(
            ("node1", 4, "127.0.0.1:6001", 1), (options!.Name, options.Roles.Count, options.ClientAddress, options.Protocol.TrimCopies));
    }

    private static string Explain(Setting setting)
    {
        var fallback = setting.DefaultText is { } described ? $" Default: {described}." : "";
        var comment = $"{setting.Help}. {(setting.IsList ? "A list; each item must" : "Must")} be {setting.Rule.Requirement}.{fallback}";
        var line = SingleNode.TryGetValue(setting.FileKey, out var value)
            ? $"{setting.FileKey}: {value}"
            : $"# {setting.FileKey}: {(setting.DefaultText is null ? setting.Default : null)}".TrimEnd();
        return $"\n{WrappedLine().Replace(comment, "# $1\n")}{line}\n";
    }

    [GeneratedRegex(@"(.{1,116})(?: |$)")]
    private static partial Regex WrappedLine();

    [GeneratedRegex(@"^# ([a-z]\w+: \S+)$", RegexOptions.Multiline)]
    private static partial Regex CommentedDefault();
}
