using System.Text.RegularExpressions;

namespace Paxos.Protocol.Tests;

/// <summary>The manual: README.md, docs/, and the READMEs of folders.</summary>
public sealed partial class ManualTests
{
    private const int UserWordsMax = 20_000;

    private static readonly string Docs = Path.Combine(Repository.Root, "docs");
    private static readonly string[] Folders = ["build", "charts", "cli", "manifests", "node", "operator", "samples", "swarm", "tests"];

    [Fact]
    public void Every_link_leads_to_a_file_and_a_heading()
    {
        var pages = Pages().ToDictionary(page => page, File.ReadAllText);

        var broken = pages.SelectMany(page => Link().Matches(page.Value)
            .Select(match => match.Groups[1].Value)
            .Where(link => !link.Contains("://", StringComparison.Ordinal) && !Resolves(page.Key, link))
            .Select(link => $"{Path.GetRelativePath(Repository.Root, page.Key)}: {link}"));

        Assert.True(pages.Count > 15);
        AssertNone(broken);
    }

    [Fact]
    public void Every_page_that_a_program_or_a_comment_names_exists()
    {
        string[] kinds = [".cs", ".csproj", ".proto", ".sh", ".yaml", ".txt", ".md", ""];
        var files = Folders.SelectMany(folder => Sources(Path.Combine(Repository.Root, folder)))
            .Concat(Directory.EnumerateFiles(Repository.Root)).Where(file => kinds.Contains(Path.GetExtension(file)));

        var named = files.SelectMany(file => NamedPage().Matches(File.ReadAllText(file)).Select(page => (file, page.Value))).ToList();

        Assert.True(named.Count > 30);
        AssertNone(named.Where(one => !Resolves(Docs, one.Value)).Select(one => $"{one.file}: {one.Value}"));
    }

    [Fact]
    public void Every_page_is_in_an_index()
    {
        string[] indexes = [Path.Combine(Docs, "README.md"), Path.Combine(Docs, "internals", "README.md")];

        var listed = indexes.SelectMany(index => Link().Matches(File.ReadAllText(index))
            .Select(link => Path.GetFullPath(link.Groups[1].Value, Path.GetDirectoryName(index)!)));

        AssertNone(PagesOf(Docs).Except([indexes[0], .. listed]));
    }

    [Fact]
    public void Every_excerpt_is_in_the_sample_that_it_names()
    {
        var excerpts = PagesOf(Docs).SelectMany(page => Excerpt().Matches(File.ReadAllText(page))).ToList();

        Assert.NotEmpty(excerpts);
        Assert.All(excerpts, excerpt => Assert.Contains(
            Unindented(excerpt.Groups[2].Value),
            Unindented(File.ReadAllText(Path.Combine(Repository.Root, excerpt.Groups[1].Value))),
            StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("start", "develop", "operate")]
    public void The_pages_for_users_stay_short(params string[] folders) => Assert.InRange(
        folders.SelectMany(folder => PagesOf(Path.Combine(Docs, folder))).SelectMany(File.ReadLines)
            .Sum(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries).Length),
        1,
        UserWordsMax);

    // Assert.Empty would cut the places off.
    private static void AssertNone(IEnumerable<string> offenders) => Assert.False(offenders.Any(), string.Join('\n', offenders));

    private static string Unindented(string code) => string.Join('\n', code.Split('\n').Select(line => line.Trim()));

    private static IEnumerable<string> PagesOf(string folder) => Sources(folder).Where(file => Path.GetExtension(file) == ".md");

    private static IEnumerable<string> Sources(string folder) => Directory.EnumerateFiles(folder).Concat(
        Directory.EnumerateDirectories(folder)
            .Where(inner => Path.GetFileName(inner) is not ("bin" or "obj" or "node_modules")).SelectMany(Sources));

    private static bool Resolves(string page, string link)
    {
        var parts = link.Split('#', 2);
        var target = parts[0].Length == 0 ? page : Path.GetFullPath(Path.Combine(Path.GetDirectoryName(page)!, parts[0]));
        return parts.Length == 1
            ? File.Exists(target) || Directory.Exists(target)
            : File.Exists(target) && Heading().Matches(File.ReadAllText(target)).Any(match => Anchor(match.Groups[1].Value) == parts[1]);
    }

    // As the usual viewers of Markdown make it of a heading.
    private static string Anchor(string heading) =>
        NoAnchor().Replace(heading.Trim().ToLowerInvariant(), string.Empty).Replace(' ', '-');

    private static IEnumerable<string> Pages() =>
        Directory.EnumerateFiles(Repository.Root, "*.md")
            .Concat(Folders.Append("docs").SelectMany(folder => PagesOf(Path.Combine(Repository.Root, folder))));

    [GeneratedRegex(@"docs/[a-z/-]+\.md(#[a-z-]+)?")]
    private static partial Regex NamedPage();

    [GeneratedRegex(@"<!-- (samples/\S+) -->\n```\w+\n(.*?)\n```", RegexOptions.Singleline)]
    private static partial Regex Excerpt();

    [GeneratedRegex(@"\]\(([^)\s]+)\)")]
    private static partial Regex Link();

    [GeneratedRegex(@"^#+ (.+)$", RegexOptions.Multiline)]
    private static partial Regex Heading();

    [GeneratedRegex(@"[^\w\- ]")]
    private static partial Regex NoAnchor();
}
