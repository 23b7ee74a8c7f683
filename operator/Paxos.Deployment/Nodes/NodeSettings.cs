using System.Globalization;
using Paxos.Deployment.Resource;
using Paxos.Deployment.Schema;

namespace Paxos.Deployment.Nodes;

/// <summary>The settings that all nodes of a cluster have in common.</summary>
public static class NodeSettings
{
    /// <summary>Lets a node found, or run in, a cluster without TLS or without users.</summary>
    public const string Insecure = "insecure";

    private const string TrimCopies = "trim-copies";

    /// <summary>
    /// Returns every setting with its value, in the schema's order. Defaults are included, so that a later version of the node with other
    /// defaults does not change the cluster. Settings that nodes of the resource's version do not know are left out, because such a node
    /// would not start with them. Unset fields without a default are left out too.
    /// </summary>
    public static IReadOnlyList<(string Setting, string Value)> For(PaxosCluster cluster) =>
    [
        .. from section in new object[] { cluster.Spec.Consensus, cluster.Spec.Gossip, cluster.Spec.Logging, cluster.Spec.Page }
           from field in ObjectSchema.Of(section.GetType()).Fields
           where field.Since.Length == 0 || NodeVersion.IsAtLeast(cluster, field.Since)
           let value = field.ValueIn(section) ?? ComputedDefault(field.NodeSetting!, cluster)
           where value is not null
           select (field.NodeSetting!, TextOf(value)),
    ];

    /// <summary>Returns the environment variables of one node: its own settings, then those of <see cref="For"/>.</summary>
    /// <param name="acceptors">
    /// Names and hosts. Only the acceptors are listed: gossip finds all other nodes through them, so scaling another role restarts nobody.
    /// </param>
    /// <param name="isStillOpen">Whether the cluster has not reached the TLS and the users of its spec yet.</param>
    public static IEnumerable<KeyValuePair<string, string>> Variables(
        PaxosCluster cluster,
        string role,
        string listenAddress,
        string host,
        IEnumerable<(string Name, string Host)> acceptors,
        bool isStillOpen = false)
    {
        var isInsecure = (cluster.Spec.IsOpen || isStillOpen) && NodeVersion.IsAtLeast(cluster, NodeVersion.ClosedClusters);
        var roles = NodeNames.RolesOf(cluster.Spec.Layout, role);
        var allowsAnonymousList = roles.Contains(NodeNames.Client) && cluster.Spec.Auth.AnonymousMemberList == true;
        var preferredLeaders = roles.Contains(NodeNames.Proposer) ? cluster.Spec.PreferredLeaders : [];
        (string Setting, string? Value)[] settings =
        [
            ("role", string.Join(',', roles)),
            ("listen-address", listenAddress),
            ("advertise-address", host),
            ("data", NodeNames.HasDisk(role) ? NodeImage.DataFolder : null),
            ("acceptors", string.Join(',', acceptors.Select(acceptor => $"{acceptor.Name}={acceptor.Host}:{NodeImage.PeerPort}"))),
            ("anonymous-member-list", allowsAnonymousList ? "true" : null),
            ("preferred-leaders", preferredLeaders.Count > 0 ? string.Join(',', preferredLeaders) : null),
            (Insecure, isInsecure ? "true" : null),
            .. For(cluster),
        ];
        return settings.Where(entry => entry.Value is not null)
            .Select(entry => KeyValuePair.Create(NodeImage.VariableOf(entry.Setting), entry.Value!));
    }

    /// <summary>Returns how many learners must have a snapshot that covers a log entry before the acceptors may trim it.</summary>
    public static int TrimCopiesOf(ClusterSpec spec) =>
        spec.Consensus.TrimCopies ?? Math.Min(ClusterDefaults.CopiesFor(spec), NodeNames.CountOf(spec, NodeNames.Learner));

    /// <summary>
    /// Returns the names that these proposers may have after moves. In the Combined layout a node's successor has another name with the
    /// same last digit.
    /// </summary>
    public static IReadOnlyList<string> WithSuccessors(ClusterSpec spec, IReadOnlyList<string> proposers) => !spec.IsCombined
        ? proposers
        : [.. proposers.Select(name => name[^1] - '0').Distinct().SelectMany(position => Enumerable.Sequence(position, 99, 10))
            .Select(number => NodeNames.NameOf(NodeNames.Acceptor, number))];

    private static string TextOf(object value) => value switch
    {
        true => "true",
        false => "false",
        _ => string.Format(CultureInfo.InvariantCulture, "{0}", value),
    };

    // The node's own number follows the acceptors and learners, so scaling restarts nobody. But it cannot know that there is one learner.
    private static int? ComputedDefault(string setting, PaxosCluster cluster) =>
        setting == TrimCopies && TrimCopiesOf(cluster.Spec) == 1 ? 1 : null;
}
