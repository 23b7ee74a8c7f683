namespace Paxos.Protocol.Lifecycle;

/// <summary>
/// Decides how a cluster with a blank store starts (rule O3 in protocol.md). Learners read the archives and client nodes ask the source,
/// so each passes what it has found.
/// </summary>
internal static class StartRule
{
    public static StartDecision Decide(StartFacts facts) => facts switch
    {
        { Source: SourceFinding.Silent } => StartDecision.WaitForSource,
        { Source: SourceFinding.StandbyWithoutPrimary } => StartDecision.WaitForPromotion,
        { Source: SourceFinding.Current } => StartDecision.Copy,
        { Restore: RestoreSetting.None } => StartDecision.Blank,
        { Restore: RestoreSetting.Explicit } => StartDecision.Restore,
        { Archive: ArchiveFinding.Standby } => StartDecision.WaitAsFormerStandby,
        { Archive: ArchiveFinding.Empty, HasOtherBackups: true } => StartDecision.WaitBesideBackups,
        { Archive: ArchiveFinding.Empty } => StartDecision.Blank,
        _ => StartDecision.Restore,
    };

    /// <summary>Whether a learner with these settings reads its restore source at all.</summary>
    public static bool Restores(RestoreSetting restore, bool hasSource) =>
        Decide(new StartFacts(restore, hasSource ? SourceFinding.Silent : SourceFinding.None)) == StartDecision.Restore;
}

/// <param name="HasOtherBackups">Whether the archive to which this cluster would write has backups of another cluster.</param>
internal readonly record struct StartFacts(
    RestoreSetting Restore = RestoreSetting.None,
    SourceFinding Source = SourceFinding.None,
    ArchiveFinding Archive = ArchiveFinding.Unread,
    bool HasOtherBackups = false);

internal enum RestoreSetting
{
    None,

    /// <summary>Somebody has asked for this restore.</summary>
    Explicit,

    /// <summary>The standing settings for automatic disaster recovery: the newest state, if there is any.</summary>
    OrBlank,
}

/// <summary>What the cluster of the setting <c>replica-of</c> says.</summary>
internal enum SourceFinding
{
    /// <summary>There is no such setting.</summary>
    None,

    /// <summary>It has not responded, or has refused.</summary>
    Silent,

    /// <summary>It is a replica that does not reach its own source, or is detached from it. That may have been this cluster.</summary>
    StandbyWithoutPrimary,

    /// <summary>It is a primary, or follows its own source.</summary>
    Current,
}

/// <summary>What the cluster in the restore source was at its last write.</summary>
internal enum ArchiveFinding
{
    Unread,
    Empty,
    Primary,
    Standby,
}

/// <summary>How the cluster starts, or what its owner must do first.</summary>
internal enum StartDecision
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

    /// <summary>Restore from the own archive, or write to another one.</summary>
    WaitBesideBackups,
}
