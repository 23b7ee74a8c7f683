namespace Paxos.Processes;

/// <summary>The released versions, and their programs.</summary>
internal static class Releases
{
    /// <summary>It has a folder for each version.</summary>
    public static string Folder { get; } = Path.Combine(Repository.Root, "tests", "Paxos.Node.Tests", "Released");

    /// <summary>Oldest first.</summary>
    public static IReadOnlyList<string> Versions =>
        [.. Directory.GetDirectories(Folder).Select(folder => Path.GetFileName(folder)).OrderBy(Version.Parse)];

    /// <summary>The newest ones that can all be built. A rolling upgrade skips no version, so it can pass only through these.</summary>
    public static IReadOnlyList<string> Rollable =>
        [.. Versions.Reverse().TakeWhile(version => File.Exists(Path.Combine(Folder, version, "commit.txt"))).Reverse()];

    public static string Last => Versions[^1];

    /// <summary>The path of a version's <c>paxos-node</c>, built from the commit in its <c>commit.txt</c>.</summary>
    public static async Task<string> BuildNodeAsync(string version) =>
        (await Command.RunAsync(Repository.Root, "bash", "tests/Shared/released-node.sh", version)).Trim();
}
