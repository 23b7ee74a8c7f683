using System.Collections.Concurrent;
using System.Net;
using k8s.Models;
using Microsoft.Extensions.Logging;
using Paxos.Kubernetes;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;
using Paxos.Operator.Planning.Teams;
using Paxos.Operator.Runtime;
using Paxos.Operator.Runtime.Client;
using Paxos.Operator.Runtime.Watching;

namespace Paxos.Operator.Clusters;

/// <summary>Reads and writes what <see cref="TeamSecrets"/> decides on: users' Secrets in other namespaces, and their index.</summary>
internal sealed partial class TeamAdmin(KubernetesClient client, EntityStore<V1ServiceAccount> accounts, ILogger<TeamAdmin> logger)
{
    // The index goes with the cluster's namespace, and possibly before the resource.
    private readonly ConcurrentDictionary<ObjectKey, IReadOnlyList<KeptSecret>> remembered = new();

    /// <summary>Returns what was done, and what a person has to do. A refusal in one namespace does not affect the others.</summary>
    public async Task<(IReadOnlyList<PlannedAction> Done, IReadOnlyList<PlannedAdvice> Advice)> ReconcileAsync(
        ObjectKey cluster, ClusterView view, CancellationToken cancellationToken)
    {
        if ((view.Cluster.Spec.Auth.Users.Count == 0 && FindIndex(cluster) is null && !remembered.ContainsKey(cluster))
            || !TeamSecrets.CanPlan(view))
        {
            return ([], []);
        }

        TeamPlan plan;
        try
        {
            plan = await PlanAsync(cluster, view, cancellationToken);
        }
        catch (Exception failure) when (failure is ApiServerException or ActionFailedException)
        {
            return ([], [new(Reasons.TeamSecretBlocked, $"No Secret of a user is copied or deleted: {failure.Message.TrimEnd('.')}.")]);
        }

        var (done, advice) = (new List<PlannedAction>(), plan.Advice.ToList());
        foreach (var action in view.Cluster.Spec.Paused ? [] : plan.Actions)
        {
            try
            {
                await (action is ApplyObject apply
                    ? client.ApplyAsync(apply.Target, cancellationToken)
                    : client.DeleteAsync(((DeleteObject)action).Target, cancellationToken));
                done.Add(action);
            }
            catch (ApiServerException failure)
            {
                advice.Add(new(Reasons.TeamSecretBlocked, $"{action.Subject} cannot be changed: {failure.Detail.TrimEnd('.')}."));
            }
        }

        return (done, advice);
    }

    /// <summary>Deletes what a cluster that is gone has in other namespaces, and then its index.</summary>
    /// <exception cref="ApiServerException">Something may be left.</exception>
    public async Task ReleaseAsync(ObjectKey cluster, CancellationToken cancellationToken)
    {
        var index = FindIndex(cluster);
        if ((index is null && !remembered.ContainsKey(cluster))
            || await client.GetAsync<ClusterResource>(cluster.Name, cluster.Namespace, cancellationToken) is not null)
        {
            return;
        }

        foreach (var entry in ListKnown(cluster, index).Where(entry => entry.Namespace != cluster.Namespace))
        {
            try
            {
                if (await client.GetAsync<V1Secret>(entry.Name, entry.Namespace, cancellationToken) is { } secret
                    && TeamSecrets.IsCopy(secret, $"{cluster}"))
                {
                    await client.DeleteAsync(secret, cancellationToken);
                }
            }
            catch (ApiServerException failure) when (failure.Code == HttpStatusCode.Forbidden)
            {
                // The rights of an operator for some namespaces go with the team's namespace, and may never return.
                LogLeft($"{cluster}", $"{entry}");
            }
        }

        if (index is not null)
        {
            await client.DeleteAsync(index, cancellationToken);
        }

        remembered.TryRemove(cluster, out _);
    }

    private V1ServiceAccount? FindIndex(ObjectKey cluster) =>
        accounts.Find(cluster with { Name = SecretIndex.NameOf(cluster.Name) }) is { } index && ClusterKinds.BelongsTo(index, cluster)
            ? index
            : null;

    private List<KeptSecret> ListKnown(ObjectKey cluster, V1ServiceAccount? index) =>
        [.. SecretIndex.Read(index).Union(remembered.GetValueOrDefault(cluster) ?? [])];

    // It also writes the index, so that no Secret is made that could not be found again.
    private async Task<TeamPlan> PlanAsync(ObjectKey cluster, ClusterView view, CancellationToken cancellationToken)
    {
        var name = SecretIndex.NameOf(cluster.Name);
        var index = await client.GetAsync<V1ServiceAccount>(name, cluster.Namespace, cancellationToken);
        if (index is not null && !ClusterKinds.BelongsTo(index, cluster))
        {
            throw new ActionFailedException($"ServiceAccount/{name} exists but does not belong to this cluster. Give it another name");
        }

        var secrets = new TeamSecrets(view, ListKnown(cluster, index));
        var readings = new Dictionary<KeptSecret, SecretReading>();
        foreach (var entry in secrets.ToRead)
        {
            readings[entry] = await ReadAsync(cluster, entry, cancellationToken);
        }

        var plan = secrets.Plan(readings);
        if (!view.Cluster.Spec.Paused && !plan.Index.ToHashSet().SetEquals(SecretIndex.Read(index)))
        {
            await (plan.Index.Count > 0
                ? client.ApplyAsync(SecretIndex.Build(view.Cluster, plan.Index), cancellationToken)
                : client.DeleteAsync(index!, cancellationToken));
        }

        remembered[cluster] = plan.Index;
        return plan;
    }

    private async Task<SecretReading> ReadAsync(ObjectKey cluster, KeptSecret entry, CancellationToken cancellationToken)
    {
        try
        {
            return new(
                await client.GetAsync<V1Secret>(entry.Name, entry.Namespace, cancellationToken),
                entry.Namespace == cluster.Namespace ? null : await client.GetAsync<V1Namespace>(entry.Namespace, null, cancellationToken));
        }
        catch (ApiServerException failure)
        {
            return new(Secret: null, Namespace: null, failure.Detail, failure.Code == HttpStatusCode.Forbidden);
        }
    }

    [LoggerMessage(3510, LogLevel.Warning, "{Cluster} is deleted, but the operator has no right to delete {Secret}. Delete it yourself.")]
    private partial void LogLeft(string cluster, string secret);
}
