using System.Globalization;
using System.Net;
using Paxos.Api.Text;
using Paxos.Consensus.Gossip;
using Paxos.Primitives;
using Paxos.Serving;

namespace Paxos.Node.Settings;

/// <summary>Reads the settings, checks every rule, and makes <see cref="NodeOptions"/> of them.</summary>
internal static class NodeOptionsReader
{
    // 256 slots per MiB: a slot takes at least one 4 KiB block on an acceptor.
    private const int SlotsPerMebibyteBits = 8;

    /// <summary>Reads the settings.</summary>
    /// <param name="arguments">The command line.</param>
    /// <param name="environment">The environment.</param>
    /// <param name="problems">Everything that is wrong; empty exactly when there is a result.</param>
    /// <returns>The settings, or null.</returns>
    public static NodeOptions? Read(
        IReadOnlyList<string> arguments, IReadOnlyDictionary<string, string> environment, out IReadOnlyList<string> problems)
    {
        var errors = new SettingErrors();
        problems = errors.Messages;
        var options = Read(new GivenSettings(arguments, environment, errors), errors);
        return options is not null && Exposure.FindFoundingObstacle(options) is { } gap
            ? options with { Protocol = options.Protocol with { JoinOnly = true, FoundingObstacle = $"{gap}. {Exposure.Advise(options)}" } }
            : options;
    }

    /// <summary>The settings; null when <paramref name="errors"/> has any afterwards.</summary>
    public static NodeOptions? Read(GivenSettings settings, SettingErrors errors)
    {
        Setting[] required = [SettingTable.Name, SettingTable.Role, SettingTable.Acceptors];
        foreach (var setting in required.Where(setting => settings.IsComplete && !settings.Has(setting)))
        {
            errors.Add($"{setting.Name} is missing: give {setting.OptionName}, {setting.EnvironmentName}, or "
                + $"'{setting.FileKey}' in the settings file. It must be {setting.Rule.Requirement}.");
        }

        if (errors.Messages.Count == 0)
        {
            TlsOptionsReader.ExpandFolder(settings, errors);
            new SettingRelations(settings, errors).Check();
        }

        return errors.Messages.Count == 0 ? Bind(settings) : null;
    }

    /// <summary>
    /// Reads where the running node of the same settings serves its page, for a health check beside it. Settings that do not matter for
    /// that may be missing: a check does not have the node's command line.
    /// </summary>
    /// <param name="arguments">The command line.</param>
    /// <param name="environment">The environment.</param>
    /// <param name="problems">Everything that is wrong; empty exactly when there is a result.</param>
    /// <returns>An address that can be connected to, or null.</returns>
    public static IPEndPoint? ReadWebEndpoint(
        IReadOnlyList<string> arguments, IReadOnlyDictionary<string, string> environment, out IReadOnlyList<string> problems)
    {
        var errors = new SettingErrors();
        var settings = new GivenSettings(arguments, environment, errors);
        problems = errors.Messages;
        if (problems.Count > 0)
        {
            return null;
        }

        var listen = IPAddress.Parse(settings.Text(SettingTable.ListenAddress));
        var reachable = listen;
        if (listen.Equals(IPAddress.Any))
        {
            reachable = IPAddress.Loopback;
        }
        else if (listen.Equals(IPAddress.IPv6Any))
        {
            reachable = IPAddress.IPv6Loopback;
        }

        return new IPEndPoint(reachable, settings.Number(SettingTable.WebPort));
    }

    private static NodeOptions Bind(GivenSettings settings)
    {
        var host = NamedEndpoint.FormatHost(settings.Optional(SettingTable.AdvertiseAddress) ?? settings.Text(SettingTable.ListenAddress));
        var tls = TlsOptionsReader.Bind(settings);
        return new NodeOptions
        {
            Name = settings.Text(SettingTable.Name),
            Roles = [.. Enum.GetValues<Role>().Where(settings.HasRole)],
            Listeners = [.. Listeners(settings).Select(listener => listener.SecuredBy(tls))],
            Tls = tls,
            IsInsecure = settings.Text(SecuritySettings.Insecure) == "true",
            Sites = new(settings.Items(SecuritySettings.Cors), settings.Items(SecuritySettings.AllowedHosts)),
            Archive = ArchiveSettings.BindArchive(settings),
            RestoreFrom = ArchiveSettings.BindRestoreSource(settings),
            Replica = ReplicaSettings.Bind(settings),
            AuthTokenTimeToLive = TimeSpan.FromSeconds(settings.Number(SecuritySettings.AuthTokenTtl)),
            HasFixedTokens = settings.Text(SecuritySettings.AuthTokenFixed) == "true",
            ListsMembersToAnybody = settings.Text(SecuritySettings.AnonymousMemberList) == "true",
            ShowsKeys = settings.Text(SecuritySettings.ShowKeys) == "true",
            InitialRootPasswordFile = settings.Optional(SecuritySettings.InitialRootPasswordFile),
            BcryptCost = settings.Number(SecuritySettings.BcryptCost),
            PeerAddress = $"{host}:{settings.Number(SettingTable.PeerPort)}",
            ExpectsPeers = !IPAddress.IsLoopback(IPAddress.Parse(settings.Text(SettingTable.ListenAddress))),
            WebAddress = $"{host}:{settings.Number(SettingTable.WebPort)}",
            ClientAddress = settings.HasRole(Role.Client) ? ClientAddress(settings, host) : "",
            AdvertiseClientUrls = ClientUrls(settings, host, tls),
            KeepAliveInterval = DurationText.Parse(settings.Text(SettingTable.KeepAliveInterval)),
            KeepAliveTimeout = DurationText.Parse(settings.Text(SettingTable.KeepAliveTimeout)),
            Data = settings.Optional(SettingTable.Data),
            Stamps = StampSettings.Bind(settings),
            Acceptors = settings.Endpoints(SettingTable.Acceptors),
            Peers = settings.Endpoints(SettingTable.Peers),
            ClusterId = settings.Optional(SettingTable.ClusterId) is { } id
                ? ulong.Parse(id, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture)
                : 0,
            Protocol = ReadProtocol(settings),
            Gossip = Gossip(settings),
            JournalSegmentBytes = (long)settings.Number(SettingTable.JournalSegment) << 20,
            MemoryBytes = settings.Has(SettingTable.Memory) ? (long)settings.Number(SettingTable.Memory) << 20 : null,
            QuotaBytes = (long)settings.Number(SettingTable.Quota) << 20,
            IsQuotaGiven = settings.Has(SettingTable.Quota),
            CompactsForQuota = settings.Text(SettingTable.QuotaCompaction) == "true",
            RetainedTime = settings.Text(SettingTable.AutoCompactionMode) == SettingTable.Periodic ? RetainedTime(settings) : TimeSpan.Zero,
            RetainedRevisions = settings.Text(SettingTable.AutoCompactionMode) == SettingTable.Revision
                ? settings.Number(SettingTable.AutoCompactionRetention)
                : 0,
            WatchProgressNotifyInterval = DurationText.Parse(settings.Text(SettingTable.WatchProgressNotifyInterval)),
            MaxTxnOps = settings.Number(SettingTable.MaxTxnOps),
            MaxRequestBytes = settings.Number(SettingTable.MaxRequestBytes),
            SlowCallTime = DurationText.Parse(settings.Text(SettingTable.SlowCallTime)) is { Ticks: > 0 } slow ? slow : null,
            LogLevel = Enum.Parse<LogLevel>(settings.Text(SettingTable.LogLevel), ignoreCase: true),
            LogFormat = Enum.Parse<LogFormat>(settings.Text(SettingTable.LogFormat), ignoreCase: true),
        };
    }

    private static ProtocolOptions ReadProtocol(GivenSettings settings) => new()
    {
        JoinOnly = settings.Text(SettingTable.JoinOnly) == "true",
        ReplaceAfterMilliseconds = settings.Number(SettingTable.ReplaceAfter) * 1_000,
        PreferredLeaders = settings.Items(SettingTable.PreferredLeaders),
        HeartbeatMilliseconds = settings.Number(SettingTable.Heartbeat),
        ElectionMinimumMilliseconds = settings.Number(SettingTable.ElectionMinimum),
        ElectionMaximumMilliseconds = settings.Number(SettingTable.ElectionMaximum),

        // An idle leader hears from the acceptors only once for each heartbeat.
        QuorumTimeoutMilliseconds = Math.Max(
            new ProtocolOptions().QuorumTimeoutMilliseconds, settings.Number(SettingTable.ElectionMinimum)),
        SnapshotBytes = (long)settings.Number(SettingTable.Snapshot) << 20,
        Values = settings.Has(SettingTable.ValueCache)
            ? new() { CacheBytes = (long)settings.Number(SettingTable.ValueCache) << 20 }
            : new(),
        SnapshotSlots = settings.Number(SettingTable.Snapshot) << SlotsPerMebibyteBits,
        TrimCopies = settings.Has(SettingTable.TrimCopies) ? settings.Number(SettingTable.TrimCopies) : DefaultTrimCopies(settings),
        TrimCopiesFollowCluster = !settings.Has(SettingTable.TrimCopies),
        TrimsWithFewerCopiesWhenFull = settings.Text(SettingTable.TrimWithFewerCopies) == "true",
    };

    private static GossipOptions Gossip(GivenSettings settings) => new()
    {
        ProbeIntervalMilliseconds = settings.Number(SettingTable.GossipProbeInterval),
        AckTimeoutMilliseconds = settings.Number(SettingTable.GossipAckTimeout),
        IndirectProbes = settings.Number(SettingTable.GossipIndirectProbes),
        SuspicionMultiplier = settings.Number(SettingTable.GossipSuspicionMultiplier),
    };

    // Advertise https only once plaintext is disallowed: clients that take their endpoints from the member list may have no CA yet.
    private static IReadOnlyList<string> ClientUrls(GivenSettings settings, string host, TlsOptions tls)
    {
        if (settings.Items(SettingTable.AdvertiseClientUrls) is [_, ..] configured)
        {
            return configured;
        }

        if (settings.HasRole(Role.Client) && tls.Server is not null && !tls.AllowsPlain(PortKind.Client))
        {
            return [$"https://{ClientAddress(settings, host)}"];
        }

        return [];
    }

    private static string ClientAddress(GivenSettings settings, string host) => settings.Items(SettingTable.AdvertiseClientUrls)
        .Select(url => url.Split("://", 2)).Where(url => url[0] is "http" or "https").Select(url => url[1])
        .Concat(settings.ClientPorts().Select(port => $"{host}:{port}"))
        .FirstOrDefault("");

    private static NodeListener[] Listeners(GivenSettings settings)
    {
        var address = IPAddress.Parse(settings.Text(SettingTable.ListenAddress));
        var clientPorts = settings.HasRole(Role.Client) ? settings.ClientPorts() : [];
        int[] metricsPorts = settings.Has(SettingTable.MetricsPort) ? [settings.Number(SettingTable.MetricsPort)] : [];
        return
        [
            new(new IPEndPoint(address, settings.Number(SettingTable.WebPort)), PortServices.Web),
            new(new IPEndPoint(address, settings.Number(SettingTable.PeerPort)), PortServices.Peers),
            .. clientPorts.Select(port => new NodeListener(new IPEndPoint(address, port), PortServices.Clients)),
            .. metricsPorts.Select(port => new NodeListener(new IPEndPoint(address, port), PortServices.Metrics)),
        ];
    }

    private static TimeSpan RetainedTime(GivenSettings settings)
    {
        var text = settings.Text(SettingTable.AutoCompactionRetention);
        if (RetentionText.TryParseNumber(text, out var hours))
        {
            return TimeSpan.FromHours(hours);
        }

        if (RetentionText.TryParseDuration(text, out var duration))
        {
            return duration;
        }

        throw new FormatException(text);
    }

    // How many learners' snapshots must cover a slot before the log is trimmed: 1 if the settings name no other node, otherwise 2. The
    // leader adjusts this to the cluster (TrimCopyRule).
    private static int DefaultTrimCopies(GivenSettings settings)
    {
        var name = settings.Text(SettingTable.Name);
        var known = settings.Endpoints(SettingTable.Acceptors).Concat(settings.Endpoints(SettingTable.Peers));
        return known.All(node => node.Name == name) ? 1 : 2;
    }
}
