namespace Paxos.Node.Settings.Etcd;

/// <summary>
/// Reads etcd's TLS flags by etcd's rules: a URL's scheme enables TLS, and a CA file makes client certificates mandatory.
/// </summary>
/// <param name="data">The data folder.</param>
internal sealed class EtcdTls(GivenFlags flags, EtcdListeners listeners, string data)
{
    private const string PeerPrefix = "peer-";
    private const string ValidityFlag = "self-signed-cert-validity";
    private const int YearsMax = 1_000;

    private static readonly string[] ClientUrlFlags = ["listen-client-urls", "listen-client-http-urls", "listen-metrics-urls"];
    private static readonly string[] PeerUrlFlags = ["listen-peer-urls", "initial-advertise-peer-urls", "initial-cluster"];

    /// <summary>Adds the server and peer certificate/key pairs to the TLS options. Errors are added to the flags.</summary>
    public TlsOptions AddTo(TlsOptions shared)
    {
        var server = ReadPair("", ClientUrlFlags, [.. listeners.Clients, .. listeners.Http]);
        var peer = ReadPair(PeerPrefix, PeerUrlFlags, listeners.Peers);
        return shared with
        {
            Server = server,
            Peer = peer is not { SelfSigned: null } ? peer : peer with
            {
                Dialling = ReadFiles("peer-client-"),
                ChecksCallerAddress = !flags.IsOn("peer-skip-client-san-verification"),
            },
            ClientCertAuth = server?.CaFile is not null && flags.IsOn("client-cert-auth"),

            // Peer addresses carry no scheme, so a member that listens in plaintext also allows plaintext when it dials.
            AllowPlain = peer is not null && listeners.Peers.Any(url => !url.IsTls)
                ? [.. shared.AllowPlain.Union([PortKind.Peer]).Order()]
                : shared.AllowPlain,
        };
    }

    // An item of --initial-cluster begins with a name.
    private static bool IsTls(string item) => item.Contains("s://", StringComparison.OrdinalIgnoreCase)
        || item.StartsWith("unixs:", StringComparison.OrdinalIgnoreCase);

    private PairOptions? ReadPair(string prefix, string[] urlFlags, IReadOnlyList<EtcdUrl> listenUrls)
    {
        var side = prefix == PeerPrefix ? "peer" : "client";
        var caFlag = $"{prefix}trusted-ca-file";
        var autoFlag = $"{prefix}auto-tls";
        string[] checkFlags = [$"{prefix}client-cert-auth", $"{side}-crl-file", $"{side}-cert-allowed-cn", $"{side}-cert-allowed-hostname"];
        if (urlFlags.FirstOrDefault(flag => flags.Items(flag).Any(IsTls)) is not { } tlsUrlFlag)
        {
            WarnOfUnused(
                [$"{prefix}cert-file", $"{prefix}key-file", autoFlag, caFlag, .. checkFlags],
                $"No {side} URL is https, so all is plaintext");
            return null;
        }

        if (flags.Has($"{prefix}cert-file") || flags.Has($"{prefix}key-file"))
        {
            WarnOfUnused([autoFlag], $"--{prefix}cert-file is used");

            // etcd would admit whoever has a certificate of any public CA.
            Require(caFlag, checkFlags[0]);
            WarnOfUnused(flags.Has(caFlag) ? [] : checkFlags[1..], $"Without --{caFlag} anybody can connect without a certificate");
            return ReadFiles(prefix) is not { } pair ? null : pair with
            {
                CaFile = File(caFlag),
                RequiresCertificate = flags.Has(caFlag),
                CrlFile = File($"{side}-crl-file"),
                AllowedCommonNames = flags.Items($"{side}-cert-allowed-cn"),
                AllowedHostnames = flags.Items($"{side}-cert-allowed-hostname"),
            };
        }

        if (flags.IsOn(autoFlag))
        {
            WarnOfUnused([caFlag, .. checkFlags], $"With --{autoFlag} no client certificate is requested");
            return CreateSelfSigned(autoFlag, side, listenUrls);
        }

        // Tools match etcd's wording of this error.
        var urlKind = tlsUrlFlag == "listen-metrics-urls" ? "metrics secure url" : $"{side} url";
        flags.Errors.Add($"{side} TLS key/cert (--{prefix}cert-file, --{prefix}key-file) must be provided for {urlKind}: --{tlsUrlFlag} is "
            + $"\"{flags.Text(tlsUrlFlag)}\" ({flags.Source(tlsUrlFlag)}).");
        return null;
    }

    private PairOptions CreateSelfSigned(string flag, string side, IReadOnlyList<EtcdUrl> urls)
    {
        if (flags.Number(ValidityFlag) < 1)
        {
            flags.Reject(ValidityFlag, "at least 1 year");
        }

        flags.Warnings.Add($"--{flag} encrypts but does not authenticate: anybody can connect, or pose as this member. "
            + "Make certificates with 'paxosctl tls create'.");
        var years = (int)Math.Min(flags.Number(ValidityFlag), YearsMax);
        var folder = Path.Combine(data, "fixtures", side);
        return new PairOptions(new SettingFile($"--{flag}", $"{folder}/cert.pem"), new SettingFile($"--{flag}", $"{folder}/key.pem"))
        {
            SelfSigned = new([.. urls.Where(url => url.Port is not null).Select(url => url.Host)], years),
        };
    }

    private PairOptions? ReadFiles(string prefix)
    {
        var certificateFlag = $"{prefix}cert-file";
        var keyFlag = $"{prefix}key-file";
        Require(certificateFlag, keyFlag);
        Require(keyFlag, certificateFlag);
        return (File(certificateFlag), File(keyFlag)) is ({ } certificate, { } key) ? new PairOptions(certificate, key) : null;
    }

    private SettingFile? File(string flag) => flags.Has(flag) ? new SettingFile($"--{flag}", flags.Text(flag)) : null;

    private bool IsSet(string flag) => flags.Text(flag) is not ("" or "false");

    private void Require(string needed, string flag)
    {
        if (!IsSet(needed) && IsSet(flag))
        {
            flags.Errors.Add(
                $"--{needed} is missing: --{flag} needs it, and is \"{flags.Text(flag)}\" ({flags.Source(flag)}). Give both or neither.");
        }
    }

    private void WarnOfUnused(string[] names, string reason)
    {
        if (names.Any(IsSet))
        {
            flags.Warnings.Add($"No effect: {string.Join(", ", names.Where(IsSet).Select(name => $"--{name}"))}. {reason}.");
        }
    }
}
