using Paxos.Backup.Format;
using Paxos.Backup.Storage;
using Paxos.Consensus.Log;

namespace Paxos.Backup.Reading;

/// <summary>What a verification has found.</summary>
/// <param name="Proven">How many base backups match, byte for byte, a replay of the log onto the previous backup.</param>
/// <param name="Revisions">How many revisions were replayed.</param>
/// <param name="Damage">A sentence for each object that is damaged or missing.</param>
public sealed record Verification(int Proven, long Revisions, IReadOnlyList<string> Damage)
{
    public HistoryId History { get; init; }

    /// <summary>What a restore of the newest state would meet; null if that was not judged.</summary>
    public ArchiveVerdict? Verdict { get; init; }

    /// <summary>The last slot that the history had.</summary>
    public Slot End { get; init; }

    /// <summary>Why the archive lacks the newest state of its running cluster; null if it does not, or no cluster was asked.</summary>
    public string? Shortfall { get; init; }

    public bool IsGood => Damage.Count == 0 && Verdict?.IsRestorable != false && Shortfall is null;

    /// <summary>The result as text for the user.</summary>
    public string Describe(TimeSpan took) => (Damage.Count > 0 ? string.Join('\n', Damage)
        : Verdict is { IsRestorable: false } ? $"No damage was found in the replay. {Verdict.Sentence}"
        : Shortfall is not null ? $"No damage was found in the replay, but the archive lacks the cluster's newest state. {Shortfall}"
        : $"The archive is good. Revisions replayed: {Revisions}, in {took.TotalSeconds:0.0} s. Backups proven by the log: {Proven}.")
        + $" Cluster: {History}.";
}

/// <summary>
/// Verifies an archive: replays the log of one timeline (history) and compares each base backup with the result. After damage it continues
/// from the next intact backup.
/// </summary>
internal sealed class Verifier
{
    private readonly History history;
    private readonly WorkProgress progress;
    private readonly List<(CheckKind Kind, SlotRange Slots, string Sentence)> damage = [];

    // The slots found intact, each with the kind of damage that this rules out. Earlier records of such damage are deleted.
    private readonly List<(CheckKind Kind, SlotRange Slots)> ruledOut = [];
    private Replay? replay;
    private int matchedBackups;
    private long revisions;
    private bool hasCompleteState;
    private bool endsInCopy;

    private Verifier(History history, WorkProgress progress)
    {
        this.history = history;
        this.progress = progress;
    }

    /// <summary>Verifies a history and records the result in the archive, where the cluster reads it.</summary>
    /// <param name="point">May select the history, and a single backup to check along with the log since the previous one.</param>
    /// <exception cref="BackupException">The archive cannot be read.</exception>
    public static Verification Run(Archive archive, RestorePoint point, TimeProvider time, WorkProgress progress, Action<string> warn)
    {
        var history = new HistoryCatalog(archive).Choose(point);
        var selected = history.Bases.FirstOrDefault(name => name.Title == point.Backup);
        var from = selected?.Slot ?? history.Bases[0].Slot.Previous;

        // A "check" is a verification record in the archive. It covers a range of slots.
        var check = new CheckName(from, selected?.Slot ?? history.End, time.GetUtcNow(), CheckKind.Started);
        var verifier = new Verifier(history, progress);
        TryRecord(() => history.Archive.WriteCheck(check), _ => { });
        try
        {
            verifier.Verify(selected);
        }
        catch (BackupException failure)
        {
            // An uploader of version 0.6.0 has written no tag. With it, the cluster finds out whether it lacks that key too.
            if (failure.MissingKey is var (path, keyId) && history.Archive.CreateKeyTag(path, keyId) is { } tag)
            {
                TryRecord(() => history.Archive.WriteTag(tag), _ => { });
            }

            TryRecord(() => history.Archive.WriteCheck(check with { Kind = CheckKind.Failed }), warn);
            throw;
        }

        TryRecord(() => verifier.RecordResult(check, time.GetUtcNow()), warn);
        return new Verification(verifier.matchedBackups, verifier.revisions, verifier.damage.ConvertAll(it => it.Sentence))
        {
            History = history.Id,
            End = history.End,
            Verdict = verifier.endsInCopy ? ArchiveVerdict.OfCopy(history.Id, verifier.hasCompleteState) : null,
        };
    }

    // The verifier may have read-only access.
    private static void TryRecord(Action write, Action<string> warn)
    {
        try
        {
            write();
        }
        catch (BackupException failure)
        {
            warn($"The result could not be recorded in the archive: {failure.Message}");
        }
    }

    private void TrackCopy(Replay current)
    {
        hasCompleteState |= current.LastComplete is not null;
        endsInCopy = !current.State.Store.Replica.Rules.IsRestorable;
    }

    private void Verify(BaseName? selected)
    {
        foreach (var name in selected is null ? history.Bases : history.Bases.Where(name => name.Slot <= selected.Slot).TakeLast(2))
        {
            VerifyLog(RecoveryTarget.Of(name.Slot));
            VerifyBase(name);
        }

        if (selected is null)
        {
            VerifyLog(new RecoveryTarget());
        }

        // Retention may have deleted the oldest objects meanwhile.
        if (damage.Count > 0 && history.Archive.ListBases() is [var oldest, ..])
        {
            damage.RemoveAll(it => it.Slots.Last < (it.Kind == CheckKind.DamagedLog ? oldest.Slot.Next : oldest.Slot));
        }
    }

    private void VerifyBase(BaseName name)
    {
        var slots = new SlotRange(name.Slot, name.Slot);
        try
        {
            replay?.Compare(name);
            matchedBackups += replay is null ? 0 : 1;
            replay ??= new Replay(history, name, progress);
            TrackCopy(replay);
            ruledOut.Add((CheckKind.DamagedBackup, slots));
        }
        catch (DamagedArchiveException failure)
        {
            damage.Add((CheckKind.DamagedBackup, slots, failure.Message));
        }
    }

    private void VerifyLog(RecoveryTarget target)
    {
        if (replay is not { } current)
        {
            return;
        }

        var first = current.State.AppliedTo.Next;
        var replayedBefore = current.State.RevisionsReplayed;
        try
        {
            replay = current.ApplyTo(target) ? current : null;
            if (current.Gap is { IsLoss: true } gap)
            {
                damage.Add(
                    (CheckKind.DamagedLog, gap.Slots, $"{gap.Describe(history.Id, current.Date)} {current.DescribeLastGoodState()}"));
            }
        }
        catch (DamagedArchiveException failure)
        {
            damage.Add((CheckKind.DamagedLog, current.Gap!.Slots, failure.Message));
            replay = null;
        }

        ruledOut.Add((CheckKind.DamagedLog, new SlotRange(first, current.State.AppliedTo)));
        revisions += current.State.RevisionsReplayed - replayedBefore;
        TrackCopy(current);
    }

    private void RecordResult(CheckName started, DateTimeOffset now)
    {
        var archive = history.Archive;
        var recorded = archive.ListChecks().FindAll(check => check.IsDamage);
        foreach (var (kind, slots, _) in damage.Where(it => !recorded.Exists(check => check.Kind == it.Kind && check.To == it.Slots.Last)))
        {
            archive.WriteCheck(new CheckName(slots.First, slots.Last, now, kind));
        }

        archive.WriteCheck(started with { Date = now, Kind = damage.Count == 0 ? CheckKind.Good : CheckKind.Bad });
        recorded.FindAll(check => ruledOut.Exists(it => it.Kind == check.Kind && it.Slots.Contains(check.To))).ForEach(archive.DeleteCheck);
    }
}
