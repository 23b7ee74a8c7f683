using System.Text.Json.Nodes;
using Paxos.Administration.Reporting;
using Paxos.Backup.Format;
using Paxos.Backup.Reading;
using Paxos.Backup.Writing;
using Paxos.Cli.Output;

namespace Paxos.Cli.Archives;

/// <summary>What <c>backup list</c> shows: the backups, the windows that can be restored, and the histories if there are several.</summary>
/// <remarks>A history holds the base backups and log of one cluster ID and timeline.</remarks>
internal sealed class ArchiveListing
{
    private readonly List<ListedBackup> backups;
    private readonly List<RecoveryWindow> windows;
    private readonly List<(History History, bool IsSuperseded, string Text)> histories;
    private readonly ArchiveVerdict verdict;
    private readonly bool lacksKey;

    /// <exception cref="Backup.Storage.BackupException">The archive cannot be listed, or has no backup.</exception>
    public ArchiveListing(Archive archive, RestorePoint point, DateTimeOffset now, WorkProgress progress)
    {
        var clusterId = point.ClusterId;
        verdict = new RestoreForecast().Judge(archive, point);

        // History.Bases lists the base backups of a history, oldest first.
        var byAge = new HistoryCatalog(archive, clusterId).All.OrderBy(history => history.Bases is [var first, ..] ? first.Date : default)
            .ToList();
        backups = [.. from history in byAge
                      let verifications = history.Archive.ListChecks()
                      from name in history.Bases
                      select new ListedBackup(name, history.Id, name.FindCheck(verifications))];
        if (backups.Count == 0 && verdict.Outcome != RestoreOutcome.IncompleteCopy)
        {
            throw RestorePlan.NoBackup(archive, clusterId);
        }

        windows = [.. byAge.SelectMany(history => RecoveryWindow.ListAll(history, now, progress)).OrderBy(window => window.From)];
        lacksKey = byAge.SelectMany(history => history.Tags)
            .Any(tag => tag.Kind is TagKind.LogKey or TagKind.BaseKey && !archive.Keys.Has(tag.KeyId));
        var superseded = HistoryCatalog.FindSuperseded(byAge);
        histories = byAge.ConvertAll(history => (history, superseded.Contains(history), history.Describe()));
    }

    public static JsonObject ToJson(ArchiveVerdict verdict) => new()
    {
        ["outcome"] = $"{verdict.Outcome}",
        ["advice"] = $"{verdict.Advice}",
        ["sentence"] = verdict.Sentence,
    };

    /// <summary>A history's marker records which history it branched from.</summary>
    public JsonObject ToJson() => new()
    {
        ["backups"] = new JsonArray([.. backups.Select(backup => backup.ToJson())]),
        ["windows"] = new JsonArray([.. windows.Select(window => new JsonObject
        {
            ["clusterId"] = $"{window.Chain.Archive.ClusterId:x16}",
            ["timeline"] = $"{window.Chain.Archive.Id.Timeline:x8}",
            ["from"] = Moment.Format(window.From),
            ["to"] = Moment.Format(window.To),
            ["gap"] = window.Ending.Length == 0 ? null : window.Ending,
        })]),
        ["histories"] = new JsonArray([.. histories.Select(entry => new JsonObject
        {
            ["clusterId"] = $"{entry.History.Id.ClusterId:x16}",
            ["timeline"] = $"{entry.History.Id.Timeline:x8}",
            ["parentClusterId"] = entry.History.Marker?.Parent is { ClusterId: var cluster } ? $"{cluster:x16}" : null,
            ["parentTimeline"] = entry.History.Marker?.Parent is { Timeline: var timeline } ? $"{timeline:x8}" : null,
            ["superseded"] = entry.IsSuperseded,
            ["abandoned"] = entry.History.IsAbandoned,
        })]),
        ["verdict"] = ToJson(verdict),
    };

    public void Write(TextWriter output)
    {
        ListedBackup.WriteTable(output, backups);
        foreach (var (history, isSuperseded, text) in histories.Count > 1 ? histories : [])
        {
            var state = history switch
            {
                _ when isSuperseded => "Superseded",
                { IsAbandoned: true } => "Abandoned",
                { Bases.Count: 0 } => "Incomplete",
                _ => "Current",
            };
            output.WriteLine($"{state}: {PrintableText.FromText(text)}.");
        }

        windows.ForEach(it => output.WriteLine($"Cluster {it.Chain.Archive.Id}: any point in time {it}. {it.Ending}".TrimEnd()));
        if (lacksKey && verdict.IsRestorable)
        {
            output.WriteLine("Some earlier points in time need a key that was not given. 'paxosctl backup verify' names the first object.");
        }

        output.WriteLine(PrintableText.FromText(verdict.Sentence));
    }
}

/// <summary>A row of <c>backup list</c>.</summary>
/// <param name="Check">The latest verification that covered this backup; null if it was never verified.</param>
internal sealed record ListedBackup(BaseName Name, HistoryId History, CheckName? Check)
{
    public static void WriteTable(TextWriter output, IEnumerable<ListedBackup> rows) => Table.Write(
        output,
        ["NAME", "CLUSTER", "SLOT", "REVISION", "DATE", "SIZE", "VERIFIED"],
        rows.Select(IReadOnlyList<string> (row) =>
        [
            row.Name.Title, $"{row.History.ClusterId:x16}", $"{row.Name.Slot}", $"{row.Name.Revision}", Moment.Format(row.Name.Date),
            GoText.Size(row.Name.Bytes), row.Check is { } check ? (check.IsGood ? "" : "failed ") + Moment.Format(check.Date) : "",
        ]));

    public JsonObject ToJson() => new()
    {
        ["name"] = Name.Title,
        ["clusterId"] = $"{History.ClusterId:x16}",
        ["timeline"] = $"{History.Timeline:x8}",
        ["slot"] = Name.Slot.Number,
        ["revision"] = Name.Revision,
        ["date"] = Moment.Format(Name.Date),
        ["bytes"] = Name.Bytes,
        ["verified"] = Check is { IsGood: true } ? Moment.Format(Check.Date) : null,
    };
}
