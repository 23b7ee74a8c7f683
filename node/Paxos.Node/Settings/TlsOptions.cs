using System.Net.Security;
using System.Security.Authentication;

namespace Paxos.Node.Settings;

/// <summary>The settings of TLS and of the web UI's password. The files are only named here; they are read while the node runs.</summary>
internal sealed record TlsOptions
{
    public const string DefaultClusterName = "paxos";

    /// <summary>For the client ports and the web port; null: they speak plaintext.</summary>
    public PairOptions? Server { get; init; }

    /// <summary>For the peer port and the links to other nodes; null: they speak plaintext.</summary>
    public PairOptions? Peer { get; init; }

    /// <summary>Whether the common name of a client's certificate is a user.</summary>
    public bool ClientCertAuth { get; init; }

    /// <summary>The cluster in the URIs of nodes' certificates.</summary>
    public string ClusterName { get; init; } = DefaultClusterName;

    /// <summary>The versions on the client ports and the web port.</summary>
    public SslProtocols Versions { get; init; }

    /// <summary>The suites of TLS 1.2 there; none: the runtime's defaults.</summary>
    public IReadOnlyList<TlsCipherSuite> CipherSuites { get; init; } = [];

    /// <summary>The ports that accept plaintext beside TLS.</summary>
    public IReadOnlyList<PortKind> AllowPlain { get; init; } = [];

    public string? WebPasswordFile { get; init; }

    public bool HasCertificates => Server is not null || Peer is not null;

    /// <summary>Whether the web UI asks for a password or a certificate.</summary>
    public bool GuardsPage => WebPasswordFile is not null || Server?.CaFile is not null;

    public bool AllowsPlain(PortKind port) => AllowPlain.Contains(port);

    public PairOptions? PairOf(PortKind port) => port == PortKind.Peer ? Peer : Server;
}

/// <summary>A certificate with its key, and the rules for the other end of its connections.</summary>
internal sealed record PairOptions(SettingFile Certificate, SettingFile Key)
{
    public SettingFile? CaFile { get; init; }

    public SettingFile? CrlFile { get; init; }

    /// <summary>Whether a caller without a certificate is refused. The web port never demands one: probes have none.</summary>
    public bool RequiresCertificate { get; init; }

    /// <summary>If there are any, a caller's certificate must be valid for one of them.</summary>
    public IReadOnlyList<string> AllowedHostnames { get; init; } = [];

    /// <summary>If there are any, a caller's certificate must have one of them. Only with etcd's flags, as all that follow.</summary>
    public IReadOnlyList<string> AllowedCommonNames { get; init; } = [];

    /// <summary>Whether a member's certificate without our URIs must name the address that the member calls from.</summary>
    public bool ChecksCallerAddress { get; init; }

    /// <summary>Another pair to dial with.</summary>
    public PairOptions? Dialling { get; init; }

    /// <summary>Not null if the node makes the pair itself.</summary>
    public SelfSignedOptions? SelfSigned { get; init; }
}

/// <summary>What etcd's <c>--auto-tls</c> puts into a certificate.</summary>
internal sealed record SelfSignedOptions(IReadOnlyList<string> Hosts, int Years);

/// <summary>A file, and the setting that names it.</summary>
internal sealed record SettingFile(string Setting, string Path)
{
    public override string ToString() => $"{Setting} \"{Path}\"";
}
