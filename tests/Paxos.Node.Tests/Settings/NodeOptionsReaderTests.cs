using Microsoft.Extensions.Logging;
using Paxos.Consensus.Gossip;
using Paxos.Node.Settings;
using Paxos.Primitives;
using Paxos.Serving;

namespace Paxos.Node.Tests.Settings;

public sealed class NodeOptionsReaderTests
{
    private const string Acceptors = "a1=127.0.0.1:7004,a2=127.0.0.1:7005,a3=127.0.0.1:7006";

    private static readonly IReadOnlyDictionary<string, string> Nothing = new Dictionary<string, string>();

    [Fact]
    public void The_least_that_a_proposer_needs_gives_the_documented_defaults()
    {
        var options = Valid($"--name p1 --role proposer --acceptors {Acceptors}");

        Assert.Equal("p1", options.Name);
        Assert.Equal([Role.Proposer], options.Roles);
        Assert.Equal("127.0.0.1:7000", options.PeerAddress);
        Assert.Equal("127.0.0.1:8000", options.WebAddress);
        Assert.Equal(string.Empty, options.ClientAddress);
        Assert.Null(options.Data);
        Assert.Equal(["a1", "a2", "a3"], options.Acceptors.Select(node => node.Name));
        Assert.Equal(new ProtocolOptions { TrimCopiesFollowCluster = true }, options.Protocol);
        Assert.Equal(new GossipOptions(), options.Gossip);
        Assert.Equal(64 << 20, options.JournalSegmentBytes);
        Assert.Equal(LogLevel.Information, options.LogLevel);
        Assert.Equal(LogFormat.Text, options.LogFormat);
    }

    [Fact]
    public void Applications_may_have_several_ports_and_other_nodes_learn_the_first()
    {
        var options = Valid($"--name c1 --role client --client-ports 6001,2379 --acceptors {Acceptors}");

        Assert.Equal(
            ["127.0.0.1:6001", "127.0.0.1:2379"],
            options.Listeners.Where(listener => listener.Services == PortServices.Clients).Select(listener => $"{listener.EndPoint}"));
        Assert.Equal("127.0.0.1:6001", options.ClientAddress);
    }

    [Theory]
    [InlineData("--restore-from /a", "", true)]
    [InlineData("", "PAXOS_RESTORE_FROM", true)]
    [InlineData("", "PAXOS_BEGIN_FROM", true)]
    [InlineData("", "PAXOS_RESTORE_FROM PAXOS_BEGIN_FROM", false)]
    public void The_restore_source_is_given_under_one_of_its_two_names(string flags, string variables, bool isValid)
    {
        var arguments = Split($"--name l1 --role learner --data /d --acceptors {Acceptors} {flags}");

        var options = NodeOptionsReader.Read(arguments, Split(variables).ToDictionary(name => name, _ => "/a"), out var errors);

        Assert.Equal(isValid ? "/a" : null, options?.RestoreFrom?.Access.Location.Path);
        Assert.Equal(isValid ? 0 : 1, errors.Count(error => error.Contains("must be given once", StringComparison.Ordinal)));
    }

    [Fact]
    public void Roles_are_ordered_whatever_the_order_given()
    {
        var options = Valid($"--name a1 --role client,learner,acceptor,proposer --data x --acceptors {Acceptors}");

        Assert.Equal([Role.Proposer, Role.Acceptor, Role.Learner, Role.Client], options.Roles);
        Assert.Equal("127.0.0.1:6001", options.ClientAddress);
    }

    [Fact]
    public void The_command_line_beats_the_environment_which_beats_the_file_which_beats_the_default()
    {
        using var file = new SettingsFile("webPort: 1001\npeerPort: 1002\nlogLevel: debug\nacceptors: [a1=h:1]\n");
        var environment = new Dictionary<string, string>
        {
            ["PAXOS_WEB_PORT"] = "2001",
            ["PAXOS_PEER_PORT"] = "2002",
            ["PAXOS_CONFIG"] = file.Path,
            ["PAXOS_ENDPOINTS"] = "paxosctl's own",
        };

        var options = NodeOptionsReader.Read(
            ["--name", "p1", "--role", "proposer", "--web-port", "3001"], environment, out var mistakes);

        Assert.Empty(mistakes);
        Assert.Equal("127.0.0.1:3001", options!.WebAddress);
        Assert.Equal("127.0.0.1:2002", options.PeerAddress);
        Assert.Equal(LogLevel.Debug, options.LogLevel);
        Assert.Equal(500, options.Protocol.ElectionMinimumMilliseconds);
    }

    [Fact]
    public void A_list_may_be_a_sequence_or_a_text_with_commas_or_an_option_given_twice()
    {
        using var file = new SettingsFile($"acceptors:\n  - a1=h:1\n  - a2=h:2\npeers: p1=h:3, p2=h:4\n");

        var fromFile = Valid($"--name p1 --role proposer --config {file.Path}");
        var fromOptions = Valid("--name p1 --role proposer --acceptors a1=h:1 --acceptors a2=h:2");

        Assert.Equal(["a1", "a2"], fromFile.Acceptors.Select(node => node.Name));
        Assert.Equal(["p1", "p2"], fromFile.Peers.Select(node => node.Name));
        Assert.Equal(["a1", "a2"], fromOptions.Acceptors.Select(node => node.Name));
    }

    [Fact]
    public void Gossip_goes_by_its_settings()
    {
        var options = Valid(
            $"--name p1 --role proposer --acceptors {Acceptors} --gossip-probe-interval-milliseconds 1000 "
            + "--gossip-ack-timeout-milliseconds 300 --gossip-indirect-probes 3 --gossip-suspicion-multiplier 5");

        Assert.Equal(
            new GossipOptions
            {
                ProbeIntervalMilliseconds = 1_000,
                AckTimeoutMilliseconds = 300,
                IndirectProbes = 3,
                SuspicionMultiplier = 5,
            },
            options.Gossip);
        options.Gossip.Check();
    }

    [Theory]
    [InlineData("", 0, 0)]
    [InlineData("--auto-compaction-retention 0", 0, 0)]
    [InlineData("--auto-compaction-retention 0s", 0, 0)]
    [InlineData("--auto-compaction-retention 8", 8 * 3_600, 0)]
    [InlineData("--auto-compaction-retention 30m", 1_800, 0)]
    [InlineData("--auto-compaction-retention 1h30m", 5_400, 0)]
    [InlineData("--auto-compaction-retention=1.5h --auto-compaction-mode=periodic", 5_400, 0)]
    [InlineData("--auto-compaction-mode revision --auto-compaction-retention 1000", 0, 1_000)]
    [InlineData("--auto-compaction-mode revision", 0, 0)]
    public void History_is_kept_as_etcds_own_settings_say(string arguments, int seconds, int revisions)
    {
        var options = Valid($"--name p1 --role proposer --acceptors {Acceptors} {arguments}");

        Assert.Equal(TimeSpan.FromSeconds(seconds), options.RetainedTime);
        Assert.Equal(revisions, options.RetainedRevisions);
    }

    [Fact]
    public void History_is_compacted_for_writes_unless_it_must_be_kept()
    {
        Assert.True(Valid($"--name p1 --role proposer --acceptors {Acceptors}").CompactsForQuota);
        Assert.False(Valid($"--name p1 --role proposer --acceptors {Acceptors} --quota-compaction false").CompactsForQuota);
    }

    [Theory]
    [InlineData("", false)]
    [InlineData(" --trim-with-fewer-copies true", true)]
    public void Trimming_gives_up_a_copy_only_if_the_owner_allows_it(string given, bool expected) =>
        Assert.Equal(expected, Valid($"--name p1 --role proposer --acceptors {Acceptors}{given}").Protocol.TrimsWithFewerCopiesWhenFull);

    [Fact]
    public void Preferred_leaders_keep_their_order() => Assert.Equal(
        ["p3", "p1"], Valid($"--name p1 --role proposer --acceptors {Acceptors} --preferred-leaders p3,p1").Protocol.PreferredLeaders);

    [Fact]
    public void An_IPv6_address_is_in_brackets_before_a_port()
    {
        var options = Valid("--name p1 --role proposer --acceptors a1=[::1]:1 --listen-address [::] --advertise-address ::1");

        Assert.Equal("[::1]:7000", options.PeerAddress);
        Assert.Equal("[::1]:1", options.Acceptors[0].Address);
    }

    [Theory]
    [InlineData("--role proposer --acceptors a1=h:1", "name is missing: give --name, PAXOS_NAME, or 'name'")]
    [InlineData("--name p1 --acceptors a1=h:1", "role is missing")]
    [InlineData("--name p1 --role proposer", "acceptors is missing")]
    [InlineData("--name P1 --role proposer --acceptors a1=h:1", "name must be 1 to 63 lower-case letters")]
    [InlineData("--name p1 --role boss --acceptors a1=h:1", "role must be proposer, acceptor, learner or client. It is \"boss\"")]
    [InlineData("--name p1 --role proposer,proposer --acceptors a1=h:1", "role must not contain duplicates")]
    [InlineData("--name p1 --role proposer --acceptors a1", "acceptors must be name=host:port")]
    [InlineData("--name p1 --role proposer --acceptors a1=h:70000", "acceptors must be name=host:port")]
    [InlineData("--name p1 --role proposer --acceptors a1=::1:70", "acceptors must be name=host:port")]
    [InlineData("--name p1 --role proposer --acceptors a1=h:1,a1=h:2", "'a1' has h:1 and h:2")]
    [InlineData("--name p1 --role proposer --acceptors a1=h:1 --peers a1=h:2", "'a1' has h:1 and h:2")]
    [InlineData("--name a1 --role proposer --acceptors a1=h:1", "acceptors must not name this node, 'a1'")]
    [InlineData(
        "--name p1 --role proposer --acceptors a1=h:1 --web-port 80a", "web-port must be a whole number from 1 to 65535. It is \"80a\"")]
    [InlineData(
        "--name p1 --role proposer --acceptors a1=h:1 --web-port 0", "web-port must be a whole number from 1 to 65535. It is \"0\"")]
    [InlineData("--name p1 --role proposer --acceptors a1=h:1 --web-port 7000", "web-port and peer-port must differ")]
    [InlineData("--name p1 --role proposer --acceptors a1=h:1 --web-port 1 --web-port 2", "--web-port must be given once")]
    [InlineData("--name p1 --role proposer --acceptors a1=h:1 --web-port", "--web-port needs a value")]
    [InlineData("--name p1 --role proposer --acceptors a1=h:1 --web-prt 1",
        "Unknown argument '--web-prt' (command line). Did you mean '--web-port'?")]
    [InlineData("--name p1 --role proposer --acceptors a1=h:1 extra", "Unknown argument 'extra'")]
    [InlineData("--name p1 --role proposer --acceptors a1=h:1 --data d", "data must not be given")]
    [InlineData("--name l1 --role learner --acceptors a1=h:1", "data is missing: the roles acceptor and learner store data")]
    [InlineData("--name p1 --role proposer --acceptors a1=h:1 --client-ports 1", "client-ports must not be given")]
    [InlineData("--name p1 --role proposer --acceptors a1=h:1 --listen-address here", "listen-address must be an IPv4 or IPv6 address")]
    [InlineData("--name p1 --role proposer --acceptors a1=h:1 --listen-address 0.0.0.0", "advertise-address is missing")]
    [InlineData("--name p1 --role proposer --acceptors a1=h:1 --advertise-address 0.0.0.0", "advertise-address must be a host name")]
    [InlineData("--name p1 --role proposer --acceptors a1=h:1 --cluster-id 12", "cluster-id must be 16 hexadecimal digits")]
    [InlineData("--name p1 --role proposer --acceptors a1=h:1 --cluster-id 0000000000000000", "that are not all 0")]
    [InlineData("--name p1 --role proposer --acceptors a1=h:1 --heartbeat-milliseconds 200", "at least four times heartbeat-milliseconds")]
    [InlineData("--name p1 --role proposer --acceptors a1=h:1 --election-maximum-milliseconds 500",
        "must be above election-minimum-milliseconds. They are 500 and 500")]
    [InlineData("--name p1 --role proposer --acceptors a1=h:1 --journal-segment-mebibytes 1",
        "journal-segment-mebibytes must be a whole number from 4")]
    [InlineData("--name p1 --role proposer --acceptors a1=h:1 --gossip-probe-interval-milliseconds 49",
        "gossip-probe-interval-milliseconds must be a whole number from 50 to 10000. It is \"49\"")]
    [InlineData("--name p1 --role proposer --acceptors a1=h:1 --gossip-ack-timeout-milliseconds 500",
        "must be below gossip-probe-interval-milliseconds, so that others can still try within the interval. They are 500 and 500")]
    [InlineData("--name p1 --role proposer --acceptors a1=h:1 --gossip-indirect-probes 17",
        "gossip-indirect-probes must be a whole number from 0 to 16")]
    [InlineData("--name p1 --role proposer --acceptors a1=h:1 --gossip-suspicion-multiplier 0",
        "gossip-suspicion-multiplier must be a whole number from 1 to 20")]
    [InlineData("--name p1 --role proposer --acceptors a1=h:1 --quota-compaction never", "quota-compaction must be true or false")]
    [InlineData(
        "--name p1 --role proposer --acceptors a1=h:1 --auto-compaction-mode hourly", "auto-compaction-mode must be periodic or revision")]
    [InlineData("--name p1 --role proposer --acceptors a1=h:1 --auto-compaction-retention 1d", "such as 30m or 1h30m. It is \"1d\"")]
    [InlineData("--name p1 --role proposer --acceptors a1=h:1 --auto-compaction-retention -1",
        "auto-compaction-retention must be a whole number from 0")]
    [InlineData("--name p1 --role proposer --acceptors a1=h:1 --auto-compaction-retention 10ms", "a duration from 1s to 87600h")]
    [InlineData("--name p1 --role proposer --acceptors a1=h:1 --auto-compaction-retention 1h30", "a duration from 1s to 87600h")]
    [InlineData("--name p1 --role proposer --acceptors a1=h:1 --auto-compaction-retention 90000",
        "at most 87600 hours while auto-compaction-mode is periodic")]
    [InlineData("--name p1 --role proposer --acceptors a1=h:1 --auto-compaction-mode revision --auto-compaction-retention 1h",
        "a number of revisions while auto-compaction-mode is revision. It is \"1h\"")]
    [InlineData("--name p1 --role proposer --acceptors a1=h:1 --log-level loud",
        "log-level must be trace, debug, information, warning, error or critical")]
    [InlineData("--name p1 --role proposer --acceptors a1=h:1 --log-format xml", "log-format must be text or json")]
    [InlineData("--name p1 --role proposer --acceptors a1=h:1 --config /nowhere/at-all.yaml", "config must be a file that can be read")]
    public void A_wrong_setting_is_named_with_its_value_and_its_rule(string arguments, string expected)
    {
        var options = NodeOptionsReader.Read(Split(arguments), Nothing, out var mistakes);

        Assert.Null(options);
        Assert.Contains(mistakes, mistake => mistake.Contains(expected, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("webport: 1", "line 1, column 1", "Unknown key 'webport'", "Did you mean 'webPort'?")]
    [InlineData("logLevel: debug\n\nfoo: 1", "line 3, column 1", "Unknown key 'foo'", "lists all")]
    [InlineData("config: other.yaml", "line 1, column 1", "Unknown key 'config'", "")]
    [InlineData("logLevel: info", "line 1, column 11", "log-level must be trace", "It is \"info\"")]
    [InlineData("webPort: [1, 2]", "line 1, column 10", "'webPort' must be one text or number", "")]
    [InlineData("acceptors: {a: b}", "line 1, column 12", "'acceptors' must be a sequence of texts", "")]
    [InlineData("- a\n- b", "line 1, column 1", "one mapping of settings", "")]
    [InlineData("webPort: 1\nwebPort: 2", "line 2", "must be given once", "")]
    [InlineData("a: [", "column", "this is not YAML", "")]
    public void An_error_in_the_file_is_reported_with_its_place(string text, string place, string problem, string hint)
    {
        using var file = new SettingsFile(text);

        var options = NodeOptionsReader.Read(
            Split($"--name p1 --role proposer --acceptors a1=h:1 --config {file.Path}"), Nothing, out var mistakes);

        Assert.Null(options);
        var mistake = Assert.Single(mistakes);
        Assert.Contains(place, mistake, StringComparison.Ordinal);
        Assert.Contains(problem, mistake, StringComparison.OrdinalIgnoreCase);
        Assert.Contains(hint, mistake, StringComparison.Ordinal);
    }

    [Fact]
    public void An_unknown_variable_with_our_prefix_is_an_error()
    {
        var environment = new Dictionary<string, string> { ["PAXOS_WEBPORT"] = "1" };

        NodeOptionsReader.Read(Split("--name p1 --role proposer --acceptors a1=h:1"), environment, out var mistakes);

        Assert.Equal(["Unknown setting 'PAXOS_WEBPORT' (environment). Did you mean 'PAXOS_WEB_PORT'?"], mistakes);
    }

    [Fact]
    public void All_errors_are_reported_at_once()
    {
        NodeOptionsReader.Read(Split("--name P --role x --web-port y"), Nothing, out var mistakes);

        Assert.Equal(4, mistakes.Count);
    }

    [Theory]
    [InlineData("", false, 30_000)]
    [InlineData("--join-only", true, 30_000)]
    [InlineData("--join-only true --replace-after-seconds 0", true, 0)]
    [InlineData("--join-only=false --replace-after-seconds 86400", false, 86_400_000)]
    public void Joining_and_replacing_reach_the_protocol(string given, bool joinOnly, int milliseconds)
    {
        var protocol = Valid($"{given} --name a4 --role acceptor --data x --acceptors {Acceptors}").Protocol;

        Assert.Equal(
            new ProtocolOptions { JoinOnly = joinOnly, ReplaceAfterMilliseconds = milliseconds, TrimCopiesFollowCluster = true }, protocol);
    }

    [Theory]
    [InlineData("--join-only", "maybe", "true or false")]
    [InlineData("--replace-after-seconds", "30s", "from 0 to 86400")]
    [InlineData("--replace-after-seconds", "86401", "from 0 to 86400")]
    public void A_wrong_value_for_joining_or_replacing_is_named_with_its_rule(string option, string value, string rule)
    {
        NodeOptionsReader.Read(Split($"--name p1 --role proposer --acceptors {Acceptors} {option} {value}"), Nothing, out var mistakes);

        Assert.Matches($"{option[2..]}.*{rule}.*{value}", Assert.Single(mistakes));
    }

    private static NodeOptions Valid(string arguments)
    {
        var options = NodeOptionsReader.Read(Split(arguments), Nothing, out var mistakes);
        Assert.Empty(mistakes);
        return options!;
    }

    private static string[] Split(string arguments) => arguments.Split(' ', StringSplitOptions.RemoveEmptyEntries);
}
