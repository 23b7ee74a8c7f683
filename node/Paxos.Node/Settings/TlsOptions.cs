using System.Net.Security;
using System.Security.Authentication;

namespace Paxos.Node.Settings;

/// <summary>The settings of TLS and of the web UI's password. The files are only named here; they are read while the node runs.</summary>
internal sealed record TlsOptions
{
    public const string DefaultClusterName = "paxos";

    /// <summary>The certificate of the client ports and the web port; null for plaintext.</summary>
    public PairOptions? Server { get; init; }

    /// <summary>The certificate of the peer port and of connections to other nodes; null for plaintext.</summary>
    public PairOptions? Peer { get; init; }

    /// <summary>Whether the common name of a client's certificate is its user name.</summary>
    public bool ClientCertAuth { get; init; }

    /// <summary>The cluster name in the URI SANs of node certificates.</summary>
    public string ClusterName { get; init; } = DefaultClusterName;

    /// <summary>The TLS versions allowed on the client ports and the web port.</summary>
    public SslProtocols Versions { get; init; }

    /// <summary>The TLS 1.2 cipher suites allowed on those ports; empty for the runtime's defaults.</summary>
    public IReadOnlyList<TlsCipherSuite> CipherSuites { get; init; } = [];

    /// <summary>The ports that accept plaintext beside TLS.</summary>
    public IReadOnlyList<PortKind> AllowPlain { get; init; } = [];

    public string? WebPasswordFile { get; init; }

    /// <summary>Whether the web port serves anybody, also in plaintext.</summary>
    public bool HasPublicPages { get; init; }

    public bool HasCertificates => Server is not null || Peer is not null;

    /// <summary>Whether the web UI asks for a password or a certificate.</summary>
    public bool GuardsPage => WebPasswordFile is not null || Server?.CaFile is not null;

    public bool AllowsPlain(PortKind port) => AllowPlain.Contains(port);

    /// <summary>The certificate and key pair that a port uses; null for plaintext.</summary>
    public PairOptions? PairOf(PortKind port) => port == PortKind.Peer ? Peer : Server;
}

/// <summary>A certificate with its key, and the rules for the other end of its connections.</summary>
internal sealed record PairOptions(SettingFile Certificate, SettingFile Key)
{
    public SettingFile? CaFile { get; init; }

    public SettingFile? CrlFile { get; init; }

    /// <summary>
    /// Whether a caller without a certificate is refused. The web port never requires one, so that Kubernetes probes work.
    /// </summary>
    public bool RequiresCertificate { get; init; }

    /// <summary>If not empty, a caller's certificate must be valid for one of these host names.</summary>
    public IReadOnlyList<string> AllowedHostnames { get; init; } = [];

    /// <summary>
    /// If not empty, a caller's certificate must have one of these names. Only etcd-compatible flags set this and the properties below.
    /// </summary>
    public IReadOnlyList<string> AllowedCommonNames { get; init; } = [];

    /// <summary>Whether a peer certificate without this project's URI SANs must match the address that the peer connects from.</summary>
    public bool ChecksCallerAddress { get; init; }

    /// <summary>A separate certificate and key for outgoing connections.</summary>
    public PairOptions? Dialling { get; init; }

    /// <summary>Set if the node generates a self-signed certificate.</summary>
    public SelfSignedOptions? SelfSigned { get; init; }
}

/// <summary>What etcd's <c>--auto-tls</c> puts into a certificate.</summary>
internal sealed record SelfSignedOptions(IReadOnlyList<string> Hosts, int Years);

/// <summary>A file, and the setting that names it.</summary>
internal sealed record SettingFile(string Setting, string Path)
{
    public override string ToString() => $"{Setting} \"{Path}\"";
}
