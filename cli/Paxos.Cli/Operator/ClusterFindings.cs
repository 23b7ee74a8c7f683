using System.Text.Json;
using System.Text.Json.Nodes;
using Paxos.Administration.Failures;
using Paxos.Cli.Kubernetes;
using Paxos.Deployment.Reading;
using Paxos.Deployment.Resource;
using Paxos.Kubernetes;
using Paxos.Operator.Planning.Reporting;

namespace Paxos.Cli.Operator;

/// <summary>The data that <c>operator status</c> shows: the resource, its events and the operator's Deployments.</summary>
/// <param name="Resource">The resource as the server returned it.</param>
/// <param name="Cluster">The resource with its status, as far as this version of paxosctl knows the fields.</param>
/// <param name="Events">The newest events, oldest first; null if they could not be read.</param>
internal sealed record ClusterFindings(
    JsonObject Resource,
    PaxosCluster Cluster,
    ApiTarget Target,
    OperatorPresence Operator,
    IReadOnlyList<RecentEvent>? Events,
    DateTimeOffset Now)
{
    /// <summary>The maximum number of events shown.</summary>
    private const int EventsMax = 10;

    public ClusterStatus Status => Cluster.Status;

    /// <summary>Whether an operator has written a status yet.</summary>
    public bool HasStatus => Status.Conditions.Count > 0;

    /// <summary>Whether the status is about an older spec.</summary>
    public bool IsOutdated => HasStatus && Status.ObservedGeneration < Cluster.Metadata.Generation;

    /// <summary>A failed pod that the status still calls ready; null if there is none.</summary>
    public string? UnreportedPod { get; init; }

    /// <summary>Whether the cluster may have changed without the status.</summary>
    public bool IsStale => IsOutdated || Operator.Runs == false || UnreportedPod is not null;

    /// <summary>Conditions that are not as expected; those that need an action come first.</summary>
    public IReadOnlyList<StatusCondition> Problems =>
    [
        .. ConditionReport.ListForPeople(Status)
            .Where(condition => !ConditionReport.IsAsExpected(condition))
            .OrderBy(condition => ConditionReport.NeedsAction(condition) ? 0 : 1),
    ];

    public string? Certificates => Find(ConditionReport.CertificatesValid)?.Message;

    public StatusCondition? Find(string type) => Status.Conditions.FirstOrDefault(condition => condition.Type == type);

    /// <exception cref="CommandFailure">The cluster does not exist, may not be read, or the server does not respond.</exception>
    public static async Task<ClusterFindings> ReadAsync(
        ClusterApi api, string name, TimeProvider time, CancellationToken cancellationToken)
    {
        var resource = await ClusterFinder.FindAsync(api, name, cancellationToken);
        var cluster = Read(resource, api.Target);
        var presence = await OperatorPresence.FindAsync(api, cancellationToken) with
        {
            IsLeaseRenewed = await StatusFreshness.IsLeaseRenewedAsync(api, cluster, time, cancellationToken),
        };
        var unreported = await StatusFreshness.FindUnreportedPodAsync(api, cluster, time, cancellationToken);
        var events = await EventsAsync(api, cluster.Metadata.Uid, cancellationToken);
        return new ClusterFindings(resource, cluster, api.Target, presence, events, time.GetUtcNow()) { UnreportedPod = unreported };
    }

    private static PaxosCluster Read(JsonObject resource, ApiTarget target)
    {
        try
        {
            return ApiReader.ReadEffective(resource);
        }
        catch (Exception failure) when (failure is JsonException or InvalidOperationException or FormatException)
        {
            throw CommandFailure.Rejected(
                $"This paxosctl cannot parse the status from {target}; try a newer version: {failure.Message}");
        }
    }

    private static async Task<IReadOnlyList<RecentEvent>?> EventsAsync(ClusterApi api, string uid, CancellationToken cancellationToken)
    {
        try
        {
            return await RecentEvent.ReadAsync(api, uid, EventsMax, cancellationToken);
        }
        catch (ApiServerException)
        {
            // The status is useful without events, and the output says that they could not be read.
            return null;
        }
    }
}
