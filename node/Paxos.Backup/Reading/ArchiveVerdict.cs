using System.Diagnostics;
using Paxos.Backup.Format;
using Paxos.Primitives.Encoding;

namespace Paxos.Backup.Reading;

/// <summary>What a restore of the newest state would meet. The names are shown to users, and the numeric values are serialized.</summary>
public enum RestoreOutcome : byte
{
    Restorable = 0,
    NoBackup = 1,

    /// <summary>The cluster is a replica, and the archive has no complete copy of its source.</summary>
    IncompleteCopy = 2,

    /// <summary>The replica copies its source again, and a restore gives the last complete state before that.</summary>
    EarlierCopy = 3,

    /// <summary>Some of the log after the newest backup was never archived.</summary>
    Gap = 4,
    Damaged = 5,
    MissingKey = 6,

    /// <summary>The key file of the automatic restore lacks the key with which the cluster writes.</summary>
    MissingRestoreKey = 7,
    SeveralHistories = 8,

    /// <summary>A restore would take another history than the running cluster's.</summary>
    OtherHistory = 9,
    Abandoned = 10,
    Unreadable = 11,
}

/// <summary>What the archive's owner should do. The names are shown to users.</summary>
public enum ArchiveAdvice
{
    None,

    /// <summary>A running cluster repairs this by itself.</summary>
    AwaitBackup,
    CompleteCopy,
    AddKey,

    /// <summary>Abandon <see cref="ArchiveVerdict.Other"/>, once its cluster has stopped writing to this archive.</summary>
    AbandonOther,
    NameHistory,
    RepairAccess,
}

/// <summary>The answer to "with these settings and keys, what would happen if all disks were lost now?" (rule H6 in protocol.md).</summary>
public sealed record ArchiveVerdict(RestoreOutcome Outcome)
{
    /// <summary>The history that was judged; null if none could be chosen.</summary>
    public HistoryId? History { get; init; }

    /// <summary>A history that competes with it; of several, the one that has been silent for longest.</summary>
    public HistoryId? Other { get; init; }

    /// <summary>The id of the missing key; 0 if an object is not encrypted.</summary>
    public ulong KeyId { get; init; }

    /// <summary>Why the archive is unreadable.</summary>
    public string Failure { get; init; } = "";

    public bool IsRestorable => Outcome == RestoreOutcome.Restorable;

    /// <summary>Whether the fault is in the history's own objects, so that naming it in a restore would not help.</summary>
    public bool NeedsBackup => Advice is ArchiveAdvice.AwaitBackup or ArchiveAdvice.CompleteCopy || Outcome == RestoreOutcome.MissingKey;

    public ArchiveAdvice Advice => Outcome switch
    {
        RestoreOutcome.Restorable => ArchiveAdvice.None,
        RestoreOutcome.NoBackup or RestoreOutcome.Gap or RestoreOutcome.Damaged => ArchiveAdvice.AwaitBackup,
        RestoreOutcome.IncompleteCopy or RestoreOutcome.EarlierCopy => ArchiveAdvice.CompleteCopy,
        RestoreOutcome.MissingKey or RestoreOutcome.MissingRestoreKey => ArchiveAdvice.AddKey,
        RestoreOutcome.SeveralHistories when Other is not null => ArchiveAdvice.AbandonOther,
        RestoreOutcome.SeveralHistories or RestoreOutcome.OtherHistory or RestoreOutcome.Abandoned => ArchiveAdvice.NameHistory,
        RestoreOutcome.Unreadable => ArchiveAdvice.RepairAccess,
        _ => throw new UnreachableException($"{Outcome} has no advice."),
    };

    public string Sentence => $"{Finding} {NextStep}".TrimEnd();

    private string Finding => Outcome switch
    {
        RestoreOutcome.Restorable => $"A restore would give the newest state of cluster {History}.",
        RestoreOutcome.NoBackup => "The archive has no backup yet from which the newest writes can be restored.",
        RestoreOutcome.IncompleteCopy => $"Cluster {History} cannot be restored: it is a replica whose copy of its source is incomplete.",
        RestoreOutcome.EarlierCopy => $"Cluster {History} is a replica whose new copy of its source is incomplete, or has no backup yet. "
            + "A restore gives its last complete state.",
        RestoreOutcome.Gap => $"Some of the log of cluster {History} could not be archived, so a restore would lack the newest writes.",
        RestoreOutcome.Damaged => $"The newest backup of cluster {History}, or the log after it, has a missing or damaged object.",
        RestoreOutcome.MissingKey when KeyId == 0 => $"A restore of cluster {History} would fail: it needs an unencrypted object.",
        RestoreOutcome.MissingKey => $"A restore of cluster {History} would fail: it needs a key that was not given (id {KeyId:x16}).",
        RestoreOutcome.MissingRestoreKey => "Automatic recovery would fail: begin-key-file lacks the first key of archive-key-file.",
        RestoreOutcome.SeveralHistories => "A restore that names no history would be refused: the archive has "
            + (Other is null ? "several." : $"that of cluster {Other} beside this cluster's."),
        RestoreOutcome.OtherHistory => $"Until this cluster's next upload, a restore that names no history would take cluster {Other}.",
        RestoreOutcome.Abandoned => $"A restore that names no history would be refused: cluster {History} is abandoned.",
        RestoreOutcome.Unreadable => $"A restore would fail: {Failure}",
        _ => throw new UnreachableException($"{Outcome} has no sentence."),
    };

    private string NextStep => Advice switch
    {
        ArchiveAdvice.AwaitBackup => "A running cluster makes a new backup by itself.",
        ArchiveAdvice.CompleteCopy => "A backup follows the copy; 'paxosctl replica status' shows what that waits for.",
        ArchiveAdvice.AddKey => $"Add {(KeyId == 0 ? $"the line '{ArchiveKeys.NoKeyWord}'" : "that key")} to the key file."
            + (Outcome == RestoreOutcome.MissingKey ? " A running cluster that lacks it makes a new backup by itself." : ""),
        ArchiveAdvice.AbandonOther => "If that cluster still runs, give it an archive of its own. Then, unless its data is the one to "
            + $"keep, run 'paxosctl backup abandon --cluster-id {Other?.ClusterId:x16} --timeline {Other?.Timeline:x8}', "
            + "which deletes nothing.",
        ArchiveAdvice.NameHistory => "Name the history in the restore, or choose the default with 'paxosctl backup abandon'.",
        _ => "",
    };

    /// <returns>Null for an outcome of a later version.</returns>
    public static ArchiveVerdict? Read(ref ByteReader reader)
    {
        var verdict = new ArchiveVerdict((RestoreOutcome)reader.Byte())
        {
            History = HistoryId.ParseFolder(reader.Text()),
            Other = HistoryId.ParseFolder(reader.Text()),
            KeyId = reader.Fixed64(),
            Failure = reader.Text(),
        };
        return Enum.IsDefined(verdict.Outcome) ? verdict : null;
    }

    /// <summary>The verdict on a replica that is copying its source.</summary>
    public static ArchiveVerdict OfCopy(HistoryId history, bool hasCompleteState) =>
        new(hasCompleteState ? RestoreOutcome.EarlierCopy : RestoreOutcome.IncompleteCopy) { History = history };

    public ByteWriter Write(ByteWriter writer) =>
        writer.Byte((byte)Outcome).Text(History?.Folder ?? "").Text(Other?.Folder ?? "").Fixed64(KeyId).Text(Failure);
}
