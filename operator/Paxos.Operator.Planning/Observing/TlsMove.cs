using k8s.Models;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Objects;

namespace Paxos.Operator.Planning.Observing;

/// <summary>
/// Decides the next stage of a migration between plaintext and TLS, from the current stages of pods and templates. A cluster goes through
/// <see cref="TlsStage.Moving"/> in both directions, so no node that speaks only TLS ever meets one that speaks only plaintext.
/// </summary>
/// <remarks>
/// The migration takes two rolling updates: the first to Moving, in which nodes accept both, and the second to the target stage.
/// </remarks>
public static class TlsMove
{
    /// <summary>Whether the cluster needs certificates: it is to have TLS, or still has it.</summary>
    public static bool HasTls(PaxosCluster cluster, ObservedState observed) => cluster.Spec.Tls.IsEnabled || HasBegun(observed);

    /// <summary>Whether a pod or a template has certificates.</summary>
    internal static bool HasBegun(ObservedState observed) => StagesOf(observed).Any(stage => stage != TlsStage.None);

    internal static TlsStage Decide(PaxosCluster cluster, ObservedState observed)
    {
        var (source, target) = cluster.Spec.Tls.IsEnabled ? (TlsStage.None, TlsStage.Enabled) : (TlsStage.Enabled, TlsStage.None);
        var stages = StagesOf(observed).ToHashSet();
        // Do not revert the second rolling update just because its own restarts make nodes unready.
        var mayFinish = stages.Count == 0 || stages.Contains(target) || ObstacleOf(cluster, observed) is null;
        return mayFinish && !stages.Contains(source) ? target : TlsStage.Moving;
    }

    /// <summary>Returns what the second rolling update waits for once the first is done; null if nothing.</summary>
    internal static string? ObstacleOf(PaxosCluster cluster, ObservedState observed)
    {
        if (!cluster.Spec.Tls.IsEnabled)
        {
            // The operator authenticates as root with a certificate, so it needs TLS to disable authentication. It deletes root's Secret
            // once that is done.
            return observed.Secrets.Own(observed.Secrets.Names.Root) is null ? null : "authentication is not disabled yet";
        }

        var nodeCount = observed.Objects.OfType<V1StatefulSet>().Sum(workload => workload.Spec.Replicas ?? 1);
        var readyCount = observed.Reports.Count(report => report is { Ready: true, Tls: not null });
        if (readyCount < nodeCount)
        {
            return $"{readyCount} of {nodeCount} nodes are ready with certificates";
        }

        if (observed.Reports.FirstOrDefault(report => report.Tls?.PlainConnections["peer"] > 0) is { } plaintextNode)
        {
            return $"{plaintextNode.Name} has a plaintext connection to another node";
        }

        return null;
    }

    private static IEnumerable<TlsStage> StagesOf(ObservedState observed) => observed.ActivePods.Select(PodTls.StageOf)
        .Concat(observed.Objects.OfType<V1StatefulSet>().Select(workload => PodTls.StageOf(workload.Spec?.Template)));
}
