using System.Reflection;
using k8s;
using k8s.Models;

namespace Paxos.Kubernetes;

/// <summary>A kind of object and its place in the API, from the <see cref="KubernetesEntityAttribute"/> of its type.</summary>
/// <param name="Group">The API group; empty for the core group.</param>
/// <param name="Plural">The name in paths.</param>
public sealed record EntityType(string Group, string Version, string Kind, string Plural)
{
    public static EntityType Of<TEntity>()
        where TEntity : IKubernetesObject<V1ObjectMeta> => Of(typeof(TEntity));

    /// <exception cref="ArgumentException">Its type has no <see cref="KubernetesEntityAttribute"/>.</exception>
    public static EntityType Of(Type type)
    {
        var entity = type.GetCustomAttribute<KubernetesEntityAttribute>()
            ?? throw new ArgumentException($"{type} has no {nameof(KubernetesEntityAttribute)}, which defines its API path.", nameof(type));
        return new EntityType(entity.Group, entity.ApiVersion, entity.Kind, entity.PluralName);
    }

    /// <summary>Group and version as in the <c>apiVersion</c> of objects.</summary>
    public string GroupVersion => Group.Length == 0 ? Version : $"{Group}/{Version}";

    /// <summary>Plural and group, such as <c>statefulsets.apps</c>, for logs and metrics.</summary>
    public string Resource => Group.Length == 0 ? Plural : $"{Plural}.{Group}";

    /// <summary>The path of the objects of a namespace, or of all namespaces if it is null or empty.</summary>
    public string CollectionPath(string? @namespace)
    {
        var root = Group.Length == 0 ? $"api/{Version}" : $"apis/{Group}/{Version}";
        return string.IsNullOrEmpty(@namespace)
            ? $"{root}/{Plural}"
            : $"{root}/namespaces/{Uri.EscapeDataString(@namespace)}/{Plural}";
    }

    public string ObjectPath(string? @namespace, string name) => $"{CollectionPath(@namespace)}/{Uri.EscapeDataString(name)}";

    public string ObjectPath(IKubernetesObject<V1ObjectMeta> entity) => ObjectPath(entity.Metadata.NamespaceProperty, entity.Metadata.Name);
}
