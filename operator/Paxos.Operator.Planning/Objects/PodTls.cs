using k8s.Models;
using Paxos.Deployment;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;

namespace Paxos.Operator.Planning.Objects;

/// <summary>A pod's stage in the migration from plaintext to TLS. Only nodes of the same or of adjacent stages can connect.</summary>
public enum TlsStage
{
    None,

    /// <summary>The pod is migrating: it has certificates, but all its ports also accept plaintext.</summary>
    Moving,

    Enabled,
}

/// <summary>What a pod needs for TLS and users now, which differs from the spec while a running cluster is closed or opened.</summary>
/// <param name="CreatesRoot">Whether client nodes get <see cref="PodRoot"/>.</param>
/// <param name="HasUsers">Whether authentication is known to be enabled.</param>
internal readonly record struct PodSecurity(TlsStage Stage, bool CreatesRoot, bool HasUsers)
{
    public bool IsOpen => Stage != TlsStage.Enabled || !HasUsers;

    /// <summary>That of a new cluster.</summary>
    public static PodSecurity Of(ClusterSpec spec) =>
        new(spec.Tls.IsEnabled ? TlsStage.Enabled : TlsStage.None, spec.Auth.Enabled, spec.Auth.Enabled);
}

/// <summary>
/// Adds the TLS volume and settings to a pod. They are the same for every certificate source, so changing the source needs no restart.
/// </summary>
public static class PodTls
{
    /// <summary>The base name of the certificate and key files for client and web ports. Peer certificates are named after nodes.</summary>
    public const string ServerPair = "server";

    private const string AllowPlain = "allow-plain";

    /// <summary>Octal 440: readable by the pod's group, which the kubelet gives to the files.</summary>
    private const int FileMode = 0b100_100_000;

    /// <summary>Returns the stage of a pod or of a pod template.</summary>
    public static TlsStage StageOf(IMetadata<V1ObjectMeta>? pod) =>
        Enum.TryParse<TlsStage>(pod?.GetLabel(ClusterLabels.Tls), ignoreCase: true, out var stage) ? stage : TlsStage.None;

    internal static bool AllowsPlaintext(V1PodTemplateSpec? template) =>
        template?.Spec?.Containers is [{ Env: { } variables }, ..] && variables.Any(it => it.Name == NodeImage.VariableOf(AllowPlain));

    internal static void AddTo(V1PodTemplateSpec template, PodIdentity identity, TlsStage stage)
    {
        if (stage == TlsStage.None)
        {
            return;
        }

        var secretNames = new ClusterSecrets(identity.Cluster);
        var container = template.Spec.Containers[0];
        template.Metadata.Labels[ClusterLabels.Tls] = stage.ToString().ToLowerInvariant();
        // One projected volume, so that the kubelet updates all files atomically. Files mounted by subPath are never updated.
        template.Spec.Volumes.Add(new V1Volume
        {
            Name = NodeImage.TlsVolume,
            Projected = new V1ProjectedVolumeSource
            {
                DefaultMode = FileMode,
                Sources = [.. new[] { secretNames.Trust, secretNames.Web, ClusterSecrets.OfWorkload(identity.Workload) }
                    .Select(name => new V1VolumeProjection { Secret = new V1SecretProjection { Name = name } })],
            },
        });
        container.VolumeMounts.Add(new() { Name = NodeImage.TlsVolume, MountPath = NodeImage.TlsFolder, ReadOnlyProperty = true });
        foreach (var probe in new[] { container.StartupProbe, container.LivenessProbe, container.ReadinessProbe })
        {
            probe.HttpGet.Scheme = "HTTPS";
        }
    }

    internal static IEnumerable<V1EnvVar> Variables(PaxosCluster cluster, PodIdentity identity, TlsStage stage)
    {
        const string Name = "cluster-name";
        const string Folder = NodeImage.TlsFolder;
        var node = NodeEnvironment.NameOf(identity);
        var isClient = identity.Has(NodeNames.Client);
        var plaintextPorts = isClient && cluster.Spec.Tls.Clients == ClientTls.Optional ? "client" : null;
        (string Name, string? Value)[] settings =
        [
            (Name, cluster.Metadata.Name),
            ("peer-cert-file", $"{Folder}/{node}.crt"),
            ("peer-key-file", $"{Folder}/{node}.key"),
            ("peer-trusted-ca-file", $"{Folder}/{ClusterSecrets.NodesTrustKey}"),
            ("cert-file", $"{Folder}/{ServerPair}.crt"),
            ("key-file", $"{Folder}/{ServerPair}.key"),
            ("trusted-ca-file", $"{Folder}/{ClusterSecrets.ClientsTrustKey}"),
            ("web-password-file", $"{Folder}/{ClusterSecrets.PasswordKey}"),
            ("client-cert-auth", isClient ? "true" : null),
            ("client-cert-optional", isClient ? "true" : null),
            (AllowPlain, stage == TlsStage.Moving ? "client,peer,web" : plaintextPorts),
        ];

        // The web UI shows the name without TLS too.
        return settings.Where(setting => setting.Value is not null && (stage != TlsStage.None || setting.Name == Name))
            .Select(setting => new V1EnvVar { Name = NodeImage.VariableOf(setting.Name), Value = setting.Value });
    }
}
