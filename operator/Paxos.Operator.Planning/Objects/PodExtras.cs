using System.Text.Json.Nodes;
using k8s;
using k8s.Models;
using Paxos.Deployment;
using Paxos.Deployment.Resource;
using Paxos.Deployment.Schema;

namespace Paxos.Operator.Planning.Objects;

/// <summary>
/// Merges <c>spec.podTemplate</c> with a role's own podTemplate. The role's items override those of the same name. Tolerations have no
/// name, so all are used.
/// </summary>
internal sealed class PodExtras(PodTemplateSpec common, RolePodTemplateSpec role)
{
    private readonly V1PodSpec pod = MergePod(common, role);

    public IReadOnlyDictionary<string, string> Labels { get; } = ClusterLabels.MergeSorted(common.Labels, role.Labels);

    public IReadOnlyDictionary<string, string> Annotations { get; } = ClusterLabels.MergeSorted(common.Annotations, role.Annotations);

    public IReadOnlyDictionary<string, string> NodeSelector { get; } = role.NodeSelector;

    public string? PriorityClassName { get; } = role.PriorityClassName ?? common.PriorityClassName;

    public IList<V1Toleration>? Tolerations => pod.Tolerations;

    public V1Affinity? Affinity => pod.Affinity;

    public V1PodSecurityContext? SecurityContext => pod.SecurityContext;

    public IList<V1Volume> Volumes => pod.Volumes ?? [];

    public IList<V1EnvVar> Env => pod.Containers[0].Env ?? [];

    public IList<V1VolumeMount> Mounts => pod.Containers[0].VolumeMounts ?? [];

    // Each PodPart is a raw JSON fragment of a pod spec, so the fragments are merged as JSON and then deserialized.
    private static V1PodSpec MergePod(PodTemplateSpec common, PodTemplateSpec role)
    {
        var container = JsonNodes.Fields(
            ("name", NodePod.Container),
            ("env", MergeLists(common.Env, role.Env, "name")),
            ("volumeMounts", MergeLists(common.VolumeMounts, role.VolumeMounts, "mountPath")));
        var spec = JsonNodes.Fields(
            ("containers", new JsonArray(container)),
            ("tolerations", MergeLists(common.Tolerations, role.Tolerations, mergeKey: null)),
            ("affinity", MergeObjects(common.Affinity, role.Affinity)),
            ("securityContext", MergeObjects(common.SecurityContext, role.SecurityContext)),
            ("volumes", MergeLists(common.Volumes, role.Volumes, "name")));
        if (spec.Count == 1 && container.Count == 1)
        {
            // Fast path when nothing is customized, because templates are built in every reconciliation.
            return new V1PodSpec { Containers = [new V1Container()] };
        }

        return KubernetesJson.Deserialize<V1PodSpec>(spec.ToJsonString());
    }

    private static JsonNode? MergeObjects(PodPart? common, PodPart? role)
    {
        if (common is null || role is null)
        {
            return (role ?? common)?.ToJson();
        }

        var merged = common.ToJson();
        foreach (var (name, value) in role.ToJson().AsObject())
        {
            merged[name] = value?.DeepClone();
        }

        return merged;
    }

    private static JsonArray? MergeLists(PodPart? common, PodPart? role, string? mergeKey)
    {
        var roleItems = ItemsOf(role);
        var roleKeys = roleItems.Select(item => (string?)item[mergeKey ?? ""]).ToHashSet();
        var items = ItemsOf(common).Where(item => mergeKey is null || !roleKeys.Contains((string?)item[mergeKey]))
            .Concat(roleItems).ToArray();
        return items.Length == 0 ? null : new JsonArray([.. items.Select(item => item.DeepClone())]);
    }

    private static List<JsonObject> ItemsOf(PodPart? part) =>
        part is null ? [] : [.. part.ToJson().AsArray().Select(item => item!.AsObject())];
}
