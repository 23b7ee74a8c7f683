using System.Net;
using System.Text;
using Paxos.Node.Settings;
using Paxos.Node.Settings.Etcd;

namespace Paxos.Node.Tests.Settings.Etcd;

/// <summary>A start is written as in a shell: the variables, then the arguments.</summary>
public sealed class EtcdOptionsReaderTests : IDisposable
{
    private readonly string folder = Directory.CreateTempSubdirectory().FullName;

    public void Dispose() => Directory.Delete(folder, recursive: true);

    [Fact]
    public void Without_flags_it_is_a_single_member_with_etcds_defaults()
    {
        var options = Read("");

        Assert.Equal(("default", "default.etcd/member", 4), (options.Name, options.Data, options.Roles.Count));
        Assert.Equal(["127.0.0.1:2380 Peers", "127.0.0.1:2379 Web, Clients"], Listeners(options));
        Assert.Equal(["default=localhost:2380"], Members(options));
        Assert.Equal(["http://localhost:2379"], options.AdvertiseClientUrls);
        Assert.Equal((2L << 30, false, false), (options.QuotaBytes, options.CompactsForQuota, options.Protocol.JoinOnly));
        Assert.Equal((1_000, 2_000), (options.Protocol.ElectionMinimumMilliseconds, options.Protocol.ElectionMaximumMilliseconds));
        Assert.Empty(options.Warnings);
    }

    [Theory]
    [InlineData("--max-txn-ops=16")]
    [InlineData("-max-txn-ops 0x10 --")]
    [InlineData("--max-txn-ops 1 --debug --max-txn-ops 020")]
    [InlineData("ETCD_MAX_TXN_OPS=16 ETCD_CERT_FILE= ETCD_AUTO_TLS=0")]
    [InlineData("PAXOS_MAX_TXN_OPS=16")]
    [InlineData("PAXOS_MAX_TXN_OPS=1 --max-txn-ops=16")]
    public void Values_are_read_as_Go_reads_them_from_the_source_with_the_highest_precedence(string start) =>
        Assert.Equal(16, Read(start).MaxTxnOps);

    [Fact]
    public void Honoured_flags_reach_the_options()
    {
        var options = Read("--quota-backend-bytes=53249 --experimental-watch-progress-notify-interval=5s --max-request-bytes=4096 "
            + "--auto-compaction-mode=revision --auto-compaction-retention=7 --grpc-keepalive-interval=1m30s --grpc-keepalive-timeout=0 "
            + "--heartbeat-interval=50 --election-timeout=300 --log-level=warn --log-format=console --log-outputs=default,stderr,a.log");

        Assert.Equal((53_249L, 4_096, 7), (options.QuotaBytes, options.MaxRequestBytes, options.RetainedRevisions));
        Assert.Equal(5, options.WatchProgressNotifyInterval.TotalSeconds);
        Assert.Equal((TimeSpan.FromSeconds(90), TimeSpan.Zero), (options.KeepAliveInterval, options.KeepAliveTimeout));
        Assert.Equal((50, 600), (options.Protocol.HeartbeatMilliseconds, options.Protocol.ElectionMaximumMilliseconds));
        Assert.Equal("Warning Text stderr,a.log", $"{options.LogLevel} {options.LogFormat} {string.Join(',', options.LogOutputs)}");
        Assert.Equal(0, Read("--quota-backend-bytes -1").QuotaBytes);
    }

    [Fact]
    public void Each_listen_URL_serves_its_own_kind()
    {
        var options = Read("PAXOS_WEB_PORT=8000 --listen-peer-urls=http://127.0.0.2:1 --enable-grpc-gateway=false "
            + "--listen-client-urls=http://localhost:2,http://127.0.0.1:2,http://[::1]:2,unix://a:1 "
            + "--listen-client-http-urls=http://127.0.0.3:2 --listen-metrics-urls=http://127.0.0.1:3");

        Assert.Equal(
            ["127.0.0.2:1 Peers", "127.0.0.3:2 Web, Health", "127.0.0.1:2 Grpc", "[::1]:2 Grpc", "a:1 Grpc", "127.0.0.1:3 Health",
                "127.0.0.1:8000 Web"],
            Listeners(options));
        Assert.Equal(("127.0.0.2:1", "localhost:2", "127.0.0.3:2"), (options.PeerAddress, options.ClientAddress, options.WebAddress));
    }

    [Fact]
    public void Port_0_on_all_addresses_is_advertised_as_a_free_port_of_loopback()
    {
        var options = Read("--listen-peer-urls=http://0.0.0.0:0 --initial-advertise-peer-urls=http://0.0.0.0:0");

        Assert.Equal($"127.0.0.1:{((IPEndPoint)options.Listeners[0].EndPoint).Port}", options.PeerAddress);
    }

    [Theory]
    [InlineData("--data-dri=x", "not defined: -data-dri. Did you mean '--data-dir'?")]
    [InlineData("--name", "--name needs a value")]
    [InlineData("--debug false", "'false' is not a valid flag")]
    [InlineData("grpc-proxy start", "paxos-node --role client")]
    [InlineData("--snapshot-count=many", "must be a whole number. It is \"many\"")]
    [InlineData("--max-txn-ops=", "must be a whole number")]
    [InlineData("--heartbeat-interval=0", "must be above 0")]
    [InlineData("--grpc-keepalive-timeout=5", "a duration with its unit")]
    [InlineData("--memory-mlock --experimental-memory-mlock", "at the same time")]
    [InlineData("ETCD_NAME=a --name=b", "ETCD_NAME conflicts with --name")]
    [InlineData("PAXOS_DATA=/x", "etcd's flags decide it")]
    [InlineData("PAXOS_JOURNAL_SEGMENT_MEBIBYTES=15 --max-request-bytes=33554432", "They are 15 and 4000000")]
    [InlineData("--election-timeout=499", "at least five times")]
    [InlineData("--initial-cluster-state=old", "new or existing")]
    [InlineData("--initial-cluster-state=existing", "the members to join")]
    [InlineData("--auto-compaction-retention=1d", "It is \"1d\"")]
    [InlineData("--listen-client-urls=,", "at least one URL")]
    [InlineData("--listen-client-urls=http://host:1", "an IP address or localhost")]
    [InlineData("--listen-client-urls=http://localhost:1/", "without a path")]
    [InlineData("--listen-client-urls=http://localhost:2380", "no other --listen flag")]
    [InlineData("--listen-peer-urls=unix:///a", "unix://name:port")]
    [InlineData("--listen-peer-urls=unix://a:1,http://localhost:1", "either all peer URLs")]
    [InlineData("--initial-cluster=default=unix://a:1", "either all peer URLs")]
    [InlineData("--initial-cluster=http://a:1", "NAME=URL")]
    [InlineData("--initial-cluster=a=http://a:1", "has this member")]
    [InlineData("--initial-cluster=default=http://a:1,b=http://a:1", "the same URL")]
    [InlineData("--initial-cluster=default=http://a:1 --initial-advertise-peer-urls=http://a:2", "http://a:2")]
    [InlineData("--initial-cluster=default=https://a:1", "(--peer-cert-file, --peer-key-file) must be provided")]
    [InlineData("--listen-metrics-urls=unixs://a", "must be provided for metrics secure url")]
    [InlineData("--listen-client-urls=unixs://a --cert-file=c", "--key-file is missing")]
    [InlineData("--listen-client-urls=unixs://a --cert-file=c --key-file=k --client-cert-auth", "--trusted-ca-file is missing")]
    [InlineData("--listen-client-urls=unixs://a --auto-tls --self-signed-cert-validity=0", "at least 1 year")]
    [InlineData("--auth-token=jwt,ttl=soon", "simple, or jwt")]
    [InlineData("--discovery-srv=example.com", "Use --discovery-token")]
    [InlineData("--proxy=on", "--role client")]
    [InlineData("--config-file=/", "that is a folder")]
    public void An_error_is_named_with_its_rule(string start, string expected) =>
        Assert.Contains(expected, Mistake(start), StringComparison.Ordinal);

    [Theory]
    [InlineData("--snapshot-count=1 --snapshot-count=2 --max-wals=5", "No effect: --snapshot-count (command line), --max-wals")]
    [InlineData("--cert-file=c --key-file=k", "No client URL is https")]
    [InlineData("--listen-peer-urls=https://localhost:1 --peer-auto-tls", "does not authenticate")]
    [InlineData("--bcrypt-cost=32", "--bcrypt-cost is not used")]
    [InlineData("ETCD_DATADIR=x", "Did you mean 'ETCD_DATA_DIR'?")]
    [InlineData("ETCD_VERSION=3.5.1", "ETCD_VERSION is not used")]
    [InlineData("--heartbeat-interval=1", "uses 10")]
    [InlineData("--max-txn-ops=0", "--max-txn-ops")]
    [InlineData("--max-request-bytes=0", "--max-request-bytes")]
    [InlineData("--auto-compaction-mode=revision --auto-compaction-retention=5m", "5m")]
    [InlineData("--auto-compaction-retention=100000", "100000")]
    [InlineData("--auto-compaction-retention=500ms", "uses 1s")]
    [InlineData("--auto-compaction-mode=off", "--auto-compaction-mode")]
    [InlineData("--watch-progress-notify-interval=48h", "48h")]
    [InlineData("--grpc-keepalive-interval=9000h", "9000h")]
    [InlineData("--force-new-cluster", "--force-new-cluster")]
    [InlineData("--force-new-cluster --initial-cluster=default=http://a:1,b=http://b:1", "--force-new-cluster")]
    [InlineData("--enable-log-rotation", "--enable-log-rotation")]
    [InlineData("--listen-client-urls=unixs://a --cert-file=c --key-file=k --client-crl-file=l", "--client-crl-file")]
    [InlineData("--listen-peer-urls=https://localhost:1 --peer-cert-file=c --peer-key-file=k --peer-cert-allowed-cn=a", "allowed-cn")]
    [InlineData("ETCD_EXPERIMENTAL_MAX_TXN_OPS=1 ETCD_MAX_TXN_OPS=2", "ETCD_EXPERIMENTAL_MAX_TXN_OPS")]
    [InlineData("ETCD_EXPERIMENTAL_MAX_TXN_OPS=1 --max-txn-ops=2", "ETCD_EXPERIMENTAL_MAX_TXN_OPS")]
    [InlineData("ETCD_ENABLE_V2=yes", "ETCD_ENABLE_V2")]
    [InlineData("ETCD_DEBUG=yes", "ETCD_DEBUG")]
    [InlineData("ETCD_PROXY=http://proxy:3128", "ETCD_PROXY")]
    [InlineData("ETCD_ROOT_PASSWORD=a ETCD_ROOT_PASSWORD_FILE=b", "ETCD_ROOT_PASSWORD is")]
    public void What_is_not_used_as_given_gets_one_warning(string start, string expected) =>
        Assert.Contains(expected, Assert.Single(Read(start).Warnings), StringComparison.Ordinal);

    [Theory]
    [InlineData("unix:/run/etcd.sock", "/run/etcd.sock")]
    [InlineData("unix:etcd.sock", "etcd.sock")]
    public void A_socket_needs_no_two_slashes(string url, string path) =>
        Assert.Equal($"{Read($"--listen-client-urls={url}").Listeners[1].EndPoint}", path);

    [Fact]
    public void The_members_in_the_data_folder_need_no_discovery_and_cannot_be_forced_out()
    {
        var member = Directory.CreateDirectory($"{folder}/member").FullName;
        MembersFile.Write(member, ["default=a:1"]);
        Assert.Single(Read($"--data-dir={folder} --force-new-cluster").Warnings);
        MembersFile.Write(member, ["default=a:1", "b=b:1"]);

        var warning = Assert.Single(Read($"--data-dir={folder} --discovery-srv=a").Warnings);

        Assert.Contains("--discovery-srv", warning, StringComparison.Ordinal);
        Assert.Contains("paxosctl rescue", Mistake($"--data-dir={folder} --force-new-cluster"), StringComparison.Ordinal);
    }

    [Fact]
    public void A_configuration_file_replaces_flags_and_variables()
    {
        const string Text = "name: filed\r\ndata-dir:\r\nwatch-progress-notify-interval: 5000000000\r\nlog-outputs: [stdout, a]\r\n"
            + "proxy: 'off'\r\nclient-transport-security:\r\n  cert-file:\r\n  auto-tls: no\r\n";
        File.WriteAllText($"{folder}/etcd.yml", Text, Encoding.Unicode);

        var options = Read($"ETCD_CONFIG_FILE={folder}/etcd.yml ETCD_DATA_DIR=other --max-txn-ops=1");

        Assert.Equal(
            ("filed.etcd/member", 128, 5.0),
            (options.Data, options.MaxTxnOps, options.WatchProgressNotifyInterval.TotalSeconds));
        Assert.Equal(["stdout", "a"], options.LogOutputs);
        Assert.EndsWith("--max-txn-ops, ETCD_DATA_DIR.", Assert.Single(options.Warnings), StringComparison.Ordinal);
    }

    [Fact]
    public void The_sections_of_the_file_secure_the_URLs_that_ask_for_it()
    {
        using var file = new SettingsFile("""
            listen-client-urls: https://localhost:1,http://localhost:1,http://localhost:2,unixs://a
            listen-peer-urls: https://localhost:3
            client-transport-security: {cert-file: c, key-file: k, trusted-ca-file: t}
            peer-transport-security:
              {cert-file: p, key-file: q, trusted-ca-file: r, allowed-cn: [a], client-cert-file: d, client-key-file: e}
            auth-token: jwt,sign-method=RS256,ttl=2m
            bcrypt-cost: 4
            """);

        var options = Read($"--config-file {file.Path}");

        Assert.Equal(
            [(true, false), (true, true), (false, true), (true, false)], options.Listeners.Select(it => (it.TakesTls, it.TakesPlaintext)));
        Assert.Equal(["https://localhost:1", "http://localhost:1", "http://localhost:2", "unixs://a"], options.AdvertiseClientUrls);
        Assert.True(options.Tls is { Server.RequiresCertificate: true, ClientCertAuth: false, AllowPlain: [] });
        Assert.True(options.Tls.Peer is { Certificate.Path: "p", Dialling.Key.Path: "e", AllowedCommonNames: ["a"] });
        Assert.Equal((TimeSpan.FromMinutes(2), 4), (options.AuthTokenTimeToLive, options.BcryptCost));
    }

    [Theory]
    [InlineData("discovery-config: {secure: {insecure-transport: 2}}", "--discovery-insecure-transport must be")]
    [InlineData("client-transport-security: [cert-file: a]", "must be a mapping")]
    [InlineData("name: {a: b}", "line 1, column 7")]
    public void The_file_is_checked_as_flags_are(string text, string expected)
    {
        using var file = new SettingsFile(text);

        Assert.Contains(expected, Mistake($"--config-file {file.Path}"), StringComparison.Ordinal);
    }

    [Fact]
    public void The_variables_of_member_add_give_a_node_that_only_joins()
    {
        var options = Read("ETCD_NAME=B ETCD_INITIAL_CLUSTER=a=http://a:1,a=http://a:2,=http://c:1,B=http://b:1 "
            + "ETCD_INITIAL_ADVERTISE_PEER_URLS=http://b:1 ETCD_INITIAL_CLUSTER_STATE=existing");

        Assert.Equal((true, "b:1", "B"), (options.Protocol.JoinOnly, options.PeerAddress, options.MemberNames[options.Name]));
        Assert.Equal(["a=a:1"], Members(options));
    }

    [Theory]
    [InlineData("", "b=b:1")]
    [InlineData("--initial-cluster=gone=http://gone:1 --initial-cluster-state=existing", "b=b:1")]
    [InlineData("--initial-cluster=b=http://moved:1", "b=moved:1")]
    public void A_restart_takes_the_members_from_the_data_folder(string flags, string other)
    {
        MembersFile.Write(Directory.CreateDirectory($"{folder}/member").FullName, ["a=a:2380", "b=b:1"]);

        Assert.Equal(["a=a:2380", other], Members(Read($"--name=a --data-dir={folder} {flags}")));
    }

    [Theory]
    [InlineData("", 300)]
    [InlineData("--auth-token-ttl=0", 300)]
    [InlineData("--auth-token-ttl=20", 20)]
    [InlineData("PAXOS_AUTH_TOKEN_TTL=86400", 86_400)]
    public void A_token_lasts_as_long_as_in_etcd(string start, int seconds) =>
        Assert.Equal(TimeSpan.FromSeconds(seconds), Read(start).AuthTokenTimeToLive);

    [Fact]
    public void Only_a_member_that_forms_a_cluster_requires_its_token()
    {
        const string Joining = "--initial-cluster=default=http://a:1,b=http://b:1 --initial-cluster-state=existing";
        MembersFile.Write(Directory.CreateDirectory($"{folder}/member").FullName, ["default=a:1"]);
        string[] starts = ["", $"--data-dir={folder}", $"{Joining} --initial-cluster-token=a", Joining];

        Assert.Equal([true, false, false, null], starts.Select(start => Read(start).Token?.IsRequired));
    }

    [Fact]
    public void A_damaged_list_of_members_gives_way_to_the_flags()
    {
        MembersFile.Write(Directory.CreateDirectory($"{folder}/member").FullName, ["a=a:1", "b"]);

        var options = Read($"--data-dir={folder}");

        Assert.Equal(["default=localhost:2380"], Members(options));
        Assert.Contains(MembersFile.Name, Assert.Single(options.Warnings), StringComparison.Ordinal);
    }

    [Fact]
    public void Every_name_becomes_a_label_of_its_own_that_never_changes()
    {
        string[] names = ["node-2", "Node.2", "node.2", "_", "nó", new('a', 200), new('a', 201)];

        var labels = names.Select(EtcdMembers.ToNodeName).ToArray();

        Assert.Equal(["node-2", "node-2-52a60ada"], labels[..2]);
        Assert.Distinct(labels);
        Assert.All(labels, label => Assert.True(SettingRule.Name.IsValid(label), label));
    }

    [Theory]
    [InlineData("ETCD_VOLUME_DIR=/no/volume ALLOW_NONE_AUTHENTICATION=yes", false)]
    [InlineData("ETCD_VOLUME_DIR=/no/volume ETCD_ROOT_PASSWORD=secret", false)]
    [InlineData("ETCD_VOLUME_DIR=/no/volume ETCD_ROOT_PASSWORD=secret --listen-client-urls=http://localhost:1", true)]
    [InlineData("ETCD_VOLUME_DIR=/no/volume ALLOW_NONE_AUTHENTICATION=no", true)]
    [InlineData("ALLOW_NONE_AUTHENTICATION=yes", true)]
    public void Only_a_set_up_for_Bitnamis_image_listens_on_all_addresses(string start, bool isLoopback)
    {
        var options = Read(start);

        Assert.Equal(isLoopback, IPAddress.IsLoopback(((IPEndPoint)options.Listeners[1].EndPoint).Address));
        Assert.Equal("default.etcd/member", options.Data);
        Assert.Empty(options.Warnings);
    }

    [Fact]
    public void A_volume_at_Bitnamis_path_gets_the_data_unless_a_flag_names_a_folder()
    {
        Assert.Equal($"{folder}/etcd/data/member", Read($"ETCD_VOLUME_DIR={folder}/etcd").Data);
        Assert.Equal("own/member", Read($"ETCD_VOLUME_DIR={folder}/etcd --data-dir=own").Data);
    }

    [Fact]
    public void Roots_password_counts_beside_a_configuration_file()
    {
        File.WriteAllText($"{folder}/etcd.yaml", "name: a");

        Assert.Equal("secret", Read($"ETCD_ROOT_PASSWORD=secret --config-file={folder}/etcd.yaml").RootPasswordVariable?.Value);
        Assert.Equal("/secret", Read($"ETCD_ROOT_PASSWORD_FILE=/secret --config-file={folder}/etcd.yaml").InitialRootPasswordFile);
    }

    [Theory]
    [InlineData("ETCD_ROOT_PASSWORD=a PAXOS_INITIAL_ROOT_PASSWORD_FILE=b")]
    [InlineData("ETCD_ROOT_PASSWORD= ETCD_VOLUME_DIR=/no/volume")]
    [InlineData("ETCD_START_FROM_SNAPSHOT=yes ETCD_VOLUME_DIR=/no/volume")]
    [InlineData("ETCD_CFG_CLIENT_CERT_AUTH=true ETCD_VOLUME_DIR=/no/volume")]
    [InlineData("ETCD_CLIENT_CERT_AUTH_FILE=/run/secrets/switch ETCD_VOLUME_DIR=/no/volume")]
    [InlineData("ETCD_CERT_FILE_FILE=/run/secrets/path ETCD_VOLUME_DIR=/no/volume")]
    [InlineData("ETCD_START_FROM_SNAPSHOT_FILE=/run/secrets/switch ETCD_VOLUME_DIR=/no/volume")]
    [InlineData("ETCD_CFG_PEER_CERT_FILE=/a ETCD_VOLUME_DIR=/no/volume")]
    [InlineData("ETCD_CFG_DATA_DIR=/data ETCD_VOLUME_DIR=/no/volume")]
    [InlineData("ETCD_CFG_INITIAL_CLUSTER=a=http://a:1 ETCD_VOLUME_DIR=/no/volume")]
    public void A_variable_of_Bitnami_that_cannot_be_followed_stops_the_start(string start) =>
        Assert.Contains(start.Split('=')[0], Mistake(start), StringComparison.Ordinal);

    [Theory]
    [InlineData("ETCD_CLUSTER_DOMAIN=etcd-headless ETCD_VOLUME_DIR=/no/volume")]
    [InlineData("ETCD_START_FROM_SNAPSHOT=no ETCD_VOLUME_DIR=/no/volume")]
    [InlineData("ETCD_ENDPOINTS=etcd:2379 ETCD_VOLUME_DIR=/no/volume")]
    [InlineData("ETCD_CFG_QUOTA_BACKEND_BYTES=1 ETCD_VOLUME_DIR=/no/volume")]
    [InlineData("ETCD_CONF_FILE=/etcd.yaml ETCD_VOLUME_DIR=/no/volume")]
    [InlineData("ETCD_PASSWORD=secret ETCD_VOLUME_DIR=/no/volume")]
    [InlineData("ETCD_DATADIR=/data ETCD_VOLUME_DIR=/no/volume")]
    [InlineData("ETCD_KEY_PREFIX=/app ETCD_VOLUME_DIR=/no/volume")]
    [InlineData("ETCD_CFG_CERT_FILE=/a")]
    public void Another_variable_gets_a_warning_and_so_does_any_outside_the_image(string start) =>
        Assert.Contains(start.Split('=')[0], Assert.Single(Read(start).Warnings), StringComparison.Ordinal);

    [Fact]
    public void The_switch_for_the_v2_API_gets_a_warning() =>
        Assert.Contains("ETCD_ENABLE_V2", Assert.Single(Read("ETCD_ENABLE_V2=true").Warnings), StringComparison.Ordinal);

    [Theory]
    [InlineData("0.0.0.0", false)]
    [InlineData("10.0.0.1", true)]
    public void A_first_member_waits_for_former_ones_only_if_they_can_have_its_address(string host, bool waits) =>
        Assert.Equal(waits, Read($"--listen-peer-urls=http://0.0.0.0:1 --initial-advertise-peer-urls=http://{host}:1").ExpectsPeers);

    private static IEnumerable<string> Listeners(NodeOptions options) => options.Listeners.Select(one => $"{one.EndPoint} {one.Services}");

    private static IEnumerable<string> Members(NodeOptions options) => options.Acceptors.Select(one => $"{one.Name}={one.Address}");

    private static NodeOptions Read(string start)
    {
        var (options, mistakes) = TryRead(start);
        Assert.Empty(mistakes);
        return options!;
    }

    private static string Mistake(string start)
    {
        var (options, mistakes) = TryRead(start);
        Assert.Null(options);
        return Assert.Single(mistakes);
    }

    private static (NodeOptions? Options, IReadOnlyList<string> Mistakes) TryRead(string start)
    {
        var words = start.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var environment = words.TakeWhile(word => char.IsUpper(word[0]))
            .Select(word => word.Split('=', 2)).ToDictionary(pair => pair[0], pair => pair[1]);
        var flags = new GivenFlags(words[environment.Count..], environment);
        return (EtcdOptionsReader.Read(flags, environment), flags.Errors.Messages);
    }
}
