using System.CommandLine;
using System.Text.Json.Nodes;
using Paxos.Administration.Failures;
using Paxos.Administration.Reporting;
using Paxos.Backup.Format;
using Paxos.Backup.Reading;
using Paxos.Backup.Writing;
using Paxos.Cli.Commands;

namespace Paxos.Cli.Archives;

/// <summary><c>backup abandon</c>: takes a history out of the choice of a restore that names none.</summary>
internal static class AbandonCommand
{
    public static Command Create(CommandBinder binder)
    {
        var cluster = PointArguments.CreateCluster();
        cluster.Description = "The ID of the cluster whose history is abandoned.";
        var timeline = PointArguments.CreateTimeline();
        timeline.Description = "Its timeline, if the cluster has several.";
        var force = new Option<bool>("--force") { Description = "Abandons it even if the other histories are older or damaged." };
        var undo = new Option<bool>("--undo") { Description = "Makes an abandoned history count again." };
        var command = new Command("abandon", "Sets a history aside, so that only a restore that names it takes it. Deletes nothing.")
        {
            cluster, timeline, force, undo,
        };
        var arguments = new ArchiveArguments(command);
        return binder.Bind(command, async (parsed, context, cancellationToken) =>
        {
            // A node's status joins both IDs by a hyphen.
            var ids = parsed.GetValue(cluster)?.Split('-', 2);
            var clusterId = PointArguments.ParseCluster(ids?[0])
                ?? throw CommandFailure.Usage("Name the history with --cluster-id, as 'paxosctl backup list' shows it.");
            var timelineId = PointArguments.ParseTimeline(parsed.GetValue(timeline) ?? ids!.ElementAtOrDefault(1));
            var isUndo = parsed.GetValue(undo);
            using var archive = await arguments.OpenAsync(parsed, context, cancellationToken);
            var point = await arguments.CompleteAsync(new(), parsed, context, cancellationToken);
            var (id, verdict) = await ArchiveArguments.RunAsync(context, _ => Run(), cancellationToken);
            Print(context, id, isUndo, verdict);

            (HistoryId, ArchiveVerdict) Run()
            {
                var named = new HistoryId(clusterId, timelineId ?? FindOnlyTimeline(archive, clusterId));
                if (isUndo)
                {
                    Abandonment.Undo(archive, named);
                }
                else
                {
                    Abandonment.Abandon(archive, named, point.Running, parsed.GetValue(force));
                }

                return (named, new RestoreForecast().Judge(archive, point));
            }
        });
    }

    private static uint FindOnlyTimeline(Archive archive, ulong clusterId) =>
        archive.ListHistories().Where(id => id.ClusterId == clusterId).ToList() switch
        {
            [] => throw RestorePlan.NoBackup(archive, clusterId),
            [var only] => only.Timeline,
            var several => throw CommandFailure.Usage(
                $"Cluster {clusterId:x16} has the timelines {string.Join(", ", several.Select(id => $"{id.Timeline:x8}"))}. "
                + "Name one with --timeline."),
        };

    private static void Print(CommandContext context, HistoryId id, bool isUndo, ArchiveVerdict verdict)
    {
        var document = new JsonObject
        {
            ["clusterId"] = $"{id.ClusterId:x16}",
            ["timeline"] = $"{id.Timeline:x8}",
            ["abandoned"] = !isUndo,
            ["verdict"] = ArchiveListing.ToJson(verdict),
        };
        context.Printer.Print(document, output =>
        {
            output.WriteLine(isUndo
                ? $"Cluster {id} is not abandoned."
                : $"Cluster {id} is abandoned, unless it uploads again. Nothing was deleted, and a restore can still name it.");
            output.WriteLine(PrintableText.FromText(verdict.Sentence));
        });
    }
}
