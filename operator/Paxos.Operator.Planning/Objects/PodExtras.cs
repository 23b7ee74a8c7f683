using System.Text.Json.Nodes;
using k8s;
using k8s.Models;
using Paxos.Operator.Api;
using Paxos.Operator.Api.Resource;
using Paxos.Operator.Api.Schema;

namespace Paxos.Operator.Planning.Objects;

/// <summary>
/// Merges <c>spec.podTemplate</c> with a role's own podTemplate. The role's items override those of the same name. Tolerations have no
/// name, so all are used.
/// </summary>
internal sealed class PodExtras(PodTemplateSpec all, RolePodTemplateSpec own)
{
    private readonly V1PodSpec pod = MergePod(all, own);

    public IReadOnlyDictionary<string, string> Labels { get; } = ClusterLabels.MergeSorted(all.Labels, own.Labels);

    public IReadOnlyDictionary<string, string> Annotations { get; } = ClusterLabels.MergeSorted(all.Annotations, own.Annotations);

    public IReadOnlyDictionary<string, string> NodeSelector { get; } = own.NodeSelector;

    public string? PriorityClassName { get; } = own.PriorityClassName ?? all.PriorityClassName;

    public IList<V1Toleration>? Tolerations => pod.Tolerations;

    public V1Affinity? Affinity => pod.Affinity;

    public V1PodSecurityContext? SecurityContext => pod.SecurityContext;

    public IList<V1Volume> Volumes => pod.Volumes ?? [];

    public IList<V1EnvVar> Env => pod.Containers[0].Env ?? [];

    public IList<V1VolumeMount> Mounts => pod.Containers[0].VolumeMounts ?? [];

    // The parts have Kubernetes' own form, so its JSON reader converts them.
    private static V1PodSpec MergePod(PodTemplateSpec all, PodTemplateSpec own)
    {
        var container = JsonNodes.Fields(
            ("name", NodePod.Container),
            ("env", MergeLists(all.Env, own.Env, "name")),
            ("volumeMounts", MergeLists(all.VolumeMounts, own.VolumeMounts, "mountPath")));
        var spec = JsonNodes.Fields(
            ("containers", new JsonArray(container)),
            ("tolerations", MergeLists(all.Tolerations, own.Tolerations, nameOfItem: null)),
            ("affinity", MergeMembers(all.Affinity, own.Affinity)),
            ("securityContext", MergeMembers(all.SecurityContext, own.SecurityContext)),
            ("volumes", MergeLists(all.Volumes, own.Volumes, "name")));
        if (spec.Count == 1 && container.Count == 1)
        {
            // A shortcut for most clusters, because templates are built in every reconciliation.
            return new V1PodSpec { Containers = [new V1Container()] };
        }

        return KubernetesJson.Deserialize<V1PodSpec>(spec.ToJsonString());
    }

    private static JsonNode? MergeMembers(PodPart? all, PodPart? own)
    {
        if (all is null || own is null)
        {
            return (own ?? all)?.ToJson();
        }

        var merged = all.ToJson();
        foreach (var (name, value) in own.ToJson().AsObject())
        {
            merged[name] = value?.DeepClone();
        }

        return merged;
    }

    private static JsonArray? MergeLists(PodPart? all, PodPart? own, string? nameOfItem)
    {
        var ownItems = ItemsOf(own);
        var names = ownItems.Select(item => (string?)item[nameOfItem ?? ""]).ToHashSet();
        var items = ItemsOf(all).Where(item => nameOfItem is null || !names.Contains((string?)item[nameOfItem])).Concat(ownItems).ToArray();
        return items.Length == 0 ? null : new JsonArray([.. items.Select(item => item.DeepClone())]);
    }

    private static List<JsonObject> ItemsOf(PodPart? part) =>
        part is null ? [] : [.. part.ToJson().AsArray().Select(item => item!.AsObject())];
}
