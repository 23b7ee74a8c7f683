using System.Text.RegularExpressions;
using Paxos.Node.Settings;
using static Paxos.Testing.GeneratedPage;

namespace Paxos.Node.Tests.Manual;

public sealed partial class SettingReferenceTests
{
    // The setting with which each section begins.
    private static readonly Dictionary<string, string> Sections = new()
    {
        ["name"] = "Identity and roles",
        ["listen-address"] = "Addresses and ports",
        ["cluster-id"] = "Joining and replacing",
        ["heartbeat-milliseconds"] = "Elections",
        ["journal-segment-mebibytes"] = "Disk, snapshots and trimming",
        ["memory-mebibytes"] = "Size and history of the store",
        ["watch-progress-notify-interval"] = "Watches and requests",
        ["gossip-probe-interval-milliseconds"] = "Gossip",
        ["archive"] = "Archive and restore",
        ["replica-of"] = "Replica cluster",
        ["insecure"] = "TLS and users",
        ["log-level"] = "Log and configuration",
    };

    [Fact]
    public void The_reference_has_every_setting()
    {
        var title = "";
        var sections = SettingTable.All.GroupBy(setting => title = Sections.GetValueOrDefault(setting.Name, title));

        Check("settings.md", string.Concat(sections.Select(section =>
            $"\n## {section.Key}\n{Table(["option, variable", "default", "value", "purpose"], section.Select(Row))}")));
    }

    private static string[] Row(Setting setting) =>
    [
        $"{Code(setting.OptionName)}<br>{Code(setting.EnvironmentName)}",
        setting.DefaultText ?? Code(setting.Default),
        setting.Rule == SettingRule.NotEmpty ? setting.Unit : (setting.IsList ? "list: " : "") + Shortened(setting.Rule.Requirement),
        Shortened($"{setting.Help}.") + (setting.UnderAlias is { } alias ? $" Also read as {Code(alias.EnvironmentName)}." : ""),
    ];

    private static string Shortened(string text) => Repeated().Replace(text, "");

    // What the page's introduction says once for all settings.
    [GeneratedRegex(@"^a whole number from |^a duration from |, such as 5s or 1m30s$| The option alone means true\.")]
    private static partial Regex Repeated();
}
