using System.Text.Json.Nodes;
using Paxos.ControlPlane.Client;

namespace Paxos.ControlPlane.Hosts;

/// <summary>Gives each claim of the default class a volume that is tied to the host of its first pod, as a local disk is.</summary>
internal sealed class Provisioner(ApiClient api)
{
    private readonly HashSet<string> provided = [];

    /// <summary>Creates the volumes that are missing; the controller manager binds them.</summary>
    public async Task ProvideAsync(IEnumerable<JsonObject> claims)
    {
        foreach (var claim in claims.Where(claim => ClassOf(claim) == LocalKubernetes.StorageClass))
        {
            if (claim["metadata"]!["annotations"]?["volume.kubernetes.io/selected-node"] is { } host && !provided.Contains(claim.Uid))
            {
                await api.ApplyAsync(Kind.Volume, $"pvc-{claim.Uid}", $$"""
                    apiVersion: v1
                    kind: PersistentVolume
                    metadata: {name: pvc-{{claim.Uid}} }
                    spec:
                      storageClassName: {{ClassOf(claim)}}
                      capacity: {storage: "{{claim["spec"]!["resources"]!["requests"]!["storage"]}}"}
                      accessModes: {{claim["spec"]!["accessModes"]!.ToJsonString()}}
                      claimRef: {namespace: {{claim.Namespace}}, name: {{claim.Name}}, uid: "{{claim.Uid}}"}
                      local: {path: /volumes/{{claim.Uid}} }
                      nodeAffinity:
                        required:
                          nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [{{host}}]}]}]
                    """);
                provided.Add(claim.Uid);
            }
        }
    }

    private static string ClassOf(JsonObject claim) => (string?)claim["spec"]!["storageClassName"] ?? "";
}
