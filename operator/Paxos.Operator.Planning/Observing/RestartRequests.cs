using System.Globalization;
using k8s.Models;
using Paxos.Deployment;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Objects;

namespace Paxos.Operator.Planning.Observing;

/// <summary>
/// Users' requests to restart pods: an annotation of the resource, which <c>kubectl paxos restart</c> writes, or the one that
/// <c>kubectl rollout restart</c> writes to a StatefulSet's template. Neither changes what the operator applies.
/// </summary>
public static class RestartRequests
{
    /// <summary>The annotation of the resource. Pods that were created before its time are replaced.</summary>
    public const string Annotation = $"{ClusterLabels.Prefix}restartedAt";

    /// <summary>The annotation of <c>kubectl rollout restart</c>.</summary>
    private const string RolloutAnnotation = "kubectl.kubernetes.io/restartedAt";

    /// <summary>How long the annotation of kubectl is valid. A template may still have one of last year, which asks for nothing.</summary>
    private static readonly TimeSpan RolloutRequestLifetime = TimeSpan.FromDays(1);

    /// <summary>Returns the annotation of the resource for the pods of one role.</summary>
    public static string AnnotationOf(string role) => $"{Annotation}.{role}";

    /// <summary>Returns a time as the value of the annotation.</summary>
    public static string Format(DateTimeOffset time) =>
        time.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture);

    internal static bool IsRequested(PaxosCluster cluster, PodIdentity identity, V1StatefulSet? workload, V1Pod pod, DateTimeOffset now)
    {
        var requestTimes = TimesOf(cluster, identity.Roles);

        // A request with a time in the future would restart pods again and again until then.
        return requestTimes.Any(time => time <= now && NodeView.ToUtc(pod.Metadata.CreationTimestamp) < time)
            || IsRolloutRequested(workload?.Spec?.Template?.Metadata?.Annotations, pod.Metadata.Annotations, now);
    }

    /// <summary>Returns when restarts were requested of the nodes with these roles.</summary>
    internal static IEnumerable<DateTimeOffset?> TimesOf(PaxosCluster cluster, IEnumerable<string> roles) =>
        roles.Select(AnnotationOf).Append(Annotation).Select(name => Parse(cluster.Metadata.Annotations.GetValueOrDefault(name)));

    private static bool IsRolloutRequested(IDictionary<string, string>? template, IDictionary<string, string>? pod, DateTimeOffset now) =>
        template?.TryGetValue(RolloutAnnotation, out var requested) == true
        && !(pod?.TryGetValue(RolloutAnnotation, out var applied) == true && applied == requested)
        && Parse(requested) is { } time && now < time + RolloutRequestLifetime;

    private static DateTimeOffset? Parse(string? text) =>
        DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time) ? time : null;
}
