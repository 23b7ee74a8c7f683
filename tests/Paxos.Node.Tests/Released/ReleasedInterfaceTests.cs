using System.Text.RegularExpressions;

namespace Paxos.Node.Tests.Released;

public sealed class ReleasedInterfaceTests
{
    [Fact]
    public async Task Whatever_the_last_release_offered_is_still_there_or_has_an_upgrade_step()
    {
        var version = ReleasedVersion.All.Last<string>();
        var offered = ReleasedVersion.PathOf(version, "interface.txt");
        var present = await PublicInterface.DescribeAsync();
        if (ReleasedVersion.IsBeingReleased(version))
        {
            await File.WriteAllLinesAsync(offered, present);
        }

        // The version of etcd that is followed may rise.
        var missing = (await File.ReadAllLinesAsync(offered)).Except(present)
            .Where(line => line.Split(' ', '=') is not ["metric", _, "server_version" or "cluster_version", _])
            .ToArray();
        var steps = FindUpgradeSteps(await File.ReadAllTextAsync(Path.Combine(Repository.Root, "CHANGELOG.md")));
        var unnamed = missing.Where(line => !IsNamed(line, missing, steps)).ToArray();

        Assert.True(
            unnamed.Length == 0,
            $"Users of version {version} may need what is missing now. Keep it, or name it in the changelog under 'When you upgrade':\n"
            + string.Join('\n', unnamed));
    }

    [Theory]
    [InlineData("paxosctl rescue begin --to", true)]
    [InlineData("paxosctl rescue begin --from", false)]
    [InlineData("paxosctl mirror --user", true)]
    [InlineData("paxosctl status --user", false)]
    [InlineData("proto paxos.v1.Advance.revision = 1 int64", true)]
    [InlineData("proto paxos.v1.Other.revision = 1 int64", false)]
    public void A_step_covers_what_it_names_and_the_parts_of_that(string line, bool isNamed)
    {
        const string Changelog = "# Changelog\n## 2\n**When you upgrade**\n- `--to`, `mirror` and `Advance` go.\n\n**New**\n- `--from`";

        Assert.Equal(isNamed, IsNamed(line, [line, "paxosctl mirror"], FindUpgradeSteps(Changelog)));
    }

    private static string FindUpgradeSteps(string changelog) =>
        changelog.Split("\n## ")[1].Split("\n**")
            .FirstOrDefault(part => part.StartsWith("When you upgrade", StringComparison.Ordinal)) ?? "";

    private static bool IsNamed(string line, string[] missing, string steps) => missing
        .Where(whole => line == whole || line.StartsWith($"{whole} ", StringComparison.Ordinal))
        .SelectMany(ListNames)
        .Any(name => Regex.IsMatch(steps, $"`[^`\\n]*(?<![\\w-]){Regex.Escape(name)}(?![\\w-])[^`\\n]*`"));

    private static IEnumerable<string> ListNames(string line) => line.Split(' ') switch
    {
        ["proto", var path, ..] => path.Split('.', '/').Where(part => char.IsUpper(part[0])),
        ["metric", var name, ..] => [name],
        ["PaxosCluster", var path, ..] => [path.Split('.')[^1]],
        var words => [words[^1].Split('.', '/')[^1]],
    };
}
