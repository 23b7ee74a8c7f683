namespace Paxos.Consensus.Starting;

/// <summary>
/// Decides how a cluster with a blank store starts (rule O3 in protocol.md). Acceptors hear of older learners, learners read the archives
/// and client nodes ask the source, so each passes what it has found.
/// </summary>
public static class StartRule
{
    public static StartDecision Decide(StartFacts facts) => facts switch
    {
        { HasFormerLearner: true } => StartDecision.WaitForRescue,
        { Source: SourceFinding.Silent } => StartDecision.WaitForSource,
        { Source: SourceFinding.Standby } => StartDecision.WaitForPromotion,
        { Source: SourceFinding.Primary } => StartDecision.Copy,
        { Restore: RestoreSetting.OrBlank, Archive: ArchiveFinding.Standby } => StartDecision.WaitAsFormerStandby,
        { Restores: true, Rival: RivalHistory.OfTarget } => StartDecision.WaitAtUsedTarget,
        { Rival: not RivalHistory.None } => StartDecision.WaitBesideBackups,
        { Restores: true } => StartDecision.Restore,
        _ => StartDecision.Blank,
    };

    /// <summary>What a learner with these settings reads before it serves a blank store.</summary>
    public static StartReading FindReading(RestoreSetting restore, bool hasSource, bool hasArchive) =>
        Decide(new StartFacts(restore, hasSource ? SourceFinding.Silent : SourceFinding.None)) switch
        {
            StartDecision.Restore => StartReading.RestoreSource,
            StartDecision.Blank when hasArchive => StartReading.Archive,
            _ => StartReading.Nothing,
        };

    /// <summary>Why a cluster waits, and what goes on, for nodes that know only the decision.</summary>
    /// <param name="node">The node that has decided, whose status has the details.</param>
    public static string Explain(StartDecision decision, string node) => decision switch
    {
        StartDecision.WaitForRescue =>
            $"a learner still has the data of an earlier cluster; save it with paxosctl rescue plan, and see the reason of {node}",
        StartDecision.WaitBesideBackups or StartDecision.WaitAtUsedTarget =>
            "the disks are empty, and the archive has a state that the settings do not restore; make the archive the restore source, "
            + $"or run paxosctl backup abandon as the reason of {node} says",
        StartDecision.WaitAsFormerStandby =>
            $"the disks are empty, and the archive is a standby's or a retired cluster's; see the reason of {node}",
        _ => $"the disks are empty, and the restore source or the archive cannot be used; see the reason of {node}",
    };
}

/// <param name="Rival">What the archive to which this cluster would write has beside the state that it would start from.</param>
/// <param name="HasFormerLearner">Whether a learner with the data of another cluster asks for this cluster's acceptors.</param>
public readonly record struct StartFacts(
    RestoreSetting Restore = RestoreSetting.None,
    SourceFinding Source = SourceFinding.None,
    ArchiveFinding Archive = ArchiveFinding.Unread,
    RivalHistory Rival = RivalHistory.None,
    bool HasFormerLearner = false)
{
    public bool Restores => Restore == RestoreSetting.Explicit || (Restore == RestoreSetting.OrBlank && Archive != ArchiveFinding.Empty);
}

/// <summary>What a learner has its host read while the store is blank.</summary>
public enum StartReading
{
    /// <summary>It has no archive, or its cluster copies a source.</summary>
    Nothing,

    /// <summary>Its own archive, which must have no current history.</summary>
    Archive,

    /// <summary>A restore source, such as a backup. The learner then never serves a blank store.</summary>
    RestoreSource,
}

/// <summary>A current history of another cluster, whose writes the start would leave behind.</summary>
public enum RivalHistory
{
    None,

    /// <summary>It has nothing to do with the state that the cluster would start from.</summary>
    Unrelated,

    /// <summary>It has gone on from that state, so the restore's target was used before.</summary>
    OfTarget,
}

public enum RestoreSetting
{
    None,

    /// <summary>Somebody has asked for this restore.</summary>
    Explicit,

    /// <summary>The standing settings for automatic disaster recovery: the newest state, if there is any.</summary>
    OrBlank,
}

/// <summary>What the cluster of the setting <c>replica-of</c> says.</summary>
public enum SourceFinding
{
    /// <summary>There is no such setting.</summary>
    None,

    /// <summary>It has not responded, or has refused.</summary>
    Silent,

    /// <summary>It is a replica. Its source may have been this cluster, before that lost its disks.</summary>
    Standby,

    /// <summary>It is a primary that takes this cluster as its standby.</summary>
    Primary,
}

/// <summary>What the cluster in the restore source was at its last write.</summary>
public enum ArchiveFinding
{
    Unread,
    Empty,
    Primary,
    Standby,
}

/// <summary>How the cluster starts, or what its owner must do first. The numbers are sent to other nodes.</summary>
public enum StartDecision
{
    Blank,
    Restore,
    Copy,

    /// <summary>Make the source available, or remove it from the settings and restore.</summary>
    WaitForSource,

    /// <summary>Promote the source, or remove it from the settings and restore.</summary>
    WaitForPromotion,

    /// <summary>Name the primary as the source, or restore explicitly.</summary>
    WaitAsFormerStandby,

    /// <summary>Restore from the own archive, or abandon its history.</summary>
    WaitBesideBackups,

    /// <summary>Restore the newest state in place of the target, or abandon it.</summary>
    WaitAtUsedTarget,

    /// <summary>Rescue the learner's data, or move its folder aside.</summary>
    WaitForRescue,
}
