namespace Paxos.ControlPlane.Client;

/// <summary>A kind of objects, and where the API has them.</summary>
internal sealed record Kind(string ApiVersion, string Plural, bool IsNamespaced = true)
{
    public static readonly Kind Budget = new("policy/v1", "poddisruptionbudgets");
    public static readonly Kind Claim = new("v1", "persistentvolumeclaims");
    public static readonly Kind Cluster = new("paxos.dev/v1alpha1", "paxosclusters");
    public static readonly Kind ConfigMap = new("v1", "configmaps");
    public static readonly Kind Definition = new("apiextensions.k8s.io/v1", "customresourcedefinitions", IsNamespaced: false);
    public static readonly Kind Deployment = new("apps/v1", "deployments");
    public static readonly Kind EndpointSlice = new("discovery.k8s.io/v1", "endpointslices");
    public static readonly Kind Event = new("v1", "events");
    public static readonly Kind Lease = new("coordination.k8s.io/v1", "leases");
    public static readonly Kind Namespace = new("v1", "namespaces", IsNamespaced: false);
    public static readonly Kind Node = new("v1", "nodes", IsNamespaced: false);
    public static readonly Kind Pod = new("v1", "pods");
    public static readonly Kind Secret = new("v1", "secrets");
    public static readonly Kind Service = new("v1", "services");
    public static readonly Kind ServiceAccount = new("v1", "serviceaccounts");
    public static readonly Kind StatefulSet = new("apps/v1", "statefulsets");
    public static readonly Kind StorageClass = new("storage.k8s.io/v1", "storageclasses", IsNamespaced: false);
    public static readonly Kind Volume = new("v1", "persistentvolumes", IsNamespaced: false);

    /// <param name="namespace">Null for all.</param>
    /// <param name="name">Null for the collection.</param>
    public string PathOf(string? @namespace, string? name = null) => string.Concat(
        ApiVersion == "v1" ? "/api/v1" : $"/apis/{ApiVersion}",
        IsNamespaced && @namespace is not null ? $"/namespaces/{@namespace}" : "",
        $"/{Plural}",
        name is null ? "" : $"/{name}");
}
