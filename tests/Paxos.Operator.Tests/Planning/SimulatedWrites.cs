using System.Text.Json.Nodes;
using k8s;
using k8s.Models;
using Paxos.Operator.Planning.Objects;

namespace Paxos.Operator.Tests.Planning;

/// <summary>
/// The writes of a <see cref="SimulatedCluster"/>. Fields that the operator never set stay, and lists are replaced whole. Tests that depend
/// on who owns a field, or on how a list is merged, use <see cref="ServedCluster"/>.
/// </summary>
internal sealed class SimulatedWrites
{
    private readonly Dictionary<(Type, string), JsonObject> applied = [];

    /// <summary>Returns a changed copy of an object.</summary>
    public static IKubernetesObject<V1ObjectMeta> Change(IKubernetesObject<V1ObjectMeta> present, Action<JsonObject> change)
    {
        var value = ObjectJson.Serialize(present);
        change(value);
        return present switch
        {
            V1StatefulSet => KubernetesJson.Deserialize<V1StatefulSet>(value.ToJsonString()),
            V1PersistentVolumeClaim => KubernetesJson.Deserialize<V1PersistentVolumeClaim>(value.ToJsonString()),
            V1Service => KubernetesJson.Deserialize<V1Service>(value.ToJsonString()),
            V1ServiceAccount => KubernetesJson.Deserialize<V1ServiceAccount>(value.ToJsonString()),
            V1PodDisruptionBudget => KubernetesJson.Deserialize<V1PodDisruptionBudget>(value.ToJsonString()),
            V1NetworkPolicy => KubernetesJson.Deserialize<V1NetworkPolicy>(value.ToJsonString()),
            _ => throw new InvalidOperationException(present.Kind),
        };
    }

    /// <summary>Returns an object after the operator has applied it.</summary>
    public IKubernetesObject<V1ObjectMeta> Apply(IKubernetesObject<V1ObjectMeta> wanted, IKubernetesObject<V1ObjectMeta>? present)
    {
        var key = (wanted.GetType(), wanted.Name());
        var last = present is null ? [] : applied[key];
        var next = applied[key] = ObjectJson.Serialize(wanted);
        return Change(present ?? wanted, live => Merge(live, last, next));
    }

    private static void Merge(JsonObject live, JsonObject last, JsonObject next)
    {
        foreach (var name in next.Concat(last).Select(field => field.Key).Distinct())
        {
            // A selector is one value.
            var isMerged = name != "selector" && live[name] is JsonObject;
            if (isMerged)
            {
                Merge(live[name]!.AsObject(), last[name]?.AsObject() ?? [], next[name]?.AsObject() ?? []);
            }
            else
            {
                live[name] = next[name]?.DeepClone();
            }

            if (next[name] is null && live[name] is null or JsonObject { Count: 0 })
            {
                live.Remove(name);
            }
        }
    }
}
