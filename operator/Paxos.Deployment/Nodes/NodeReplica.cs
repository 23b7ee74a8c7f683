using Paxos.Deployment.Resource;

namespace Paxos.Deployment.Nodes;

/// <summary>Translates <c>spec.replicaOf</c> into settings of client nodes, for both Kubernetes and Swarm.</summary>
public static class NodeReplica
{
    public const string SourceSetting = "replica-of";

    /// <summary>The state during the initial copy, in which no reads are served.</summary>
    public const string Copying = "Copying";

    /// <summary>The state in which no node replicates, or the reporting node cannot tell.</summary>
    public const string NoFeeder = "NoFeeder";

    /// <summary>The state of a primary that hears its partner, or has none.</summary>
    public const string Primary = "Primary";

    /// <summary>The state of a primary that writes, but would wait for its partner after a stop of all nodes.</summary>
    public const string PartnerAway = "PartnerAway";

    /// <summary>The state of a primary that refuses writes, because another cluster may be the primary. It is no replica.</summary>
    public const string AwaitingPartner = "AwaitingPartner";

    /// <summary>Whether a reported state proves that a cluster accepts writes although it names a source.</summary>
    public static bool IsPrimary(string? state) => state is Primary or PartnerAway or "Ignored";

    /// <summary>Nodes describe the state without a capital letter and a full stop.</summary>
    public static string ToSentence(string? text) =>
        string.IsNullOrEmpty(text) ? "" : $"{char.ToUpperInvariant(text[0])}{text[1..].TrimEnd('.')}.";

    public static IReadOnlyList<NodeSecret> SecretsOf(ClusterSpec spec)
    {
        var source = spec.ReplicaOf;
        (string Setting, string? Name, string? Entry)[] secrets =
        [
            ("replica-ca-file", source?.CaSecret, ClusterSecrets.AuthorityKey),
            ("replica-cert-file", source?.CertificateSecret, ClusterSecrets.CertificateKey),
            ("replica-key-file", source?.CertificateSecret, ClusterSecrets.PrivateKeyKey),
            ("replica-password-file", source?.PasswordSecret?.Name, source?.PasswordSecret?.Key),
        ];
        return [.. secrets.Where(it => it.Name is not null).Select(it => new NodeSecret(it.Setting, it.Name!, it.Entry))];
    }

    /// <param name="pathOf">Where the platform puts a secret.</param>
    public static IEnumerable<KeyValuePair<string, string>> Variables(ClusterSpec spec, Func<NodeSecret, string> pathOf)
    {
        (string Setting, string? Value)[] settings =
        [
            (SourceSetting, spec.ReplicaOf is { } source ? string.Join(',', source.Endpoints) : null),
            ("replica-user", spec.ReplicaOf?.User),
            .. SecretsOf(spec).Select(secret => (secret.Setting, pathOf(secret))),
        ];
        return settings.Where(it => it.Value is not null).Select(it => KeyValuePair.Create(NodeImage.VariableOf(it.Setting), it.Value!));
    }
}
