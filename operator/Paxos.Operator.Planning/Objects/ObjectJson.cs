using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using k8s;
using k8s.Models;

namespace Paxos.Operator.Planning.Objects;

/// <summary>Converts objects to JSON. Quantities get the server's form, so that desired and existing objects can be compared.</summary>
internal static class ObjectJson
{
    private const int HashDigits = 16;

    public static JsonObject Serialize(object value) => JsonNode.Parse(KubernetesJson.Serialize(value))!.AsObject();

    // Omits the spec of a PVC: only its size can change, and ClaimRule compares that separately.
    public static JsonObject SerializeComparable(IKubernetesObject<V1ObjectMeta> desired)
    {
        var content = ObjectJson.Serialize(desired);
        if (desired is V1PersistentVolumeClaim)
        {
            content.Remove("spec");
        }

        return content;
    }

    /// <summary>Annotates a fully built object with the hash of its content.</summary>
    public static T WithHash<T>(T target)
        where T : IKubernetesObject<V1ObjectMeta>
    {
        target.SetAnnotation(ObjectMetadata.AppliedHash, Hash(SerializeComparable(target)));
        return target;
    }

    /// <summary>Returns a short hash that is the same in every process. It depends on the order of properties, which is fixed.</summary>
    public static string Hash(JsonNode document) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(document.ToJsonString())))[..HashDigits];
}
