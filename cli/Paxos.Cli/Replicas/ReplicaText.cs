using Paxos.Administration.Reporting;
using Paxos.Api.Text;
using Paxos.Node.Protos;
using Paxos.Primitives.Modes;
using Stage = Paxos.Node.Protos.ReplicaInfo.Types.Stage;

namespace Paxos.Cli.Replicas;

/// <summary>The plans, progress and results of <c>paxosctl replica</c>. Text from nodes is escaped.</summary>
internal static class ReplicaText
{
    public const string PrimaryAlready = "This cluster accepts writes already. Nothing was changed.";

    public const string Unpaired = "This cluster has no partner. Nothing was changed.";

    private const string AfterFailover = "After a stop of all its nodes, it waits for the other cluster. "
        + "If that is gone for good, run 'paxosctl replica forget'.";

    /// <summary>A node's text, with a capital and a full stop.</summary>
    public static string Sentence(string text)
    {
        var hasOwnCase = text.Length == 0 || !text.Split(' ')[0].All(char.IsAsciiLetterLower)
            || text.StartsWith("etcd", StringComparison.Ordinal);
        return $"{PrintableText.FromText((hasOwnCase ? text : char.ToUpperInvariant(text[0]) + text[1..]).TrimEnd('.'))}.";
    }

    public static string State(ReplicaInfo info) => $"The state is {PrintableText.FromText(info.State)}. {Sentence(info.Sentence)}";

    public static string Unhealthy(ReplicaInfo info) => $"The replication is unhealthy: {PrintableText.FromText(info.State)}.";

    public static string Lag(ReplicaInfo info) => info switch
    {
        { Stage: Stage.Copying or Stage.Replaying } or { State: nameof(ReplicaCondition.Superseded) } => "unknown",
        { LagMilliseconds: < 1000 } => $"{info.LagMilliseconds}ms",
        _ => DurationText.FormatAge(TimeSpan.FromMilliseconds(info.LagMilliseconds)),
    };

    public static string Progress(ReplicaInfo info) => info switch
    {
        { Resynchronizing: true } => $"Resynchronizing: {info.ComparingKeys} of {info.Keys} keys are compared.",
        { Healthy: false } => $"Waiting: the state is {PrintableText.FromText(info.State)}.",
        { Stage: Stage.Checking } => $"Comparing: {info.ComparingKeys} of {info.Keys} keys. The source still accepts writes.",
        { Stage: Stage.Fencing } => $"Fencing: at revision {info.Revision} of {info.SourceRevision}.",
        { Stage: Stage.Fenced } => Sentence(info.Sentence),
        { Stage: Stage.Unfencing } => "Lifting the fence.",
        { Stage: Stage.Replaying } => $"Copying the history: at revision {info.Revision} of {info.SourceRevision}.",
        _ => $"Copying: {info.Keys} keys so far.",
    };

    public static string[] FencePlan(ReplicaInfo info, FenceRequest request) => info.Stage == Stage.Fenced
        ? [$"Keep the fence of {Source(info)}, which is complete."]
        :
        [
            .. FenceSteps(info, request),
            "Copy the last changes and the leases. Neither cluster accepts writes until you promote this one or undo the fence.",
        ];

    public static string[] FenceSteps(ReplicaInfo info, FenceRequest request)
    {
        var urls = request.ClientUrls.Count > 0 ? string.Join(',', request.ClientUrls) : "its advertised client URLs";
        return
        [
            $"Compare all keys ({info.Keys}) and the users with {Source(info)}, which accepts writes meanwhile.",
            info.SourceIsEtcd
                ? "Raise etcd's CORRUPT alarm. Its writes and health probes then fail; its reads, watches and lease renewals continue."
                : $"Make the source a read-only replica, which follows this cluster at {urls}.",
        ];
    }

    public static string[] Fenced(ReplicaInfo info) =>
    [
        $"The source is fenced, and both clusters are equal at revision {info.Revision}. Neither accepts writes.",
        $"{(info.SourceIsEtcd ? "Now stop every member of etcd, and then run" : "Now run")} 'paxosctl replica promote --yes'.",
        "To go back instead, run 'paxosctl replica fence --undo --yes'.",
    ];

    public static string[] UndoPlan(ReplicaInfo info) =>
    [
        info.Stage switch
        {
            Stage.Checking => "Cancel the comparison. The source is not fenced yet.",
            Stage.Fencing or Stage.Fenced or Stage.Unfencing => $"Lift the fence, so that {Source(info)} accepts writes again.",
            _ => "Leave the source as it is, because it is not fenced.",
        },
    ];

    public static string[] Undone(ReplicaInfo info) => [$"The source is not fenced. This cluster remains a replica of {Source(info)}."];

    public static string[] PromotionPlan(ReplicaInfo plan, bool isForced) =>
    [
        plan switch
        {
            { Stage: Stage.Primary } => "Begin a new term.",
            _ when isForced || plan.SourceIsEtcd => $"Stop replicating {Source(plan)}. This cannot be undone.",
            _ => $"Swap roles with {Source(plan)}, which then replicates this cluster.",
        },
        $"Accept writes, continuing from revision {plan.PromotedRevision}. Every lease gets its full time to live.",
    ];

    /// <summary>What a promotion without force cannot rule out.</summary>
    public static string[] Doubts(ReplicaInfo plan) => plan.LagMilliseconds < 2_000
        ? []
        : [$"The fence was last seen {Lag(plan)} ago. If somebody has lifted it at the source since, the writes after that are lost."];

    /// <summary>What a forced promotion risks; empty if no force is needed.</summary>
    /// <param name="plan">The response to its dry run.</param>
    public static string[] Losses(ReplicaInfo plan) => plan.PromotionBlocker.Length == 0 ? [] :
    [
        // The node's next step follows a colon, and no longer applies.
        Sentence(plan.PromotionBlocker.Split(": ")[0]),
        plan.Stage == Stage.Primary
            ? "Writes that only the other cluster has are lost."
            : $"Writes at the source after revision {plan.Revision} are lost. It was last seen at revision {plan.SourceRevision}, "
                + $"and the lag is {Lag(plan)}.",
        "Recent changes of leases and users may be lost too, so a lock may get a second holder.",
        "The revision is bumped and the history is compacted, so watchers must list again.",
        "A lease whose time to live has not arrived yet gets 5 minutes.",
        plan.SourceIsEtcd
            ? "This is a failover, of which etcd is not told: keep it stopped."
            : "This is a failover: the other cluster stops accepting writes once one of the two reaches the other. "
                + "Keep applications away from it until then.",
    ];

    public static string[] Promoted(ReplicaInfo info) =>
    [
        $"Promoted: this cluster accepts writes, from revision {(info.PromotedRevision > 0 ? info.PromotedRevision : info.Revision)} on.",
        "Point the applications at it.",
        .. info is { Supersedes: true, Partner.Length: > 0 } ? [AfterFailover] : Array.Empty<string>(),
    ];

    public static string[] ForgetPlan(ReplicaInfo plan) =>
    [
        $"Forget {PrintableText.FromText(plan.Partner)}, and never wait for it. If it still runs as a standby, it is recorded again.",
        "Begin a new term. If the partner was promoted, it is superseded when it returns, and its writes exist only there.",
    ];

    public static string[] Forgotten(ReplicaInfo info) =>
        [$"This cluster has forgotten {PrintableText.FromText(info.Partner)}, and accepts writes."];

    public static string[] ResyncPlan(ReplicaInfo info) => info.Healthy ? ["Leave the replica as it is, because it follows its source."] :
    [
        $"Compare all keys ({info.Keys}) with {Source(info)}, and stop at any sign of a restore. "
            + $"Meanwhile revision {info.Revision} can be promoted by force.",
        "Take the source's users and the keys that differ, and delete the keys that it lacks. "
            + "If the source may have lost data, first run 'paxosctl snapshot save FILE'.",
        "Compact the history, so that watchers list again.",
    ];

    public static string[] ReinitPlan(ReplicaInfo info) =>
    [
        $"Discard all keys of this cluster ({info.Keys}, at revision {info.Revision}). " + info switch
        {
            { HasOwnRevisions: false } => "If the source has lost data, first run 'paxosctl snapshot save FILE'.",
            { OwnRevisions: 0 } => "None of its revisions exists only here.",
            _ => $"Its last {info.OwnRevisions} revisions exist only here: to keep them, first run 'paxosctl snapshot save FILE'.",
        },
        $"Copy {Source(info)} again. Until that is complete, this cluster serves no keys and cannot be promoted.",
    ];

    public static string[] Copied(ReplicaInfo info) => [$"The copy of {Source(info)} is complete, at revision {info.Revision}."];

    private static string Source(ReplicaInfo info) => PrintableText.FromText(info.Source);
}
