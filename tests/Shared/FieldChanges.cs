using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using Paxos.Deployment.Reading;
using Paxos.Deployment.Resource;

namespace Paxos.Testing;

/// <summary>Two valid resources that differ in a field, and in as little else as its rules allow.</summary>
internal sealed record FieldChange(string Path, PaxosCluster Before, PaxosCluster After);

/// <summary>A change of every field that can change, for both planners and a real API server. The fields come from the schema.</summary>
internal static class FieldChanges
{
    private const string Least = """
        apiVersion: paxos.dev/v1alpha1
        kind: PaxosCluster
        metadata: {name: paxos}
        spec: {version: 0.8.0, image: {repository: paxos-node}, acceptors: {storage: {size: 2Gi}}}
        """;

    // What the resource with every field of Swarm lacks.
    private const string Others = """
        version: 0.8.1
        acceptors: {replicas: 5, storage: {size: 2Gi, labels: {team: a}, annotations: {note: a}}}
        learners: {serviceAccount: {name: own}, storage: {labels: {team: a}, annotations: {note: a}}}
        clients: {service: {port: 2379}}
        placement: {acceptorNodes: [n2, n3, n4, n1, n1], learnerNodes: [n3, n4]}
        networkPolicy: {clientsFrom: [{ipBlock: {cidr: 10.0.0.0/8}}]}
        inheritFrom: [former]
        ---
        tls: {source: Operator, clients: Optional, serverNames: [store.example.com], validityDays: 30}
        auth:
          enabled: true
          anonymousMemberList: true
          roles: [{name: shop, permissions: [{access: Read, prefix: /shop/}, {access: Write, key: last}]}]
          users:
          - {name: shop, roles: [shop], certificate: true, namespace: shop}
          - {name: app, passwordSecret: {name: app, key: phrase}}
          - {name: old, ensure: Absent}
        ---
        tls: {source: CertManager, clients: Optional, issuerRef: {name: own, kind: ClusterIssuer, group: example.com}}
        ---
        tls: {source: Secrets, clients: Optional, nodesSecret: nodes, serverSecret: server, clientCaSecret: clients}
        ---
        backup: {destination: {volume: {claimName: backups}}}
        bootstrap: {fromBackup: {destination: {volume: {claimName: older}}, revision: "7"}}
        ---
        bootstrap: {fromBackup: {destination: {s3: {bucket: old}}, name: 20261218-060000-90000}}
        ---
        replicaOf: {endpoints: ["http://etcd:2379"], promote: true, timeoutSeconds: 20, statefulSet: etcd}
        """;

    private static readonly ConcurrentDictionary<string, FieldChange> Known = [];
    private static readonly JsonObject[] Donors = ReadDonors();

    /// <summary>Only the layout is fixed.</summary>
    public static IReadOnlyList<string> Paths { get; } =
    [
        .. PaxosCluster.Schema.Leaves().Select(leaf => leaf.Path).Where(path => path.StartsWith("spec.", StringComparison.Ordinal))
            .Except(["spec.layout"]),
    ];

    public static PaxosCluster Base { get; } = Read(BaseJson)!;

    private static JsonObject BaseJson => YamlJson.Read(Least).Single();

    /// <exception cref="InvalidOperationException">No donor has a valid value for the field.</exception>
    public static FieldChange Of(string path) => Known.GetOrAdd(path, Build);

    /// <summary>Returns a resource in which a field's part of the spec is as in another; null if that breaks a rule.</summary>
    public static PaxosCluster? Take(PaxosCluster target, PaxosCluster source, string path)
    {
        var names = path.Split('.');
        return Enumerable.Range(2, names.Length - 1).Reverse()
            .Select(length => Copy(ToJson(source), ToJson(target), names[..length]) is { } json ? Read(json) : null)
            .FirstOrDefault(cluster => cluster is not null);
    }

    private static FieldChange Build(string path)
    {
        var names = path.Split('.');
        var candidates =
            from length in Enumerable.Range(1, names.Length).Reverse()
            from donor in Donors
            where Find(donor, names).Any(value => !Find(BaseJson, names).Any(usual => JsonNode.DeepEquals(value, usual)))
            select Copy(donor, BaseJson, names[..length]);
        var after = candidates.FirstOrDefault(json => json is not null && Read(json) is not null)
            ?? throw new InvalidOperationException($"Give {path} a value in {nameof(FieldChanges)}.");
        var before = after.DeepClone().AsObject();
        Find(before, names[..^1]).OfType<JsonObject>().ToList().ForEach(owner => owner.Remove(names[^1]));
        return new(path, Read(before) ?? Base, Read(after)!);
    }

    private static JsonObject ToJson(PaxosCluster cluster) =>
        YamlJson.Read(ClusterWriter.Write(Base with { Spec = cluster.Spec })).Single();

    private static PaxosCluster? Read(JsonObject json) => ClusterReader.Read(json.ToJsonString()).Cluster;

    private static JsonObject[] ReadDonors()
    {
        var everything = File.ReadAllText(Path.Combine(Repository.Root, "tests/Paxos.Swarm.Tests/Stacks/everything/cluster.yaml"));
        return [.. YamlJson.Read(Others).Append(YamlJson.Read(everything).Single()["spec"]!.AsObject()).Select(Complete)];

        static JsonObject Complete(JsonObject spec) => spec.Select(field => field.Key)
            .Aggregate(BaseJson, (json, name) => Copy(new() { ["spec"] = spec.DeepClone() }, json, ["spec", name])!);
    }

    // A path continues in every item of a list.
    private static IEnumerable<JsonNode> Find(JsonNode? node, string[] names) => (node, names) switch
    {
        (JsonArray items, _) when names.Length > 0 || items.Any(item => item is JsonObject) => items.SelectMany(it => Find(it, names)),
        (JsonObject owner, [var name, .. var rest]) => Find(owner[name], rest),
        (not null, []) => [node],
        _ => [],
    };

    // Returns null if the path leads into a list.
    private static JsonObject? Copy(JsonObject source, JsonObject target, string[] names)
    {
        JsonNode? from = source;
        JsonNode to = target;
        foreach (var name in names[..^1])
        {
            from = from?[name];
            if (from is JsonArray || to[name] is JsonArray)
            {
                return null;
            }

            to = to[name] ??= new JsonObject();
        }

        to.AsObject().Remove(names[^1]);
        if (from?[names[^1]] is { } value)
        {
            to[names[^1]] = value.DeepClone();
        }

        return target;
    }
}
