using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Deployment.Schema;

namespace Paxos.Deployment.Validation;

/// <summary>
/// Validates the Combined layout, in which each acceptor node runs all four roles. The API server fills in defaults, so a field counts as
/// set only if it differs from its default.
/// </summary>
public static class LayoutRules
{
    /// <summary>Why the layout is fixed, and what to do instead.</summary>
    public const string ChangeRule = "spec.layout cannot be changed. Create a cluster with another name in the new layout, and restore a "
        + "backup into it with spec.bootstrap.fromBackup.";

    internal const string ReplicasRule = "spec.acceptors.replicas must be 1, 3 or 5 when spec.layout is Combined.";

    /// <summary>The fields below <c>spec</c> that the Combined layout does not use, each with the one that it uses instead.</summary>
    internal static IReadOnlyList<(string Path, string Instead)> UnusedFields { get; } =
    [
        .. from role in new[] { "proposers", "learners", "clients" }
           from name in new[] { "replicas", "resources", "podTemplate" }
           select ($"{role}.{name}", $"acceptors.{name}"),
        ("learners.storage", "acceptors.storage"),
        ("placement.learnerNodes", "placement.acceptorNodes"),
    ];

    internal static string DescribeUnused(string path, string instead) =>
        $"spec.{path} must be omitted when spec.layout is Combined, because the acceptors have all roles. Use spec.{instead}.";

    internal static void Check(PaxosCluster cluster, FindingList findings)
    {
        var spec = cluster.Spec;
        if (!spec.IsCombined)
        {
            return;
        }

        if (spec.Acceptors.Replicas is not (1 or 3 or 5))
        {
            findings.AddError("layout-replicas", "spec.acceptors.replicas", $"{ReplicasRule} It is {spec.Acceptors.Replicas}.");
        }

        foreach (var (path, instead) in UnusedFields)
        {
            if (LeavesOf(path).FirstOrDefault(leaf => IsSet(leaf, ValueAt(spec, leaf.Path))).Path is { } setPath)
            {
                findings.AddError("layout-fields", $"spec.{path}", $"{DescribeUnused(path, instead)} Found spec.{setPath}.");
            }
        }
    }

    /// <summary>Returns the field at a path below <c>spec</c>, or all fields inside it.</summary>
    internal static IEnumerable<(string Path, FieldSchema Field)> LeavesOf(string path) =>
        ObjectSchema.Of(typeof(ClusterSpec)).Leaves().Where(leaf => $"{leaf.Path}.".StartsWith($"{path}.", StringComparison.Ordinal));

    /// <summary>What an API server may have filled in, also by an earlier definition whose resources it still stores.</summary>
    internal static object? StoredDefaultOf((string Path, FieldSchema Field) leaf) => leaf.Path switch
    {
        "learners.replicas" => ClusterDefaults.FixedLearners,
        _ when leaf.Path.EndsWith(".requests.memory", StringComparison.Ordinal) => ClusterDefaults.FixedRequest,
        _ => leaf.Field.Default,
    };

    private static object? ValueAt(ClusterSpec spec, string path) =>
        path.Split('.').Aggregate<string, object?>(spec, (owner, name) => ObjectSchema.Of(owner!.GetType()).Find(name)!.ValueIn(owner));

    private static bool IsSet((string Path, FieldSchema Field) leaf, object? value) => value switch
    {
        IReadOnlyList<string> list => list.Count > 0,
        IReadOnlyDictionary<string, string> map => map.Count > 0,
        _ => value is not null && !Equals(value, StoredDefaultOf(leaf)),
    };
}
