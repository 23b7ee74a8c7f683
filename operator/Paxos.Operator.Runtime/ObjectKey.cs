using k8s;
using k8s.Models;

namespace Paxos.Operator.Runtime;

/// <summary>Identifies an object of a kind.</summary>
/// <param name="Namespace">The namespace; empty for an object without one.</param>
public readonly record struct ObjectKey(string Namespace, string Name)
{
    public static ObjectKey Of(IKubernetesObject<V1ObjectMeta> entity) =>
        new(entity.Metadata.NamespaceProperty ?? "", entity.Metadata.Name);

    public override string ToString() => Namespace.Length == 0 ? Name : $"{Namespace}/{Name}";
}
