using System.Xml.Linq;

namespace Paxos.Protocol.Tests;

/// <summary>The compiler keeps a project within its references. These tests keep the references as architecture.md draws them.</summary>
public sealed class ProjectTests
{
    private static readonly string[] Products = ["cli", "node", "operator", "swarm"];

    private static readonly Dictionary<string, XDocument> Projects = Products
        .SelectMany(product => Directory.GetDirectories(Path.Combine(Repository.Root, product), "Paxos.*"))
        .SelectMany(folder => Directory.GetFiles(folder, "*.csproj"))
        .ToDictionary(NameOf, XDocument.Load);

    [Fact]
    public void Each_project_sees_what_the_picture_says()
    {
        var drawn = (
            from line in File.ReadLines(Path.Combine(Repository.Root, "docs", "internals", "architecture.md"))
                .SkipWhile(line => line != "flowchart TD").Skip(1).TakeWhile(line => line != "```")
            let sides = line.Trim().Split(" --> ")
            from user in sides[0].Split(" & ")
            from used in sides[1].Split(" & ")
            select (user, used)).ToLookup(arrow => arrow.user, arrow => arrow.used);
        var referenced = (
            from project in Projects
            from path in ItemsOf(project.Value, "ProjectReference")
            select (user: project.Key, used: NameOf(path))).ToLookup(arrow => arrow.user, arrow => arrow.used);

        Assert.All(Projects.Keys, name => Assert.Equal(Reach(drawn, name), Reach(referenced, name)));
        Assert.Equal(["Primitives"], Reach(referenced, "Consensus"));
    }

    [Fact]
    public void No_project_opens_its_internals_or_compiles_the_sources_of_another() => Assert.All(Projects.Values, project =>
    {
        Assert.Empty(ItemsOf(project, "InternalsVisibleTo"));
        Assert.Empty(ItemsOf(project, "Compile"));
    });

    private static string NameOf(string path) => Path.GetFileNameWithoutExtension(path)["Paxos.".Length..];

    private static IEnumerable<string> ItemsOf(XDocument project, string kind) =>
        project.Descendants(kind).Attributes("Include").Select(attribute => attribute.Value);

    private static string[] Reach(ILookup<string, string> arrows, string start) =>
        [.. arrows[start].SelectMany(used => Reach(arrows, used).Append(used)).Distinct().Order()];
}
