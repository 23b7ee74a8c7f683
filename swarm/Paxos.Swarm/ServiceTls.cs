using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;

namespace Paxos.Swarm;

/// <summary>A node's stage in the migration from plaintext to TLS. Only <see cref="Moving"/> can talk to nodes of every stage.</summary>
public enum TlsStage
{
    Off,

    /// <summary>Every port accepts TLS and plaintext.</summary>
    Moving,

    /// <summary>Only the client port accepts plaintext as well.</summary>
    Optional,
    Required,
}

/// <summary>A file that a node gets as a Swarm secret.</summary>
/// <param name="Setting">The node's setting that names the file, which is also its name in the container.</param>
/// <param name="Name">The secret's name. A secret cannot change, so other content must have another name.</param>
/// <param name="File">Where Docker's client reads it; null for a secret that the user has created.</param>
public sealed record ServiceSecret(string Setting, string Name, string? File)
{
    public string Path => $"/run/secrets/{Setting}";

    /// <summary>The image's user and group.</summary>
    public const string Owner = "10001";

    /// <summary>0400: only the owner reads it.</summary>
    public const int Mode = 0x100;
}

/// <summary>
/// Adds TLS secrets and environment variables to a node's Docker Swarm service, and reads a running service's migration stage back from
/// those variables.
/// </summary>
public static partial class ServiceTls
{
    public const string PeerCertificate = "peer-cert-file";

    private const string AllowPlain = "allow-plain";
    private const string EveryPort = "client,peer,web";
    private const string ClientPort = "client";

    public static TlsStage StageOf(TlsSpec tls)
    {
        if (!tls.IsEnabled)
        {
            return TlsStage.Off;
        }

        return tls.Clients == ClientTls.Optional ? TlsStage.Optional : TlsStage.Required;
    }

    /// <param name="running">The service's <c>Spec</c> as <c>docker service inspect</c> shows it.</param>
    public static TlsStage StageOf(JsonNode running) => KeptSettings.VariableOf(running, NodeImage.VariableOf(AllowPlain)) switch
    {
        _ when KeptSettings.VariableOf(running, NodeImage.VariableOf(PeerCertificate)) is null => TlsStage.Off,
        EveryPort => TlsStage.Moving,
        ClientPort => TlsStage.Optional,
        _ => TlsStage.Required,
    };

    /// <summary>Whether all nodes must pass through <see cref="TlsStage.Moving"/>, because TLS is being enabled or disabled.</summary>
    public static bool MustMove(IEnumerable<TlsStage> running, TlsStage desired) =>
        running.Any(stage => stage != TlsStage.Moving && (stage == TlsStage.Off) != (desired == TlsStage.Off));

    /// <summary>Whether this environment variable is set if and only if the node has certificates.</summary>
    public static bool IsVariable(string name) => TlsVariablePattern().IsMatch(name);

    public static ServicePlan WithTls(this ServicePlan service, TlsStage stage, IReadOnlyList<ServiceSecret> secrets)
    {
        var isClient = service.Roles.Contains(NodeNames.Client);
        var plainPorts = stage == TlsStage.Optional && isClient ? ClientPort : null;
        (string Setting, string? Value)[] settings =
        [
            ("cluster-name", service.Cluster),
            .. secrets.Select(secret => (secret.Setting, secret.Path)),

            // A certificate names its user, and a client without one logs in by password.
            ("client-cert-auth", isClient ? "true" : null),
            ("client-cert-optional", isClient ? "true" : null),
            (AllowPlain, stage == TlsStage.Moving ? EveryPort : plainPorts),
        ];

        // Clients that take their endpoints from the member list may have no CA while plaintext is allowed.
        service = service.Advertise(stage == TlsStage.Required ? Uri.UriSchemeHttps : Uri.UriSchemeHttp);
        return settings.Where(entry => entry.Value is not null)
            .Aggregate(
                service with { Secrets = [.. secrets, .. service.Secrets.ExceptBy(secrets.Select(it => it.Setting), it => it.Setting)] },
                (plan, entry) => plan.With(NodeImage.VariableOf(entry.Setting), entry.Value!));
    }

    [GeneratedRegex("^PAXOS_(CLUSTER_NAME|CLIENT_CERT_.*|(PEER_)?(CERT|KEY|TRUSTED_CA|WEB_PASSWORD)_FILE)$")]
    private static partial Regex TlsVariablePattern();
}
