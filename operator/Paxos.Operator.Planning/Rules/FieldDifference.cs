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
    public static FieldDifference? FindFirst(IKubernetesObject<V1ObjectMeta> desired, IKubernetesObject<V1ObjectMeta> current)
    {
        var live = ObjectJson.Serialize(current);
        return CompareObjects(ObjectJson.SerializeComparable(desired), live, FieldOwners.FromManagedFields(live), "");
    }

    private static FieldDifference? Compare(
        JsonNode? desired, JsonNode? current, FieldOwners owners, string path) => (desired, current) switch
        {
            (JsonObject members, JsonObject actual) => CompareObjects(members, actual, owners, path),
            (JsonArray items, JsonArray actual) when owners.Keys is { Count: > 0 } keys => CompareByKeys(items, actual, keys, owners, path),
            (JsonArray items, JsonArray actual) when owners.IsSet =>
                items.All(item => actual.Any(other => JsonNode.DeepEquals(item, other))) ? null : new(path, owners.Others),
            (JsonArray items, JsonArray actual) => CompareAtomicLists(items, actual, owners, path),
            _ => JsonNode.DeepEquals(desired, current) ? null : new(path, owners.Others),
        };

    private static FieldDifference? CompareObjects(JsonObject desired, JsonObject current, FieldOwners owners, string path)
    {
        foreach (var (name, value) in desired)
        {
            // The server omits kind and apiVersion from list items. A server without in-place resize drops resizePolicy.
            if (name is not ("apiVersion" or "kind" or "resizePolicy")
                && Compare(value, current[name], owners.Field(name), path.Length == 0 ? name : $"{path}.{name}") is { } difference)
            {
                return difference;
            }
        }

        return null;
    }

    private static FieldDifference? CompareByKeys(
        JsonArray desired, JsonArray current, IReadOnlyList<string> keys, FieldOwners owners, string path)
    {
        foreach (var item in desired.OfType<JsonObject>())
        {
            // Match only on the merge keys that the item sets. The server defaults the others, such as a port's protocol.
            var specifiedKeys = keys.Where(key => item[key] is not null).ToList();
            var itemPath = $"{path}[{string.Join(',', specifiedKeys.Select(key => item[key]))}]";
            var match = current.OfType<JsonObject>().FirstOrDefault(other =>
                specifiedKeys.All(key => JsonNode.DeepEquals(item[key], other[key])));
            if (match is null)
            {
                return new FieldDifference(itemPath, owners.Others);
            }

            if (CompareObjects(item, match, owners.Item(match), itemPath) is { } difference)
            {
                return difference;
            }
        }

        return null;
    }

    // An atomic list is owned as a whole, so it differs if another manager has taken it over. Server defaults in items are ignored.
    private static FieldDifference? CompareAtomicLists(JsonArray desired, JsonArray current, FieldOwners owners, string path)
    {
        var unowned = owners.Field("");
        return desired.Count == current.Count && !owners.IsOwnedByOthers
            && desired.Zip(current).All(pair => Compare(pair.First, pair.Second, unowned, path) is null)
                ? null
                : new FieldDifference(path, owners.Others);
    }
}
