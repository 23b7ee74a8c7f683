using System.Diagnostics;
using Paxos.Linearizability;
using Paxos.Processes;
using Paxos.Processes.Isolation;
using Paxos.Processes.Load;

namespace Paxos.Chaos.Planted;

/// <summary>Builds a copy of the node with bugs that are off unless asked for, and shows that the workload's judge catches each.</summary>
internal static class PlantedBugs
{
    private const string Variable = "PLANTED_BUG";
    private const int WritesPerRound = 600;

    // Each bug, and the rules by which it may be caught.
    private static readonly (string Name, string[] Rules)[] Bugs =
    [
        ("PutRunsTwice", [Rule.ExactlyOnce]),
        ("ComparisonIsLost", [Rule.Answers]),
        ("PageIsOfNewestRevision", [Rule.Answers]),
        ("AnswerIsReused", [Rule.Linearizability]),
        ("FeedSkipsRevision", [Rule.NoGap, Rule.Progress]),
        ("FeedRepeatsRevision", [Rule.UniqueEvents]),
        ("WatchJoinsAhead", [Rule.NoGap, Rule.Progress]),
        ("RevisionIsCut", [Rule.WholeRevisions]),
        ("ProgressIsAhead", [Rule.Progress]),
        ("PreviousValueIsLost", [Rule.PreviousValue]),
    ];

    // A piece of text that a file of a project has once, and what takes its place; $ stands for the piece.
    private static readonly (string File, string Piece, string Planted)[] Changes =
    [
        ("Paxos.Node/KvFastPath.cs", "handler(request, ", "PlantedCalls.ServeAsync(handler, request, "),
        ("Paxos.Serving/SharedFeed.cs", "servesAll ? result.Next", """$ + (Planted.Strikes("FeedSkipsRevision") ? 1 : 0)"""),
        ("Paxos.Serving/SharedFeed.cs", "servesAll ? result.Next", """$ - (Planted.Strikes("FeedRepeatsRevision") ? 1 : 0)"""),
        ("Paxos.Serving/SessionCommands.cs", "watch.Position <= revision", """$ && !Planted.Is("WatchJoinsAhead")"""),
        ("Paxos.Serving/EventBatch.cs", "new(selected", "new(Planted.Cut(selected)"),
        ("Paxos.Serving/ProgressReporter.cs", "NoWatch, revision", """$ + (Planted.Is("ProgressIsAhead") ? 1 : 0)"""),
        ("Paxos.Serving/EventBatch.cs", "options.HasFlag(EventOptions.Previous)", """($ && !Planted.Strikes("PreviousValueIsLost"))"""),
    ];

    /// <returns>The program's exit code.</returns>
    public static async Task<int> RunAsync(Progress progress, CancellationToken cancellationToken)
    {
        var report = new Report(progress);
        try
        {
            var program = await BuildAsync(Repository.Root);
            progress.Say("The node with the planted bugs is built.");
            var sound = await JudgeAsync(program, bug: null, [], cancellationToken);
            report.Check("without a bug the history is accepted", sound.IsLinearizable ? null : sound.ToString());
            foreach (var (name, rules) in Bugs)
            {
                var verdict = await JudgeAsync(program, name, rules, cancellationToken);
                progress.Say($"{name}: {verdict}");
                report.Check($"{name} is caught by {string.Join(" or ", rules)}", rules.Contains(verdict.Rule) ? null : verdict.ToString());
            }
        }
        catch (Exception failure) when (failure is InvalidOperationException or TimeoutException or OperationCanceledException)
        {
            report.Check("the run came to its end", failure.Message);
        }

        return report.End();
    }

    private static async Task<string> BuildAsync(string root)
    {
        var node = Path.Combine(root, "node", "Paxos.Node");
        var folder = Path.Combine(root, "artifacts", "planted");
        foreach (var file in Changes.GroupBy(change => change.File))
        {
            var project = Path.GetDirectoryName(file.Key)!;
            var name = Path.GetFileName(file.Key);
            var original = Directory.GetFiles(Path.Combine(root, "node", project), name, SearchOption.AllDirectories).Single();
            var text = file.Aggregate(
                await File.ReadAllTextAsync(original),
                (text, change) => text.Split(change.Piece) is [var before, var after]
                    ? before + change.Planted.Replace("$", change.Piece, StringComparison.Ordinal) + after
                    : throw new InvalidOperationException($"{file.Key} must have '{change.Piece}' once. Correct it in PlantedBugs.cs."));

            // A file that keeps its time is not compiled again.
            var copy = Path.Combine(Directory.CreateDirectory(Path.Combine(folder, "sources", project)).FullName, name);
            if (!File.Exists(copy) || await File.ReadAllTextAsync(copy) != text)
            {
                await File.WriteAllTextAsync(copy, text);
            }
        }

        await Command.RunAsync(
            root,
            Environment.GetEnvironmentVariable("DOTNET_HOST_PATH") ?? "dotnet",
            ["build", node, "--configuration", "Release", "--nologo", "-v", "quiet", "-nodeReuse:false", $"-p:PlantedFolder={folder}",
                $"-p:CustomAfterDirectoryBuildProps={root}/tests/Paxos.Chaos/Planted/Node/Planted.props"]);
        return Path.Combine(folder, "bin", "Paxos.Node", "paxos-node");
    }

    // A bug strikes by chance, and may break another rule first, so one load follows another until one of its own rules is broken.
    private static async Task<Verdict> JudgeAsync(string program, string? bug, string[] rules, CancellationToken cancellationToken)
    {
        Environment.SetEnvironmentVariable(Variable, bug);
        await using var cluster = new ProcessCluster(
            Directory.CreateTempSubdirectory("paxos-planted-").FullName,
            [new NodePlace(ClusterShape.PlaceCombined(1)[0], "127.0.0.1", program)],
            "journalSegmentMebibytes: 4");
        cluster.StartMissing();
        await cluster.UntilReadyAsync();
        var clock = Stopwatch.StartNew();
        for (var round = 1UL; ; round++)
        {
            cancellationToken.ThrowIfCancellationRequested();
            await using var load = ClientLoad.Start($"round{round}", cluster.Clients, 4, readers: 2, TimeSpan.FromMilliseconds(5), round);
            await load.UntilAcknowledgedAsync(WritesPerRound, TimeSpan.Zero);
            var verdict = await Audit.CheckAsync(load, cluster.Clients[0]);
            if (bug is null || rules.Contains(verdict.Rule) || clock.Elapsed > 2 * ProcessCluster.Timeout)
            {
                return verdict;
            }
        }
    }
}
