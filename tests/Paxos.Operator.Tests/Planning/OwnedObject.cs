using System.Text.Json.Nodes;
using k8s;
using k8s.Models;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Tests.Planning.Fields;

namespace Paxos.Operator.Tests.Planning;

/// <summary>Writes of objects as an API server keeps them: with the owners of their fields, and lists merged by keys.</summary>
internal static class OwnedObject
{
    private const string Time = "2026-01-02T03:04:05Z";

    /// <summary>An object after the operator has applied it.</summary>
    public static IKubernetesObject<V1ObjectMeta> Applied(
        IKubernetesObject<V1ObjectMeta> wanted, IKubernetesObject<V1ObjectMeta>? present)
    {
        var manager = new Manager(ObjectMetadata.FieldManager, "Apply", "");
        var live = present is null ? null : ObjectJson.Serialize(present);
        return Read(wanted, ServerSideApply.Apply(live, ObjectJson.Serialize(wanted), manager, Time));
    }

    /// <summary>Returns the object after a change by another manager.</summary>
    /// <param name="present">The object.</param>
    /// <param name="who">The field manager; null for a webhook, whose changes have no owner.</param>
    /// <param name="change">The change.</param>
    public static IKubernetesObject<V1ObjectMeta> Changed(
        IKubernetesObject<V1ObjectMeta> present, string? who, Action<JsonNode> change)
    {
        var (before, after) = (ObjectJson.Serialize(present), ObjectJson.Serialize(present));
        change(after);
        if (who is not null)
        {
            ServerSideApply.Track(before, after, new Manager(who, "Update", ""), Time);
        }

        return Read(present, after);
    }

    private static IKubernetesObject<V1ObjectMeta> Read(IKubernetesObject<V1ObjectMeta> like, JsonObject value)
    {
        var json = value.ToJsonString();
        return like switch
        {
            V1StatefulSet => KubernetesJson.Deserialize<V1StatefulSet>(json),
            V1PersistentVolumeClaim => KubernetesJson.Deserialize<V1PersistentVolumeClaim>(json),
            V1Service => KubernetesJson.Deserialize<V1Service>(json),
            V1ServiceAccount => KubernetesJson.Deserialize<V1ServiceAccount>(json),
            V1PodDisruptionBudget => KubernetesJson.Deserialize<V1PodDisruptionBudget>(json),
            V1NetworkPolicy => KubernetesJson.Deserialize<V1NetworkPolicy>(json),
            _ => throw new InvalidOperationException(like.Kind),
        };
    }
}
