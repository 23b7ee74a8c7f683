using System.Text.Json.Nodes;

namespace Paxos.Operator.Tests.Planning.Fields;

/// <summary>A model of forced server-side apply, with which the planner is tested without a server.</summary>
internal static class ServerSideApply
{
    /// <summary>
    /// Lays a configuration over an object. What the manager applied before and no longer does is taken out, unless somebody else owns it.
    /// </summary>
    public static JsonObject Apply(JsonObject? live, JsonObject applied, Manager manager, string time)
    {
        var shape = Shape.Root;
        var wanted = FieldSet.FromValue(applied, shape);
        var owners = ManagedFields.FromObject(live);
        owners.TakeFromOthers(manager, Merging.Differing(wanted, live, applied, shape));
        var given = owners.OwnedBy(manager).Without(wanted).Without(owners.OwnedByOthers(manager));
        var result = (JsonObject)(live is null ? applied.DeepClone() : Merging.Merge(live, applied, shape)!);
        Merging.Remove(result, given, shape);
        owners.Set(manager, wanted, (string)applied["apiVersion"]!, time);
        result["metadata"] ??= new JsonObject();
        owners.WriteTo(result);
        return result;
    }

    /// <summary>Notes the owner of what any other kind of write changed.</summary>
    public static void Track(JsonObject? before, JsonObject after, Manager manager, string time)
    {
        var shape = Shape.Root;
        var fields = FieldSet.FromValue(after, shape);
        var had = before is null ? new FieldSet() : FieldSet.FromValue(before, shape);
        var changed = Merging.Differing(fields, before, after, shape).Or(fields.Without(had));
        var removed = had.Without(fields);
        var owners = ManagedFields.FromObject(before);
        owners.TakeFromOthers(manager, changed.Or(removed));
        var owned = owners.OwnedBy(manager).Or(changed).Without(removed);
        if (!owned.IsEmpty)
        {
            owners.Set(manager, owned, (string)after["apiVersion"]!, time);
        }

        owners.WriteTo(after);
    }
}
