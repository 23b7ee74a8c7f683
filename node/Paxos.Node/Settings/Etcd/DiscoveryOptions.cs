using Paxos.Api.Text;

namespace Paxos.Node.Settings.Etcd;

/// <summary>The discovery service that etcd's flags name. Not a record, so that no log line can print the password.</summary>
internal sealed class DiscoveryOptions(GivenFlags flags)
{
    public const string TokenFlag = "discovery-token";
    public const string EndpointsFlag = "discovery-endpoints";

    private static readonly (string Given, string Needed)[] Dependencies =
    [
        (TokenFlag, EndpointsFlag), (EndpointsFlag, TokenFlag), ("discovery-cert", "discovery-key"), ("discovery-key", "discovery-cert"),
        ("discovery-user", "discovery-password"), ("discovery-password", "discovery-user"),
    ];

    public List<Uri> Endpoints { get; } = [];

    public string Token => flags.Text(TokenFlag);

    public string User => flags.Text("discovery-user");

    public string Password => flags.Text("discovery-password");

    public SettingFile? CaFile => FindFile("discovery-cacert");

    public PairOptions? Pair => FindFile("discovery-cert") is { } certificate ? new(certificate, FindFile("discovery-key")!) : null;

    public bool SkipsVerification => flags.IsOn("discovery-insecure-skip-tls-verify");

    public TimeSpan DialTimeout => ReadTimeout("discovery-dial-timeout");

    public TimeSpan RequestTimeout => ReadTimeout("discovery-request-timeout");

    /// <summary>Null if no discovery service is configured. Errors are added to <paramref name="flags"/>.</summary>
    public static DiscoveryOptions? Read(GivenFlags flags)
    {
        if (!flags.Has(TokenFlag) && !flags.Has(EndpointsFlag))
        {
            return null;
        }

        foreach (var (provided, needed) in Dependencies.Where(pair => flags.Has(pair.Given) && flags.Items(pair.Needed).Length == 0))
        {
            flags.Errors.Add($"--{provided} ({flags.Source(provided)}) needs --{needed}. Give both, or neither.");
        }

        if (flags.Has("initial-cluster"))
        {
            flags.Reject("initial-cluster", $"left out, because --{TokenFlag} finds the members");
        }

        var options = new DiscoveryOptions(flags);
        var scheme = flags.IsOn("discovery-insecure-transport") && options is { CaFile: null, Pair: null } ? "http" : "https";
        foreach (var item in flags.Items(EndpointsFlag))
        {
            if (Uri.TryCreate(NamedEndpoint.IsAddress(item) ? $"{scheme}://{item}" : item, UriKind.Absolute, out var uri)
                && uri is { Scheme: "http" or "https", PathAndQuery: "/", UserInfo: "" })
            {
                options.Endpoints.Add(uri);
            }
            else
            {
                flags.Reject(EndpointsFlag, "a list of host:port, http://host:port or https://host:port", item);
            }
        }

        return options;
    }

    private SettingFile? FindFile(string flag) => flags.Has(flag) ? new SettingFile(Setting: $"--{flag}", Path: flags.Text(flag)) : null;

    private TimeSpan ReadTimeout(string flag) =>
        TimeSpan.FromSeconds(Math.Clamp(DurationText.Parse(flags.Text(flag)).TotalSeconds, 1, TimeSpan.SecondsPerHour));
}
