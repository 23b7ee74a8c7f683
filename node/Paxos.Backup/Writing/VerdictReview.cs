using Paxos.Backup.Format;
using Paxos.Backup.Reading;
using Paxos.Backup.Storage;
using Paxos.Consensus.Log;

namespace Paxos.Backup.Writing;

/// <summary>Keeps the verdict in the uploader's record current, and requests a base backup where that makes a restore work again.</summary>
internal sealed class VerdictReview(ArchiveContext context, BaseBackups backups)
{
    // Somebody who has followed the advice should not wait for the next audit to see the result.
    private const int IntervalsPerRecheck = 6;

    private readonly RestoreForecast forecast = new();
    private (BaseName? Base, bool IsCopying, long? At) reviewed;

    /// <summary>Reviews between two audits, if the verdict may have changed.</summary>
    public void Step()
    {
        var isCopying = !context.Position.Replica.Rules.IsRestorable;
        var awaitsBackup = isCopying || context.Tail.NeedsBase || backups.Wanted > Slot.None;
        var mayHaveRecovered = context.Record.Verdict?.IsRestorable != true && !awaitsBackup
            && (reviewed.Base != context.Tail.Base || context.Time.HasPassed(reviewed.At, IntervalsPerRecheck * context.Options.Interval));
        if (mayHaveRecovered || reviewed.IsCopying != isCopying)
        {
            Review(new ArchiveAudit(context.History, context.Tail.Base, context.EqualOverlaps));
        }
    }

    public void Review(ArchiveAudit audit)
    {
        var verdict = Judge(audit);
        var isCopying = !context.Position.Replica.Rules.IsRestorable;
        var needsBase = verdict.Outcome is RestoreOutcome.MissingKey or RestoreOutcome.Damaged or RestoreOutcome.EarlierCopy;
        if (needsBase && !isCopying && !context.Tail.NeedsBase && backups.Wanted == Slot.None)
        {
            backups.Request(Slot.Max(context.Tail.End, audit.Tail.End).Next);
        }

        if (verdict != context.Record.Verdict && verdict.Advice is ArchiveAdvice.AddKey or ArchiveAdvice.AbandonOther)
        {
            context.Host.Warn(verdict.Sentence);
        }

        context.Record = context.Record with { Verdict = verdict with { Failure = ArchiveFailure.Shorten(verdict.Failure) } };
        reviewed = (context.Tail.Base, isCopying, context.Time.GetTimestamp());
    }

    private ArchiveVerdict Judge(ArchiveAudit audit)
    {
        // Settings that name another history or an earlier state are left from the restore that made this cluster.
        var own = audit.History.Id;
        var settings = context.Host.RestorePoint;
        var namesOwn = settings.IsNewest && settings.ClusterId == own.ClusterId && (settings.Timeline ?? own.Timeline) == own.Timeline;
        var point = (namesOwn ? settings : new RestorePoint()) with { Running = own };
        var verdict = forecast.Judge(context.Archive, point, audit);
        try
        {
            var ownKeys = context.Archive.Keys;
            if (!verdict.IsRestorable || context.Host.ReadRestoreKeys?.Invoke() is not { } keys
                || ownKeys.Keys.Select(ArchiveKeys.IdOf).All(keys.Has))
            {
                return verdict;
            }

            return keys.Has(ownKeys.FirstId)
                ? forecast.Judge(context.Archive.WithKeys(keys), point)
                : verdict with { Outcome = RestoreOutcome.MissingRestoreKey, KeyId = ownKeys.FirstId };
        }
        catch (BackupException failure)
        {
            return verdict with { Outcome = RestoreOutcome.Unreadable, Failure = failure.Message };
        }
    }
}
