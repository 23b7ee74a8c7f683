using System.Globalization;
using Paxos.Consensus.Log;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Reading;
using Paxos.Deployment.Resource;
using Paxos.Deployment.Schema;
using Paxos.Node.Settings;
using Paxos.Operator.Tests.Api;
using Paxos.Primitives;

namespace Paxos.Operator.Tests.Contract;

/// <summary>The resource and the node know nothing of each other; here their names, defaults and ranges are held equal.</summary>
public sealed class NodeSettingTests
{
    /// <summary>
    /// A node by itself keeps all history, as etcd does; a cluster of a newcomer must not be filled by it. A default for one of the
    /// other fields would change the pods of existing clusters. A node warns of a quota that it was given and cannot reach.
    /// </summary>
    private static readonly string[] DefaultsThatDiffer =
    [
        "spec.consensus.autoCompactionRetention", "spec.consensus.replaceAfterSeconds", "spec.consensus.watchProgressNotifyInterval",
        "spec.consensus.maxTxnOps", "spec.consensus.maxRequestBytes", "spec.page.showKeys", "spec.consensus.quotaMebibytes",
        "spec.page.public",
    ];

    public static TheoryData<string> Paths =>
        [.. PaxosCluster.Schema.Leaves().Where(leaf => leaf.Field.NodeSetting is not null).Select(leaf => leaf.Path)];

    [Theory]
    [MemberData(nameof(Paths))]
    public void A_field_has_the_name_the_default_and_the_range_of_the_setting_that_it_is(string path)
    {
        var field = PaxosCluster.Schema.Leaves().Single(leaf => leaf.Path == path).Field;
        var setting = SettingTable.All.Single(candidate => candidate.Name == field.NodeSetting);
        var section = path.Split('.')[1];

        Assert.Equal(setting.FileKey, section switch
        {
            "consensus" => field.Name,
            "page" when field.Name == "public" => "publicPages",
            "logging" => "log" + Capitalised(field.Name),
            _ => section + Capitalised(field.Name),
        });
        Assert.Equal(DefaultsThatDiffer.Contains(path) ? field.Default : setting.Default, field.Default is bool truth
            ? truth ? "true" : "false"
            : field.Default is null ? null : string.Format(CultureInfo.InvariantCulture, "{0}", field.Default));
        foreach (var text in field.Values)
        {
            Assert.True(setting.Rule.IsValid(text));
        }

        if (field.Type == FieldType.Number)
        {
            Assert.True(setting.Rule.IsValid(Text(field.Minimum!.Value)));
            Assert.True(setting.Rule.IsValid(Text(field.Maximum!.Value)));
            Assert.False(field.Minimum > 0 && setting.Rule.IsValid(Text(field.Minimum.Value - 1)), "The node takes less.");
            Assert.False(setting.Rule.IsValid(Text(field.Maximum.Value + 1)), "The node takes more.");
            Assert.Contains(field.Unit.Length == 0 ? "number" : field.Unit, setting.Unit, StringComparison.Ordinal);
        }
        else if (field.Pattern is null)
        {
            Assert.Equal(setting.Rule.Requirement, field.Rule);
        }
        else
        {
            Assert.True(field.Default is string text ? setting.Rule.IsValid(text) : field.Accepts(setting.Default!));
        }
    }

    [Theory]
    [InlineData("0", true)]
    [InlineData("999999999", true)]
    [InlineData("30m", true)]
    [InlineData("1h30m", true)]
    [InlineData("9999h99999m999999s", true)]
    [InlineData("45s", true)]
    [InlineData("", false)]
    [InlineData("1d", false)]
    [InlineData("30m1h", false)]
    [InlineData("-1", false)]
    public void The_retention_has_the_form_that_nodes_accept(string text, bool isTaken)
    {
        var field = PaxosCluster.Schema.Leaves().Single(leaf => leaf.Path == "spec.consensus.autoCompactionRetention").Field;

        Assert.Equal(isTaken, field.Accepts(text));
        Assert.True(!isTaken || SettingTable.AutoCompactionRetention.Rule.IsValid(text));
    }

    [Theory]
    [InlineData("100ms 99999ms 1s 9999s 999m 24h", true)]
    [InlineData("99ms 0s 5 25h 1441m -1s", false)]
    public void The_progress_interval_has_the_range_that_nodes_accept(string texts, bool isTaken)
    {
        var field = PaxosCluster.Schema.Leaves().Single(leaf => leaf.Path == "spec.consensus.watchProgressNotifyInterval").Field;

        Assert.All(texts.Split(' '), text => Assert.Equal(
            (isTaken, isTaken), (field.Accepts(text), SettingTable.WatchProgressNotifyInterval.Rule.IsValid(text))));
    }

    [Theory]
    [InlineData("0.8.1", false)]
    [InlineData("0.9.0-rc.1", true)]
    public void A_node_is_given_no_setting_that_its_version_does_not_know(string version, bool isGiven)
    {
        var cluster = new PaxosCluster { Spec = new() { Version = version, Page = new() { Public = true } } };

        Assert.Equal(isGiven, NodeSettings.For(cluster).Contains(("public-pages", "true")));
    }

    [Fact]
    public void Every_timing_of_the_node_can_be_said_in_a_resource()
    {
        var said = PaxosCluster.Schema.Leaves().Select(leaf => leaf.Field.NodeSetting).OfType<string>();

        // Who a node is and how it is connected is what a platform decides, not the resource. Logins and ciphers keep their defaults.
        // A node finds its memory in the limit of its container, and volumes grow instead of giving up a copy.
        // The archive's settings are put together of several fields. Slow calls are logged from the default time on.
        // The preferred leaders have a field, but only proposers get them. Whether a node is insecure follows from TLS and users.
        Assert.Equal(
            ["name", "role", "acceptors", "peers", "data", "listen-address", "advertise-address", "web-port", "metrics-port",
                "client-ports",
                "advertise-client-urls", "peer-port", "grpc-keepalive-interval", "grpc-keepalive-timeout", "cluster-id", "join-only",
                "trim-with-fewer-copies", "preferred-leaders", "memory-mebibytes", "value-cache-mebibytes",
                "warning-unary-request-duration", "volume-stamp", "stamps",
                .. ArchiveSettings.All.Select(setting => setting.Name),
                .. ReplicaSettings.All.Select(setting => setting.Name),
                "insecure", "tls-folder",
                "cert-file", "key-file", "trusted-ca-file", "client-cert-auth", "client-cert-optional", "client-cert-allowed-hostname",
                "client-crl-file", "peer-cert-file", "peer-key-file", "peer-trusted-ca-file", "peer-crl-file", "cluster-name",
                "tls-min-version", "tls-max-version", "cipher-suites", "allow-plain", "web-password-file", "cors", "allowed-hosts",
                "initial-root-password-file", "auth-token-ttl", "auth-token-fixed", "anonymous-member-list", "bcrypt-cost", "config"],
            SettingTable.All.Select(setting => setting.Name).Except(said));
    }

    [Fact]
    public void The_image_has_the_ports_that_are_the_nodes_defaults()
    {
        Assert.Equal(SettingTable.WebPort.Default, Text(NodeImage.WebPort));
        Assert.Equal(SettingTable.ClientPorts.Default, Text(NodeImage.ClientPort));
        Assert.Equal(SettingTable.PeerPort.Default, Text(NodeImage.PeerPort));
        Assert.Equal(SettingTable.WebPort.EnvironmentName, NodeImage.VariableOf("web-port"));
    }

    [Fact]
    public void The_roles_are_the_nodes_own_and_it_takes_as_many_acceptors()
    {
        var cluster = new PaxosCluster();
        var most = PaxosCluster.Schema.Leaves().Single(leaf => leaf.Path == "spec.acceptors.replicas").Field.Maximum;

        Assert.Equal(
            Enum.GetValues<Role>().Select(NodeOptions.NameOf).Order(),
            NodeNames.Roles(cluster).Select(role => role.Role).Order());
        Assert.InRange(most!.Value, 1, Configuration.AcceptorsMax);
    }

    [Fact]
    public void In_an_older_cluster_what_acceptors_forget_is_held_by_as_many_learners_as_there_are_up_to_two()
    {
        Assert.Equal("2", Copies("paused: false"));
        Assert.Equal("1", Copies("learners: {replicas: 1}"));
        Assert.Equal("2", Copies("learners: {replicas: 5}"));
        Assert.Equal("1", Copies("consensus: {trimCopies: 1}"));

        static string Copies(string lines) => SettingsOf(lines).Single(pair => pair.Setting == "trim-copies").Value;
    }

    private static IReadOnlyList<(string Setting, string Value)> SettingsOf(string lines) =>
        NodeSettings.For(EffectiveSpec.Apply(Samples.Valid(Samples.With(lines))));

    private static string Capitalised(string name) => char.ToUpperInvariant(name[0]) + name[1..];

    private static string Text(int number) => number.ToString(CultureInfo.InvariantCulture);
}
