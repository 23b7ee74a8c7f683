using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Reporting;
using Paxos.Operator.Planning.Rules;
using Paxos.Operator.Planning.Switching;
using Paxos.Operator.Runtime.Client;

namespace Paxos.Operator.Clusters;

/// <summary>Publishes events about a cluster: one for each transition, and none while nothing changes.</summary>
internal sealed class TransitionEvents(EventRecorder events)
{
    /// <summary>The maximum number of objects named in a message. The rest are only counted.</summary>
    private const int SubjectsMax = 4;

    /// <summary>Publishes the actions that were done, one event for all with the same reason.</summary>
    public async Task PublishActionsAsync(ClusterResource entity, IReadOnlyList<PlannedAction> done, CancellationToken cancellationToken)
    {
        foreach (var group in done.GroupBy(action => action.Reason))
        {
            if (group.First() is AcceptorAction)
            {
                var message = string.Join(" ", group.OfType<AcceptorAction>().Select(step => step.Message));
                var type = group.First() is ReplaceClaim ? EventType.Warning : EventType.Normal;
                await events.PublishAsync(entity, group.Key, message, type, cancellationToken);
                continue;
            }

            var subjects = group.SelectMany(SubjectsOf).ToList();
            var more = subjects.Count > SubjectsMax
                ? $" and {subjects.Count - SubjectsMax} more"
                : "";
            await events.PublishAsync(
                entity, group.Key, $"{Verb(group.First())} {string.Join(", ", subjects.Take(SubjectsMax))}{more}.",
                cancellationToken: cancellationToken);
        }
    }

    public Task PublishFailureAsync(ClusterResource entity, string message, CancellationToken cancellationToken) =>
        events.PublishAsync(entity, Reasons.ActionFailed, message, EventType.Warning, cancellationToken);

    /// <summary>Publishes changes of conditions, of the leader, and of the backup archive's timeline (history branch).</summary>
    public async Task PublishChangesAsync(
        ClusterResource entity, ClusterStatus before, ClusterStatus after, CancellationToken cancellationToken)
    {
        foreach (var condition in ConditionReport.ListForPeople(after))
        {
            var previous = before.Conditions.FirstOrDefault(other => other.Type == condition.Type);
            if (previous?.Status != condition.Status || previous.Reason != condition.Reason)
            {
                await events.PublishAsync(entity, condition.Reason, condition.Message, TypeOf(condition), cancellationToken);
            }
        }

        if (before.Timeline is { } oldTimeline && after.Timeline is { } timeline && timeline != oldTimeline)
        {
            var message = $"Archiving switched to the new timeline {timeline}, because the cluster's log does not continue timeline "
                + $"{oldTimeline}. 'paxosctl backup list' shows what can be restored from each timeline (history branch).";
            await events.PublishAsync(entity, "TimelineChanged", message, EventType.Warning, cancellationToken);
        }

        if (after.Leader is { } leader && leader.Name != before.Leader?.Name)
        {
            await events.PublishAsync(
                entity, "LeaderChanged",
                    $"{leader.Name} is the leader, with ballot {leader.Ballot}.", cancellationToken: cancellationToken);
        }
    }

    private static EventType TypeOf(StatusCondition condition) => (condition.Type, condition.Status) switch
    {
        (ConditionReport.Degraded or ConditionReport.Stalled or ArchiveConditions.NotRestored, "True") => EventType.Warning,
        (PromotedCondition.Type, _) when ConditionReport.NeedsAction(condition) => EventType.Warning,
        (ArchiveConditions.BootstrapIgnored, _) => EventType.Warning,
        (ConditionReport.Advice, _) when condition.Reason is Reasons.StorageNotExpandable or Reasons.StorageAtMaximum => EventType.Warning,
        (ConditionReport.QuorumAvailable, not "True") when condition.Reason != Reasons.NotFormed => EventType.Warning,
        (ConditionReport.CertificatesValid or ArchiveConditions.Healthy or ArchiveConditions.Verified or ReplicaConditions.Healthy, _)
            when ConditionReport.NeedsAction(condition) => EventType.Warning,
        _ => EventType.Normal,
    };

    private static IEnumerable<string> SubjectsOf(PlannedAction action) => action switch
    {
        ChangeAccess access => access.Changes.Where(change => !change.IsBookkeeping).Select(change => change.Text)
            .DefaultIfEmpty("record which users and roles the resource created"),
        ChangeQuotas quotas => quotas.Changes.Select(change => change.Text),
        CallReplica call => [$"{action.Subject} to {call.Call.ToString().ToLowerInvariant()}"],
        _ => [action.Subject],
    };

    private static string Verb(PlannedAction action) => action switch
    {
        DeletePod or DeleteObject => "Deleted",
        RequestLeadershipTransfer => "Requested a leadership transfer:",
        ChangeAccess or ChangeQuotas => "Asked the cluster to",
        ForgetPartner => "Ended the pair with the deleted",
        CallReplica => "For the switchover, asked",
        GrowClaim { Reason: Reasons.StorageReverted } => "Lowered the request of",
        GrowClaim => "Grew",
        AnnotatePod => "Annotated",
        SaveRescue => "Requested the surviving state of",
        _ => "Applied",
    };
}
