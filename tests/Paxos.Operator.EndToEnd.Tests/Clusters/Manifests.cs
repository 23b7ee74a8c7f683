using System.Text.RegularExpressions;
using Paxos.Operator.EndToEnd.Tests.Testbeds;

namespace Paxos.Operator.EndToEnd.Tests.Clusters;

/// <summary>Resources as a person would write them, with the images that the testbed has.</summary>
internal static partial class Manifests
{
    /// <summary>The kind Certificate of cert-manager, without its schema.</summary>
    public const string CertManagerDefinition = """
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: certificates.cert-manager.io}
        spec:
          group: cert-manager.io
          names: {kind: Certificate, plural: certificates, singular: certificate}
          scope: Namespaced
          versions:
          - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
        """;

    /// <summary>One of the samples, as it is but for the image.</summary>
    public static string Sample(string file, NodeVersions versions) =>
        VersionLine().Replace(
            File.ReadAllText(Path.Combine(Repository.Root, "manifests", "samples", file))
                .Replace("repository: paxos-node", $"repository: {versions.Repository}", StringComparison.Ordinal),
            $"version: \"{versions.First}\"");

    /// <summary>The same without TLS and users, for tests of something else.</summary>
    public static string OpenSample(string file, NodeVersions versions) => Opened(Sample(file, versions));

    /// <summary>Likewise for <see cref="Small"/>.</summary>
    public static string Open(
        string name, NodeVersions versions, string? version = null, int acceptors = 1, int clients = 1, string? storageClass = null) =>
        Opened(Small(name, versions, version, acceptors, clients, storageClass));

    /// <summary>A cluster as small as it can be: one node of each role, or more acceptors or client nodes.</summary>
    public static string Small(
        string name, NodeVersions versions, string? version = null, int acceptors = 1, int clients = 1, string? storageClass = null) =>
        $$"""
        apiVersion: paxos.dev/v1alpha1
        kind: PaxosCluster
        metadata: {name: {{name}} }
        spec:
          version: "{{version ?? versions.First}}"
          image: {repository: "{{versions.Repository}}"}
          acceptors:
            replicas: {{acceptors}}
            storage: {size: 1Gi{{(storageClass is null ? "" : $", storageClassName: {storageClass}")}}}
          proposers: {replicas: 1}
          learners: {replicas: 1}
          clients: {replicas: {{clients}} }
        """;

    /// <summary>A quota of the namespace, called none.</summary>
    public static string Quota(int pods, int claims) => $$"""
        apiVersion: v1
        kind: ResourceQuota
        metadata: {name: none}
        spec: {hard: {pods: "{{pods}}", persistentvolumeclaims: "{{claims}}"} }
        """;

    private static string Opened(string manifest) => manifest.Replace("\nspec:\n", "\nspec:\n  insecure: true\n", StringComparison.Ordinal);

    [GeneratedRegex("version: \"[^\"]+\"")]
    private static partial Regex VersionLine();
}
