using System.Collections.Concurrent;
using k8s;
using k8s.Models;
using Paxos.Operator.Planning;
using Paxos.Operator.Planning.Observing;
using Paxos.Operator.Runtime;

namespace Paxos.Operator.Clusters;

/// <summary>
/// The operator's in-memory state for each cluster, kept between reconciliations. Losing it in a restart only repeats some steps.
/// Reconciliations of the same cluster never overlap, so no entry is written by two threads.
/// </summary>
internal sealed class ClusterHistory(OperatorSettings settings, TimeProvider time)
{
    private readonly ConcurrentDictionary<ObjectKey, IReadOnlyList<Repair>> repairs = new();

    // For clusters that another operator manages: the state of the request that it confirm that it is still alive.
    private readonly ConcurrentDictionary<ObjectKey, ConfirmationState?> confirmations = new();

    /// <summary>
    /// The name of this operator in the status of clusters. It is that of the lease, which all pods of an installation share.
    /// </summary>
    public string OperatorName { get; } = $"{settings.Namespace}/{settings.LeaseName}";

    /// <summary>The Secrets that were read last, so that unchanged ones are not parsed again.</summary>
    public ConcurrentDictionary<ObjectKey, ObservedSecrets> Secrets { get; } = new();

    /// <summary>The users and roles that were read last.</summary>
    public ConcurrentDictionary<ObjectKey, AccessReading> Access { get; } = new();

    /// <summary>The credentials that were last sent to the archive.</summary>
    public ConcurrentDictionary<ObjectKey, CredentialsSave> Credentials { get; } = new();

    /// <summary>The request of the latest switchover.</summary>
    public ConcurrentDictionary<ObjectKey, SwitchoverRequest> Switchovers { get; } = new();

    /// <summary>The recent drift corrections (repairs) of a cluster's objects.</summary>
    public IReadOnlyList<Repair> RepairsOf(ObjectKey cluster) => repairs.GetValueOrDefault(cluster) ?? [];

    public void RecordRepair(ObjectKey cluster, IKubernetesObject<V1ObjectMeta> target)
    {
        var now = time.GetUtcNow();
        var subject = Repair.SubjectOf(target);
        var previous = RepairsOf(cluster);
        repairs[cluster] =
        [
            .. previous.Where(repair => repair.Subject != subject && !repair.IsExpired(now)),
            Repair.Next(target, previous.FirstOrDefault(repair => repair.Subject == subject), now),
        ];
    }

    /// <summary>Decides whether this operator manages a cluster.</summary>
    /// <param name="keptBy">The managing operator according to the cluster's status.</param>
    public ManagementStep DecideManagement(ObjectKey cluster, string? keptBy)
    {
        var (step, state) = ManagingOperator.Decide(OperatorName, keptBy, confirmations.GetValueOrDefault(cluster), time.GetUtcNow());
        confirmations[cluster] = state;
        return step;
    }

    public void Forget(ObjectKey cluster)
    {
        Secrets.TryRemove(cluster, out _);
        Access.TryRemove(cluster, out _);
        Credentials.TryRemove(cluster, out _);
        Switchovers.TryRemove(cluster, out _);
        repairs.TryRemove(cluster, out _);
        confirmations.TryRemove(cluster, out _);
    }
}
