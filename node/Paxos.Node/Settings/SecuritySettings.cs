namespace Paxos.Node.Settings;

/// <summary>The rows of <see cref="SettingTable"/> for TLS, the web UI's password and users. Names are etcd's where it has one.</summary>
internal static class SecuritySettings
{
    public const string Tls12 = "TLS1.2";
    public const string Tls13 = "TLS1.3";

    public static Setting Insecure { get; } = new(
        "insecure",
        "word",
        "false",
        SettingRule.Boolean,
        "Whether the cluster may admit anybody on its network. Otherwise a node there founds a cluster only with certificates between "
        + "nodes, and with users or client certificates. It also opens a closed cluster. The option alone means true")
    {
        IsSwitch = true,
    };

    public static Setting TlsFolder { get; } = new(
        "tls-folder",
        "folder",
        null,
        SettingRule.NotEmpty,
        "A folder of 'paxosctl tls create'. It gives the certificates, the CAs and the web password, and switches client-cert-auth on, "
        + "unless these are set")
    {
        DefaultText = "none",
    };

    public static Setting CertFile { get; } = File(
        "cert-file", "The certificate of the client ports and the web port, which then speak TLS: PEM, with any intermediates after it");

    public static Setting KeyFile { get; } = File("key-file", "The key of cert-file: PEM, RSA or ECDSA, not encrypted");

    public static Setting TrustedCaFile { get; } = File(
        "trusted-ca-file", "The CAs of applications' certificates; with it the web UI requires such a certificate or the password");

    public static Setting ClientCertAuth { get; } = new(
        "client-cert-auth",
        "word",
        "false",
        SettingRule.Boolean,
        "Whether a client must show a certificate, whose common name is the user of calls without a token. The option alone means "
            + "true")
    {
        IsSwitch = true,
    };

    public static Setting ClientCertOptional { get; } = new(
        "client-cert-optional",
        "word",
        "false",
        SettingRule.Boolean,
        "Whether client-cert-auth also admits clients without a certificate, which log in by password. The option alone means "
            + "true")
    {
        IsSwitch = true,
    };

    public static Setting AllowedHostname { get; } = new(
        "client-cert-allowed-hostname", "list of hosts", null, SettingRule.Host, "A client's certificate must be valid for one of these")
    {
        IsList = true,
        DefaultText = "any",
    };

    public static Setting ClientCrlFile { get; } = File("client-crl-file", "Revoked certificates of applications: a CRL, PEM or DER");

    public static Setting PeerCertFile { get; } = File(
        "peer-cert-file", "The certificate that names this node to other nodes; the peer port then speaks mutual TLS 1.3");

    public static Setting PeerKeyFile { get; } = File("peer-key-file", "The key of peer-cert-file");

    public static Setting PeerTrustedCaFile { get; } = File("peer-trusted-ca-file", "The CAs of nodes' certificates");

    public static Setting PeerCrlFile { get; } = File("peer-crl-file", "Revoked certificates of nodes: a CRL, PEM or DER");

    public static Setting ClusterName { get; } = new(
        "cluster-name",
        "DNS label",
        TlsOptions.DefaultClusterName,
        SettingRule.Name,
        "The cluster's name in the web UI, and in the URIs of nodes' certificates, paxos://CLUSTER/ROLE/NODE");

    public static Setting MinVersion { get; } = new(
        "tls-min-version", "word", Tls12, SettingRule.OneOf(Tls12, Tls13), "The minimum TLS version on the client ports and the web port");

    public static Setting MaxVersion { get; } = new(
        "tls-max-version", "word", Tls13, SettingRule.OneOf(Tls12, Tls13), "The maximum TLS version on the client ports and the web port");

    public static Setting CipherSuites { get; } = new(
        "cipher-suites",
        "list of names",
        null,
        new SettingRule(
            "the IANA name of a suite, such as TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
            name => TlsOptionsReader.ParseSuite(name) is not null),
        "The cipher suites of TLS 1.2; those of TLS 1.3 are always on")
    {
        IsList = true,
        DefaultText = "ECDHE with AES",
    };

    public static Setting AllowPlain { get; } = new(
        "allow-plain",
        "list",
        null,
        SettingRule.OneOf("client", "peer", "web"),
        "The ports that accept plaintext as well as TLS, while a cluster moves to TLS")
    {
        IsList = true,
        DefaultText = "none",
    };

    public static Setting WebPasswordFile { get; } = File(
        "web-password-file", "The password of the user paxos for the web UI, the log, the status and the metrics");

    public static Setting ShowKeys { get; } = new(
        "page-show-keys",
        "word",
        "false",
        SettingRule.Boolean,
        "Whether the web UI shows keys and values to everybody who can open it, while the cluster has no users. "
        + "The option alone means true")
    {
        IsSwitch = true,
    };

    public static Setting PublicPages { get; } = new(
        "public-pages",
        "word",
        "false",
        SettingRule.Boolean,
        "Whether the web port shows the state and the log to anybody, also in plain HTTP. Keys still need a login. "
        + "The option alone means true")
    {
        IsSwitch = true,
    };

    public static Setting Cors { get; } = new(
        "cors",
        "list of origins",
        null,
        new SettingRule(
            "* or a site without a path, such as https://app.example.com",
            text => text == SiteOptions.Any || (Uri.TryCreate(text, UriKind.Absolute, out var url) && url.Host.Length > 0
                && text.Count(letter => letter == '/') == 2)),
        "The sites whose pages may call the client ports from a browser")
    {
        IsList = true,
        DefaultText = "none",
    };

    public static Setting AllowedHosts { get; } = new(
        "allowed-hosts",
        "list of hosts",
        null,
        new SettingRule(
            "* or a host without a port, such as store.example.com", text => text == SiteOptions.Any || NamedEndpoint.IsHost(text)),
        "Public DNS names by which a browser may call this node without TLS and users, besides those that it advertises")
    {
        IsList = true,
        DefaultText = "none",
    };

    public static Setting InitialRootPasswordFile { get; } = File(
        "initial-root-password-file",
        "Root's first password. If the store has no user root, the node adds it and enables authentication before it serves anybody. "
        + "A replica has its source's users instead. Client nodes read this setting");

    public static Setting AuthTokenTtl { get; } = new(
        "auth-token-ttl",
        "seconds",
        $"{NodeOptions.DefaultAuthTokenSeconds}",
        SettingRule.Number(1, 31_536_000),
        "How long a token is valid after its login, and at each client node after its last use there. Client nodes read this "
            + "setting");

    public static Setting AuthTokenFixed { get; } = new(
        "auth-token-fixed",
        "word",
        "false",
        SettingRule.Boolean,
        "Whether a token expires auth-token-ttl after its login even while it is in use. The option alone means true")
    {
        IsSwitch = true,
    };

    public static Setting AnonymousMemberList { get; } = new(
        "anonymous-member-list",
        "word",
        "false",
        SettingRule.Boolean,
        "Whether etcd's member list needs no login, for clients such as Patroni up to 4.1.0. The option alone means true")
    {
        IsSwitch = true,
    };

    public static Setting BcryptCost { get; } = new(
        "bcrypt-cost",
        "number",
        $"{NodeOptions.DefaultBcryptCost}",
        SettingRule.Number(4, 31),
        "The cost of new password hashes; each step doubles the time of a login. Client nodes read this setting");

    /// <summary>The settings of the server and peer certificate/key pairs. With etcd's flags, those flags replace them.</summary>
    public static IReadOnlyList<Setting> Pairs { get; } =
    [
        TlsFolder, CertFile, KeyFile, TrustedCaFile, ClientCertAuth, ClientCertOptional, AllowedHostname, ClientCrlFile, PeerCertFile,
        PeerKeyFile, PeerTrustedCaFile, PeerCrlFile,
    ];

    public static IReadOnlyList<Setting> All { get; } =
    [
        Insecure, .. Pairs, ClusterName, MinVersion, MaxVersion, CipherSuites, AllowPlain, WebPasswordFile, PublicPages, ShowKeys, Cors,
        AllowedHosts, InitialRootPasswordFile, AuthTokenTtl, AuthTokenFixed, AnonymousMemberList, BcryptCost,
    ];

    /// <summary>Advice for an etcd flag that has no equivalent setting, in any of its spellings; null for other names.</summary>
    public static string? FindAdvice(string name) =>
        string.Concat(name.Split('=')[0].Replace(Setting.EnvironmentPrefix, "", StringComparison.Ordinal).Where(char.IsAsciiLetter))
            .ToLowerInvariant() switch
        {
            "autotls" or "peerautotls" => "This setting is not supported, because a self-signed certificate proves no identity. "
                + "Make certificates with 'paxosctl tls create'.",
            "peerclientcertauth" => "With peer-cert-file, nodes always require each other's certificates. Remove this setting.",
            "peercertallowedcn" or "peercertallowedhostname" =>
                "Nodes are identified by the URI paxos://CLUSTER/ROLE/NODE in their certificates. "
                    + "Set cluster-name to a different value in each cluster that shares a CA.",
            _ => null,
        };

    private static Setting File(string name, string help) => new(name, "file", null, SettingRule.NotEmpty, help) { DefaultText = "none" };
}
