using System.Text.Json.Nodes;
using k8s;
using k8s.Models;
using Paxos.Operator.Planning.Objects;

namespace Paxos.Operator.Planning.Rules;

/// <summary>A field of an object that differs from the desired value.</summary>
/// <param name="Path">The path, such as <c>spec.template.spec.containers[node].image</c>.</param>
/// <param name="Others">The other field managers that set it, according to the server.</param>
internal sealed record FieldDifference(string Path, IReadOnlyList<string> Others)
{
    /// <summary>
    /// Returns the first field of the desired object that is missing or different in the existing one; null if there is none. Among the
    /// fields is the hash of the desired object, so that fields that are no longer applied are found, too. Fields and merged list items
    /// that others have added are ignored: users, webhooks and controllers add variables, sidecars, volumes and ports.
    /// </summary>
    public static FieldDifference? FindFirst(IKubernetesObject<V1ObjectMeta> desired, IKubernetesObject<V1ObjectMeta> present)
    {
        var live = ObjectJson.Serialize(present);
        return CompareObjects(ObjectJson.SerializeComparable(desired), live, FieldOwners.FromManagedFields(live), "");
    }

    private static FieldDifference? Compare(
        JsonNode? desired, JsonNode? present, FieldOwners owners, string path) => (desired, present) switch
        {
            (JsonObject members, JsonObject others) => CompareObjects(members, others, owners, path),
            (JsonArray items, JsonArray others) when owners.Keys is { Count: > 0 } keys => CompareItems(items, others, keys, owners, path),
            (JsonArray items, JsonArray others) when owners.IsSet =>
                items.All(item => others.Any(other => JsonNode.DeepEquals(item, other))) ? null : new(path, owners.Others),
            (JsonArray items, JsonArray others) => CompareLists(items, others, owners, path),
            _ => JsonNode.DeepEquals(desired, present) ? null : new(path, owners.Others),
        };

    private static FieldDifference? CompareObjects(JsonObject desired, JsonObject present, FieldOwners owners, string path)
    {
        foreach (var (name, value) in desired)
        {
            // The server omits kind and apiVersion from list items. A server without in-place resize drops resizePolicy.
            if (name is not ("apiVersion" or "kind" or "resizePolicy")
                && Compare(value, present[name], owners.Field(name), path.Length == 0 ? name : $"{path}.{name}") is { } difference)
            {
                return difference;
            }
        }

        return null;
    }

    private static FieldDifference? CompareItems(
        JsonArray desired, JsonArray present, IReadOnlyList<string> keys, FieldOwners owners, string path)
    {
        foreach (var item in desired.OfType<JsonObject>())
        {
            // A missing key has a default, such as TCP.
            var given = keys.Where(key => item[key] is not null).ToList();
            var place = $"{path}[{string.Join(',', given.Select(key => item[key]))}]";
            var same = present.OfType<JsonObject>().FirstOrDefault(other => given.All(key => JsonNode.DeepEquals(item[key], other[key])));
            if (same is null)
            {
                return new FieldDifference(place, owners.Others);
            }

            if (CompareObjects(item, same, owners.Item(same), place) is { } difference)
            {
                return difference;
            }
        }

        return null;
    }

    // Defaults that the server adds to the items are ignored. But another manager that writes to such a list owns all of it.
    private static FieldDifference? CompareLists(JsonArray desired, JsonArray present, FieldOwners owners, string path)
    {
        var unowned = owners.Field("");
        return desired.Count == present.Count && !owners.IsOwnedByOthers
            && desired.Zip(present).All(pair => Compare(pair.First, pair.Second, unowned, path) is null)
                ? null
                : new FieldDifference(path, owners.Others);
    }
}
