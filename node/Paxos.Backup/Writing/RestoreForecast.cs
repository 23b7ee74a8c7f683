using Paxos.Backup.Format;
using Paxos.Backup.Reading;
using Paxos.Backup.Storage;
using Paxos.Consensus.Log;

namespace Paxos.Backup.Writing;

/// <summary>
/// Plans the restore of the newest state without running it, for the archive's health, <c>backup list</c> and <c>backup verify</c>. The
/// history is chosen by the restore's own <see cref="HistoryCatalog"/>. Of the log it lists only what follows the newest base backup.
/// </summary>
public sealed class RestoreForecast
{
    // Where each history ended at the last call, so that the logs of former clusters are not listed again and again.
    private Dictionary<HistoryId, Slot> knownEnds = [];

    /// <summary>Runs the <see cref="Verifier"/>, and adds the verdict unless one backup is named.</summary>
    public static Verification Verify(Archive archive, RestorePoint point, TimeProvider time, WorkProgress progress, Action<string> warn)
    {
        // The replay's own verdict comes first, because it also knows of a copy that has no tag.
        var result = Verifier.Run(archive, point, time, progress, warn);
        return result.Verdict is not null || point.Backup is not null ? result : result with
        {
            Verdict = new RestoreForecast().Judge(archive, point.Running == result.History ? point : point with { Running = null }),
        };
    }

    /// <param name="point">The restore's settings. With a running cluster, the restore must arrive at that cluster's history.</param>
    /// <param name="audit">A fresh audit of the running cluster's history, if the caller has one.</param>
    public ArchiveVerdict Judge(Archive archive, RestorePoint point, ArchiveAudit? audit = null)
    {
        try
        {
            if (point.Running is not { } running)
            {
                var chosen = Choose(archive, point, own: null);
                return chosen is { IsRestorable: true, History: { } id } ? JudgeObjects(new ArchiveAudit(archive.Of(id))) : chosen;
            }

            // After a disaster no cluster runs that could tell the restore its history.
            audit ??= new ArchiveAudit(archive.Of(running));
            var verdict = JudgeObjects(audit);
            return verdict.IsRestorable ? Choose(archive, point with { Running = null }, audit.History) : verdict;
        }
        catch (BackupException failure)
        {
            return new(RestoreOutcome.Unreadable) { History = point.Running, Failure = failure.Message };
        }
    }

    private static ArchiveVerdict JudgeObjects(ArchiveAudit audit)
    {
        var history = audit.History;
        var verdict = new ArchiveVerdict(RestoreOutcome.Restorable) { History = history.Id };
        try
        {
            return audit.Tail switch
            {
                { Base: null } when history.EndsInCopy => ArchiveVerdict.OfCopy(history.Id, hasCompleteState: false),
                { Base: null } => verdict with { Outcome = RestoreOutcome.NoBackup },
                { Base.Slot: var slot } when FindMissingKey(audit, slot) is { } id =>
                    verdict with { Outcome = RestoreOutcome.MissingKey, KeyId = id },
                var tail when tail.IsDamaged || audit.IsForked => verdict with { Outcome = RestoreOutcome.Damaged },
                { NeedsBase: true } => verdict with { Outcome = RestoreOutcome.Gap },
                _ => history.EndsInCopy ? ArchiveVerdict.OfCopy(history.Id, hasCompleteState: true) : verdict,
            };
        }
        catch (DamagedArchiveException)
        {
            return verdict with { Outcome = RestoreOutcome.Damaged };
        }
    }

    private static ulong? FindMissingKey(ArchiveAudit audit, Slot baseSlot)
    {
        var history = audit.History;
        var keys = history.Archive.Keys;
        var needed = history.Tags.Where(tag => tag.Kind switch
        {
            TagKind.LogKey => tag.Slot > baseSlot,
            TagKind.BaseKey => tag.Slot == baseSlot,
            _ => false,
        });
        if ((audit.MissingKey ?? needed.FirstOrDefault(tag => !keys.Has(tag.KeyId))?.KeyId) is { } id)
        {
            return id;
        }

        // A tag does not say where its run ends. A run that reaches beyond the backup includes the slot after it, so that one is read.
        var earlier = history.Tags.Where(tag => tag.Kind == TagKind.LogKey && tag.Slot <= baseSlot.Next).ToList();
        try
        {
            if (earlier.Count == 0 || earlier.Exists(tag => !keys.Has(tag.KeyId)))
            {
                audit.FirstSegments.ForEach(name => history.Archive.ReadSegment(name));
            }

            return null;
        }
        catch (BackupException failure) when (failure.MissingKey is { } missing)
        {
            return missing.Id;
        }
    }

    private ArchiveVerdict Choose(Archive archive, RestorePoint point, History? own)
    {
        var catalog = new HistoryCatalog(
            archive, point.ClusterId, folder => folder.Id == own?.Id ? own : History.Read(folder, knownEnds.GetValueOrDefault(folder.Id)));
        knownEnds = catalog.All.ToDictionary(history => history.Id, history => history.End);
        var matches = catalog.Match(point);
        var other = own is null ? null : matches.Where(history => history.Id != own.Id).MinBy(history => history.LastWrite)?.Id;
        return matches switch
        {
            [] or [{ Bases.Count: 0 }, _, ..] => new(RestoreOutcome.NoBackup),
            [{ IsAbandoned: true } first, ..] when !point.NamesHistory => new(RestoreOutcome.Abandoned) { History = first.Id },
            [var only] when other is null => new(RestoreOutcome.Restorable) { History = only.Id },
            [_] => new(RestoreOutcome.OtherHistory) { History = own?.Id, Other = other },
            _ => new(RestoreOutcome.SeveralHistories) { History = own?.Id, Other = other },
        };
    }
}
