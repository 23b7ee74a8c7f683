using System.Text.RegularExpressions;

namespace Paxos.Protocol.Tests;

/// <summary>
/// Folders of the products stand on floors: each names only folders below it, so that a reader can begin at the ground. The files on top
/// of a folder are the ground for its subfolders, except those that put the subfolders together, which no subfolder may name.
/// </summary>
public sealed partial class FolderTests
{
    private static readonly string[] Products = ["cli", "node", "operator", "swarm"];

    /// <summary>The top-level folders of the node, from the lowest layer to the highest.</summary>
    private static readonly List<string> NodeLayers =
    [
        "Settings", "Telemetry", "Disk", "EventLoop", "Network", "FlowControl", "ClientApi", "Backup", "Replication", "Clustering",
        "Lifecycle", "Observability", "Hosting",
    ];

    // Unneeded usings are compiler errors, so each one is a real dependency.
    [Fact]
    public void Each_feature_of_the_node_uses_only_lower_layers()
    {
        var files = Read(Path.Combine(Repository.Root, "node", "Paxos.Node")).Where(file => FeatureOf(file.Home) != "").ToList();

        var upward =
            from file in files
            from used in file.Visible
            where NodeLayers.IndexOf(FeatureOf(used)) > NodeLayers.IndexOf(FeatureOf(file.Home))
            select $"{file.Path} in {file.Home} uses {used}";

        Assert.Equal(NodeLayers.Order(), files.Select(file => FeatureOf(file.Home)).Distinct().Order());
        Assert.Empty(upward);

        static string FeatureOf(string name) => name.Split('.') is ["Paxos", "Node", var feature, ..] ? feature : "";
    }

    [Fact]
    public void No_folders_name_each_other_in_a_circle()
    {
        var files = Products.SelectMany(product => Read(Path.Combine(Repository.Root, product))).ToList();

        var ties = TiesInCircles(files);

        Assert.True(files.Count > 500);
        Assert.True(ties.Count == 0, string.Join('\n', ties));
    }

    [Fact]
    public void A_circle_is_found_and_a_file_that_puts_its_subfolders_together_makes_none()
    {
        SourceFile ground = new("Ground.cs", "P", ["P"], ["Ground"], ["Ground"]);
        SourceFile program = new("Program.cs", "P", ["P", "P.Up"], ["Program"], ["Program", "Upper"]);
        SourceFile upper = new("Upper.cs", "P.Up", ["P", "P.Up"], ["Upper"], ["Upper", "Ground"]);

        Assert.Empty(TiesInCircles([ground, program, upper]));
        Assert.Equal(2, TiesInCircles([ground, program, upper with { Names = ["Upper", "Program"] }]).Count);
    }

    private static IEnumerable<SourceFile> Read(string folder) =>
        from path in Directory.EnumerateFiles(folder, "*.cs", SearchOption.AllDirectories)
        where !path.Split(Path.DirectorySeparatorChar).Any(part => part is "obj" or "bin")
        let code = Comment().Replace(File.ReadAllText(path), string.Empty)
        let home = Home().Match(code).Groups[1].Value
        where home.Length > 0
        let enclosing = Enumerable.Range(1, home.Split('.').Length).Select(count => string.Join('.', home.Split('.').Take(count)))
        let members = Member().Matches(code).Where(match => match.Groups[1].Value != match.Groups[2].Value)
            .Select(match => match.Groups[2].Value)
        select new SourceFile(
            Path.GetFileName(path),
            home,
            [.. enclosing, .. Using().Matches(code).Select(match => match.Groups[1].Value)],
            [.. Declaration().Matches(code).Select(match => match.Groups[1].Value)],
            [.. Name().Matches(code).SelectMany(match => new[] { match.Value, match.Value + "Attribute" }).Except(members)]);

    private static List<string> TiesInCircles(IReadOnlyList<SourceFile> files)
    {
        var homes = files.SelectMany(file => file.Types.Select(type => (type, file))).ToLookup(each => each.type, each => each.file);
        var ties = (
            from file in files
            from name in file.Names
            where !homes[name].Any(other => other.Home == file.Home)
            from named in homes[name]
            where file.Visible.Contains(named.Home)
            select (From: file, To: named, Name: name)).ToList();
        var composing = ties.Where(tie => tie.To.Home.StartsWith(tie.From.Home + ".", StringComparison.Ordinal))
            .Select(tie => tie.From).ToHashSet();
        string Floor(SourceFile file) => composing.Contains(file) ? file.Home + " (on top)" : file.Home;

        var below = ties.ToLookup(tie => Floor(tie.From), tie => Floor(tie.To));
        return [.. ties.Where(tie => Reached(below, Floor(tie.To)).Contains(Floor(tie.From)))
            .GroupBy(tie => $"{Floor(tie.From)} names {Floor(tie.To)}")
            .Select(group => (group.Key, Names: group.Select(tie => $"{tie.Name} in {tie.From.Path}").Distinct().Take(3)))
            .Select(group => $"{group.Key}: {string.Join(", ", group.Names)}")];
    }

    private static HashSet<string> Reached(ILookup<string, string> below, string start)
    {
        var reached = new HashSet<string>();
        var open = new Stack<string>([start]);
        while (open.TryPop(out var folder))
        {
            foreach (var next in below[folder].Where(reached.Add))
            {
                open.Push(next);
            }
        }

        return reached;
    }

    [GeneratedRegex(@"^\s*//.*$|\s// .*$", RegexOptions.Multiline)]
    private static partial Regex Comment();

    [GeneratedRegex(@"^namespace ([\w.]+);", RegexOptions.Multiline)]
    private static partial Regex Home();

    [GeneratedRegex(@"^using (?:static )?(?:\w+ = )?([\w.]+);", RegexOptions.Multiline)]
    private static partial Regex Using();

    [GeneratedRegex(@"^(?:\w+ )*(?:class|struct|record(?: struct)?|interface|enum) (\w+)", RegexOptions.Multiline)]
    private static partial Regex Declaration();

    [GeneratedRegex(@"^\s+(?:public|private|protected|internal)(?: \w+)* (\S+) ([A-Z]\w+)(?: =>| =| \{|;|$)", RegexOptions.Multiline)]
    private static partial Regex Member();

    [GeneratedRegex(@"(?<![.\w""])[A-Z]\w+")]
    private static partial Regex Name();

    /// <param name="Path">The file's name.</param>
    /// <param name="Home">Its namespace, which is its folder.</param>
    /// <param name="Visible">The namespaces whose types it can name without their full names.</param>
    /// <param name="Types">The types that it declares.</param>
    /// <param name="Names">The names that its code contains.</param>
    private sealed record SourceFile(
        string Path, string Home, HashSet<string> Visible, HashSet<string> Types, HashSet<string> Names);
}
