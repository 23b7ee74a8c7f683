using System.Net.Security;
using System.Security.Authentication;
using static Paxos.Node.Settings.SecuritySettings;

namespace Paxos.Node.Settings;

/// <summary>Validates the combination of <see cref="SecuritySettings"/>, and builds <see cref="TlsOptions"/> from them.</summary>
internal static class TlsOptionsReader
{
    // If the first setting of a pair is set, the second must be set too.
    private static readonly (Setting Given, Setting Needed)[] Requires =
    [
        (CertFile, KeyFile), (KeyFile, CertFile), (TrustedCaFile, CertFile), (ClientCertAuth, TrustedCaFile),
        (AllowedHostname, ClientCertAuth), (ClientCrlFile, TrustedCaFile), (PeerCertFile, PeerKeyFile), (PeerCertFile, PeerTrustedCaFile),
        (PeerKeyFile, PeerCertFile), (PeerTrustedCaFile, PeerCertFile), (PeerCrlFile, PeerTrustedCaFile),
        (ClientCertOptional, ClientCertAuth),
    ];

    /// <summary>The name prefixes of the suites that etcd supports. Other suites are anonymous or need other key types.</summary>
    private static readonly string[] SuitePrefixes = ["TLS_ECDHE_ECDSA_", "TLS_ECDHE_RSA_", "TLS_RSA_WITH_", "TLS_AES_", "TLS_CHACHA20_"];

    /// <summary>Fills in what <see cref="TlsFolder"/> stands for.</summary>
    public static void ExpandFolder(GivenSettings settings, SettingErrors errors)
    {
        if (!settings.TryGet(TlsFolder, out var given))
        {
            return;
        }

        var folder = given.Items[0].TrimEnd('/');
        var own = $"{folder}/nodes/{settings.Text(SettingTable.Name)}";
        (Setting Setting, string Value)[] values =
        [
            (PeerTrustedCaFile, $"{folder}/nodes-ca.crt"), (PeerCertFile, $"{own}.crt"), (PeerKeyFile, $"{own}.key"),
            (TrustedCaFile, $"{folder}/clients-ca.crt"), (CertFile, $"{folder}/server.crt"), (KeyFile, $"{folder}/server.key"),
            (ClientCertAuth, "true"), (WebPasswordFile, $"{folder}/web-password"),
        ];
        foreach (var (setting, value) in values.Where(entry => !settings.Has(entry.Setting)))
        {
            settings.Override(new(setting, [value], $"{TlsFolder.Name}, {given.Source}"), errors);
        }
    }

    public static void Check(GivenSettings settings, SettingErrors errors)
    {
        bool IsSet(Setting setting) => settings.Optional(setting) != setting.Default;
        foreach (var (given, needed) in Requires.Where(rule => IsSet(rule.Given) && !IsSet(rule.Needed)).DistinctBy(rule => rule.Needed))
        {
            settings.TryGet(given, out var value);
            errors.Add($"{needed.Name} is missing: {given.Name} needs it, and is \"{string.Join(',', value!.Items)}\" ({value.Source}). "
                + "Give both or neither.");
        }

        if (settings.Text(MinVersion) == Tls13 && settings.Text(MaxVersion) == Tls12)
        {
            errors.Add($"tls-min-version must not be above tls-max-version. They are {Tls13} and {Tls12}.");
        }

        if (settings.Text(MinVersion) == Tls13 && IsSet(CipherSuites))
        {
            errors.Add($"cipher-suites must not be given while tls-min-version is {Tls13}: it chooses among the suites of TLS 1.2.");
        }
    }

    public static TlsOptions Bind(GivenSettings settings)
    {
        SettingFile? FileOf(Setting setting) => settings.Optional(setting) is { } path ? new SettingFile(setting.Name, path) : null;
        var clientCertAuth = settings.Text(ClientCertAuth) == "true";
        return new TlsOptions
        {
            Server = FileOf(CertFile) is not { } server ? null : new PairOptions(server, FileOf(KeyFile)!)
            {
                CaFile = FileOf(TrustedCaFile),
                CrlFile = FileOf(ClientCrlFile),
                RequiresCertificate = clientCertAuth && settings.Text(ClientCertOptional) == "false",
                AllowedHostnames = settings.Items(AllowedHostname),
            },
            Peer = FileOf(PeerCertFile) is not { } peer ? null : new PairOptions(peer, FileOf(PeerKeyFile)!)
            {
                CaFile = FileOf(PeerTrustedCaFile),
                CrlFile = FileOf(PeerCrlFile),
                RequiresCertificate = true,
            },
            ClientCertAuth = clientCertAuth,
            ClusterName = settings.Text(ClusterName),
            Versions = ParseVersion(settings.Text(MinVersion)) | ParseVersion(settings.Text(MaxVersion)),
            CipherSuites = [.. settings.Items(CipherSuites).Select(name => ParseSuite(name)!.Value)],
            AllowPlain = [.. Enum.GetValues<PortKind>().Where(port => settings.Items(AllowPlain).Contains(NodeListener.NameOf(port)))],
            WebPasswordFile = settings.Optional(WebPasswordFile),
            HasPublicPages = settings.Text(PublicPages) == "true",
        };
    }

    /// <summary>Null for a name that is unknown, or of a suite that does not authenticate and encrypt.</summary>
    public static TlsCipherSuite? ParseSuite(string name) =>
        SuitePrefixes.Any(prefix => name.StartsWith(prefix, StringComparison.Ordinal))
        && !name.Contains("_NULL_", StringComparison.Ordinal)

        // Go also accepts the ChaCha20 suite names without the _SHA256 suffix.
        && Enum.TryParse<TlsCipherSuite>(name.EndsWith("_POLY1305", StringComparison.Ordinal) ? $"{name}_SHA256" : name, out var suite)
            ? suite
            : null;

    private static SslProtocols ParseVersion(string word) => word == Tls12 ? SslProtocols.Tls12 : SslProtocols.Tls13;
}
