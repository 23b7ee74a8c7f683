using System.CommandLine;
using System.Diagnostics;
using System.Text.Json.Nodes;
using Paxos.Backup.Format;
using Paxos.Backup.Reading;
using Paxos.Cli.Connections;
using Paxos.Cli.Failures;
using Paxos.Cli.Output;
using Paxos.Cli.Streams;
using Paxos.Cli.Verbs;
using Paxos.Node.Protos;

namespace Paxos.Cli.Archives;

/// <summary><c>backup now|list|verify</c>, and the verbs of <see cref="RestoreVerbs"/>. Only <c>now</c> needs a cluster.</summary>
internal static class BackupVerb
{
    public static Command Create(VerbBinder binder) => new("backup", "Backups in the learners' archive, and a restore to any second.")
    {
        CreateNow(binder), CreateList(binder), CreateVerify(binder), RestoreVerbs.CreateRestore(binder), RestoreVerbs.CreateExport(binder),
    };

    private static Command CreateNow(VerbBinder binder)
    {
        var wait = new Option<bool>("--wait") { Description = "Waits until the backup is in the archive." };
        var command = new Command("now", "Makes a backup of all that is written so far.") { wait };
        return binder.Bind(command, async (parsed, context, cancellationToken) =>
        {
            var state = await AskAsync(0);
            using var progress = new SlowProgress(context.Environment, () => state.HasPercent
                ? $"{state.Learner} has uploaded {state.Percent}%"
                : $"{state.Learner} writes a snapshot");
            while (parsed.GetValue(wait) && Find() is null)
            {
                await Task.Delay(CommandContext.PauseAfterFailure, cancellationToken);
                state = await AskAsync(state.WantedSlot);
                progress.Update();
            }

            if (Find() is not { } made)
            {
                context.Printer.Print(
                    new JsonObject { ["slot"] = state.WantedSlot },
                    output => output.WriteLine($"{state.Learner} makes a backup. 'paxosctl backup list' shows it when it is done."));
                return;
            }

            var name = new BaseName(new(made.Slot), made.Revision, DateTimeOffset.FromUnixTimeMilliseconds(made.Date), made.Bytes, default);
            context.Printer.Print(ToJson(name, state.ClusterId, null), output => WriteTable(output, [(name, state.ClusterId, null)]));

            ArchivedBackup? Find() => state.Backups.FirstOrDefault(backup => backup.Slot >= state.WantedSlot);

            async Task<ArchiveState> AskAsync(ulong slot) => await context.CallAsync(
                Effect.None, (channel, options) => channel.Backups.BackUpAsync(new() { Slot = slot }, options), cancellationToken) switch
            {
                { Failure: not "" } it => throw CommandFailure.Rejected($"{it.Learner}: {PrintableText.FromText(it.Failure)}"),
                { Blank: true } => throw CommandFailure.Rejected("Nothing was written to the store yet, so there is nothing to back up."),
                var it => it,
            };
        });
    }

    private static Command CreateList(VerbBinder binder)
    {
        var cluster = PointArguments.CreateCluster();
        var command = new Command("list", "Shows the backups, and the moments that can be restored.") { cluster };
        var arguments = new ArchiveArguments(command);
        return binder.Bind(command, async (parsed, context, cancellationToken) =>
        {
            var id = PointArguments.ParseCluster(parsed.GetValue(cluster));
            using var archive = await arguments.OpenAsync(parsed, context, cancellationToken);
            var (chains, rows) = await ArchiveArguments.RunAsync(context, _ => List(archive, id), cancellationToken);
            var document = new JsonObject
            {
                ["backups"] = new JsonArray([.. rows.Select(row => ToJson(row.Name, row.Cluster, row.Check))]),
                ["windows"] = new JsonArray([.. chains.Select(chain => new JsonObject
                {
                    ["clusterId"] = $"{chain.Archive.ClusterId:x16}",
                    ["from"] = Moment.FormatNext(chain.From),
                    ["to"] = Moment.FormatNext(chain.To),
                    ["gap"] = chain.Gap is null ? null : chain.GapText,
                })]),
            };
            context.Printer.Print(document, output =>
            {
                WriteTable(output, rows);
                chains.ForEach(chain => output.WriteLine(
                    $"Cluster {chain.Archive.ClusterId:x16}: any moment {chain.Window}.{(chain.Gap is null ? "" : $" {chain.GapText}")}"));
            });
        });
    }

    private static Command CreateVerify(VerbBinder binder)
    {
        var name = new Argument<string?>("NAME") { Description = "One backup; default: everything.", Arity = ArgumentArity.ZeroOrOne };
        var cluster = PointArguments.CreateCluster();
        var command = new Command("verify", "Replays the log, and proves each backup by the one before it.") { name, cluster };
        var arguments = new ArchiveArguments(command);
        return binder.Bind(command, async (parsed, context, cancellationToken) =>
        {
            var id = PointArguments.ParseCluster(parsed.GetValue(cluster));
            var point = new RestorePoint { ClusterId = id, Backup = parsed.GetValue(name) };
            using var archive = await arguments.OpenAsync(parsed, context, cancellationToken);
            var clock = Stopwatch.StartNew();
            var found = await ArchiveArguments.RunAsync(
                context, it => Verifier.Run(archive, point, context.Environment.Time, it, context.WriteWarning), cancellationToken);
            var document = new JsonObject
            {
                ["good"] = found.Damage.Count == 0,
                ["provenBackups"] = found.Proven,
                ["revisions"] = found.Revisions,
                ["damage"] = new JsonArray([.. found.Damage.Select(sentence => (JsonNode)sentence)]),
            };
            context.Printer.Print(document, output => output.WriteLine(found.Describe(clock.Elapsed)));
            if (found.Damage.Count > 0)
            {
                throw CommandFailure.Rejected("The archive is damaged. 'paxosctl backup now' makes a backup that needs nothing older.");
            }
        });
    }

    private static (List<Chain> Chains, List<(BaseName Name, string Cluster, CheckName? Check)> Rows) List(Archive archive, ulong? id)
    {
        var chains = RestorePlan.ListChains(archive, id) is [_, ..] found ? found : throw RestorePlan.NoBackup(archive, id);
        return (chains, [.. from chain in chains
                            let checks = chain.Archive.ListChecks()
                            from name in chain.Bases
                            select (name, $"{chain.Archive.ClusterId:x16}", name.FindCheck(checks))]);
    }

    private static JsonObject ToJson(BaseName name, string cluster, CheckName? check) => new()
    {
        ["name"] = name.Title,
        ["clusterId"] = cluster,
        ["slot"] = name.Slot.Number,
        ["revision"] = name.Revision,
        ["date"] = Moment.Format(name.Date),
        ["bytes"] = name.Bytes,
        ["verified"] = check is { IsGood: true } ? Moment.Format(check.Date) : null,
    };

    private static void WriteTable(TextWriter output, IEnumerable<(BaseName Name, string Cluster, CheckName? Check)> rows) => Table.Write(
        output,
        ["NAME", "CLUSTER", "SLOT", "REVISION", "DATE", "SIZE", "VERIFIED"],
        rows.Select(IReadOnlyList<string> (row) =>
        [
            row.Name.Title, row.Cluster, $"{row.Name.Slot}", $"{row.Name.Revision}", Moment.Format(row.Name.Date),
            GoText.Size(row.Name.Bytes), row.Check is { } check ? (check.IsGood ? "" : "failed ") + Moment.Format(check.Date) : "",
        ]));
}
