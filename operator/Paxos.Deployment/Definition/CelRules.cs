using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Deployment.Validation;

namespace Paxos.Deployment.Definition;

/// <summary>
/// The CRD's CEL validation rules. They are attached to <c>spec</c>, which always exists, or to the root, for two reasons. The API server
/// rejects rules on an object with a default, because it evaluates them before filling in nested defaults. And a transition rule on an
/// optional field is skipped while the field is absent, so users could evade it by removing the field first.
/// </summary>
internal static class CelRules
{
    private const string Spec = "spec";
    private const string Acceptors = "spec.acceptors.replicas";
    internal const string BeforeNowSeparator = " before, now ";

    public static IReadOnlyList<CelRule> All { get; } =
    [
        new("name-length", "", "metadata.name", $"size(self.metadata.name) <= {ClusterMetadata.NameLengthMax}",
            $"metadata.name must have at most {ClusterMetadata.NameLengthMax} characters, because it is the prefix of pod and Service "
                + "names.",
            "self.metadata.name") { ValidatorRule = "pattern" },
        new("name-form", "", "metadata.name", $"self.metadata.name.matches('{TextPatterns.LabelPattern}')",
            $"metadata.name must be {TextPatterns.LabelText}.", "self.metadata.name") { ValidatorRule = "pattern" },
        .. LayoutCelRules.All,
        .. ReplicaCounts(),
        .. Durations(),
        .. Disks(),
        .. Resources("acceptors"),
        .. Resources("proposers"),
        .. Resources("learners"),
        .. Resources("clients"),
        .. PublishedPorts(),
        .. Hosts(),
        .. Service(),
        .. Compaction(),
        .. SecurityCelRules.All(),
        .. Backups(),
        .. Replication(),
        .. ReservedKeys("podTemplate"),
        .. ReservedKeys("acceptors.storage"),
        .. ReservedKeys("learners.storage"),
        .. NodeNames.AllRoles.SelectMany(role => ReservedKeys($"{role}s.podTemplate")),
    ];

    private static IEnumerable<CelRule> ReplicaCounts() =>
    [
        new("acceptors-odd", Spec, Acceptors, "self.acceptors.allowEven || self.acceptors.replicas % 2 == 1",
            $"{Acceptors} must be odd: an even number adds no fault tolerance. To allow it, set spec.acceptors.allowEven: true.",
            "self.acceptors.replicas"),
        new("trim-copies", Spec, "spec.consensus.trimCopies",
            $"!has(self.consensus.trimCopies) || self.consensus.trimCopies <= {LayoutCelRules.CountOf(NodeNames.Learner)}",
            "spec.consensus.trimCopies must be at most the number of learners, or acceptors never trim their log and their disks fill.",
            "self.consensus.trimCopies", LayoutCelRules.CountOf(NodeNames.Learner)),
    ];

    private static IEnumerable<CelRule> Durations() =>
    [
        new("election-heartbeats", Spec, "spec.consensus.electionMinimumMilliseconds",
            "self.consensus.electionMinimumMilliseconds >= 4 * self.consensus.heartbeatMilliseconds",
            "spec.consensus.electionMinimumMilliseconds must be at least four times spec.consensus.heartbeatMilliseconds.",
            "self.consensus.electionMinimumMilliseconds", "self.consensus.heartbeatMilliseconds"),
        new("request-segment", Spec, "spec.consensus.journalSegmentMebibytes",
            "!has(self.consensus.maxRequestBytes) || self.consensus.maxRequestBytes <= 1572864"
                + " || self.consensus.journalSegmentMebibytes >= 16",
            "spec.consensus.journalSegmentMebibytes must be at least 16 when spec.consensus.maxRequestBytes is above 1572864.",
            "self.consensus.journalSegmentMebibytes", "self.consensus.maxRequestBytes"),
        new("election-range", Spec, "spec.consensus.electionMaximumMilliseconds",
            "self.consensus.electionMaximumMilliseconds > self.consensus.electionMinimumMilliseconds",
            "spec.consensus.electionMaximumMilliseconds must be above spec.consensus.electionMinimumMilliseconds.",
            "self.consensus.electionMaximumMilliseconds", "self.consensus.electionMinimumMilliseconds"),
        new("gossip-ack", Spec, "spec.gossip.ackTimeoutMilliseconds",
            "self.gossip.ackTimeoutMilliseconds < self.gossip.probeIntervalMilliseconds",
            "spec.gossip.ackTimeoutMilliseconds must be below spec.gossip.probeIntervalMilliseconds.",
            "self.gossip.ackTimeoutMilliseconds", "self.gossip.probeIntervalMilliseconds"),
    ];

    private static IEnumerable<CelRule> Disks()
    {
        foreach (var role in new[] { "acceptors", "learners" })
        {
            var storage = $"{role}.storage";
            var size = $"self.{storage}.size";
            yield return new("storage-size", Spec, $"spec.{storage}.size",
                $"quantity(string({size})).asApproximateFloat() >= double(4 * 1048576 * self.consensus.journalSegmentMebibytes)",
                $"spec.{storage}.size must be at least four times spec.consensus.journalSegmentMebibytes, to hold four journal segments.",
                size, "self.consensus.journalSegmentMebibytes");

            var maxSize = $"self.{storage}.maxSize";
            yield return new("storage-max", Spec, $"spec.{storage}.maxSize",
                $"!has({maxSize}) || quantity(string({maxSize})).compareTo(quantity(string({size}))) >= 0",
                $"spec.{storage}.maxSize must be at least spec.{storage}.size.", maxSize, size);

            // The server also checks the rules when the operator writes the status, so an unchanged size must always be valid.
            var newSize = $"self.spec.{storage}.size";
            var oldSize = $"oldSelf.spec.{storage}.size";
            string IsAtLeast(string field) =>
                $"(has(self.status.{role}.{field}) && quantity(string({newSize})).compareTo(quantity(self.status.{role}.{field})) >= 0)";

            // Operators before 0.7.0 report only what is claimed.
            yield return new("storage-grows", "", $"spec.{storage}.size",
                $"quantity(string({newSize})).compareTo(quantity(string({oldSize}))) >= 0 || (has(self.status) && "
                + $"has(self.status.{role}) && ({IsAtLeast("granted")} || {IsAtLeast("claimed")}))",
                $"spec.{storage}.size cannot be less than status.{role}.granted, because volumes cannot shrink.",
                oldSize, newSize)
            { Separator = BeforeNowSeparator };
        }
    }

    private static IEnumerable<CelRule> Resources(string role)
    {
        foreach (var resource in new[] { "cpu", "memory" })
        {
            var path = $"spec.{role}.resources";
            var limit = $"self.{role}.resources.limits.{resource}";
            var request = $"self.{role}.resources.requests.{resource}";
            yield return new("requests-limits", Spec, $"{path}.limits.{resource}",
                $"!has({limit}) || !has({request}) || quantity(string({limit})).compareTo(quantity(string({request}))) >= 0",
                $"{path}.limits.{resource} must be at least {path}.requests.{resource}.",
                limit, request);
        }
    }

    private static IEnumerable<CelRule> PublishedPorts()
    {
        const string Web = "self.publish.webFrom";
        const string Client = "self.publish.clientFrom";
        var nodes = LayoutCelRules.NodeCount;
        var clients = LayoutCelRules.CountOf(NodeNames.Client);
        yield return new("ports-collide", Spec, "spec.publish.clientFrom",
            $"!has({Web}) || !has({Client}) || {Web} >= {Client} + {clients} || {Client} >= {Web} + {nodes}",
            "The ports from spec.publish.clientFrom must not overlap the ports from spec.publish.webFrom.",
            Web, Client);
        foreach (var (field, count) in new[] { ("webFrom", nodes), ("clientFrom", clients) })
        {
            var first = $"self.publish.{field}";
            yield return new("ports-end", Spec, $"spec.publish.{field}", $"!has({first}) || {first} + {count} <= 65536",
                $"spec.publish.{field} must be low enough that no port is above 65535.", first);
            yield return new("ports-reserved", Spec, $"spec.publish.{field}",
                $"!has({first}) || [2377, 7946].all(port, port < {first} || port >= {first} + {count})",
                $"The ports from spec.publish.{field} must not include 2377 or 7946, which Swarm itself listens on.", first);
        }

        yield return new("ingress-endpoint", Spec, "spec.publish.endpointMode",
            "self.publish.mode != 'Ingress' || self.publish.endpointMode == 'VirtualIP'",
            "spec.publish.endpointMode must be VirtualIP when spec.publish.mode is Ingress.", "self.publish.endpointMode");
    }

    private static IEnumerable<CelRule> Hosts()
    {
        foreach (var (field, role) in new[] { ("acceptorNodes", "acceptors"), ("learnerNodes", "learners") })
        {
            var hosts = $"self.placement.{field}";
            yield return new("hosts-count", Spec, $"spec.placement.{field}",
                $"!has({hosts}) || size({hosts}) == 0 || !has(self.{role}.replicas) || size({hosts}) == self.{role}.replicas",
                $"spec.placement.{field} must name one host for each node (spec.{role}.replicas), or none.",
                $"size({hosts})", $"self.{role}.replicas");
        }

        const string Acceptors = "self.placement.acceptorNodes";
        yield return new("acceptor-hosts", Spec, "spec.placement.acceptorNodes",
            $"self.placement.acceptorSpread != 'Required' || !has({Acceptors}) || "
                + $"{Acceptors}.all(host, {Acceptors}.exists_one(other, other == host))",
            "spec.placement.acceptorNodes must not repeat a host when spec.placement.acceptorSpread is Required.",
            $"{Acceptors}.join(', ')");
    }

    private static IEnumerable<CelRule> Service()
    {
        const string Service = "self.clients.service";
        foreach (var (field, isAllowed, types) in new[]
        {
            ("loadBalancerClass", $"{Service}.type == 'LoadBalancer'", "LoadBalancer"),
            ("loadBalancerSourceRanges", $"{Service}.type == 'LoadBalancer'", "LoadBalancer"),
            ("externalTrafficPolicy", $"{Service}.type != 'ClusterIP'", "LoadBalancer or NodePort"),
        })
        {
            yield return new("service-type", Spec, $"spec.clients.service.{field}", $"{isAllowed} || !has({Service}.{field})",
                $"spec.clients.service.{field} must be omitted unless spec.clients.service.type is {types}.", $"{Service}.type");
        }

        yield return new("policy-clients", Spec, "spec.networkPolicy.clientsFrom",
            "self.networkPolicy.enabled || !has(self.networkPolicy.clientsFrom)", ServiceRules.ClientsRule, "self.networkPolicy.enabled");

        const string Families = "self.network.ipFamilies";
        yield return new("ip-families", Spec, "spec.network.ipFamilies",
            $"!has({Families}) || size({Families}) < 2 || ({Families}[0] != {Families}[1] && "
                + "has(self.network.ipFamilyPolicy) && self.network.ipFamilyPolicy != 'SingleStack')",
            "spec.network.ipFamilies may have two entries only if they differ and spec.network.ipFamilyPolicy is PreferDualStack or "
                + "RequireDualStack.",
            $"{Families}.join(', ')");
    }

    private static IEnumerable<CelRule> Compaction()
    {
        const string Retention = "self.consensus.autoCompactionRetention";
        yield return new("retention-mode", Spec, "spec.consensus.autoCompactionRetention",
            $"{Retention}.matches('^[0-9]+$') ? self.consensus.autoCompactionMode == 'revision' || "
                + $"int({Retention}) <= {CompactionRules.HoursMax} : self.consensus.autoCompactionMode == 'periodic'",
            "spec.consensus.autoCompactionRetention must be a number of revisions when spec.consensus.autoCompactionMode is revision, and "
                + $"a duration or at most {CompactionRules.HoursMax} hours when it is periodic.",
            Retention, "self.consensus.autoCompactionMode");
    }

    private static IEnumerable<CelRule> Backups()
    {
        foreach (var (section, path) in new[] { ("backup", "backup.destination"), ("bootstrap", "bootstrap.fromBackup.destination") })
        {
            yield return new("backup-destination", Spec, $"spec.{path}",
                $"!has(self.{section}) || has(self.{path}.s3) != has(self.{path}.volume)",
                $"spec.{path} must have either s3 or volume.", $"(has(self.{path}.s3) ? 'both' : 'neither')");
        }

        const string From = "self.bootstrap.fromBackup";
        const string TargetCount = $"((has({From}.at) ? 1 : 0) + (has({From}.revision) ? 1 : 0) + (has({From}.name) ? 1 : 0))";
        yield return new("bootstrap-state", Spec, "spec.bootstrap.fromBackup", $"!has(self.bootstrap) || {TargetCount} <= 1",
            "spec.bootstrap.fromBackup must have at most one of at, revision and name.", TargetCount);

        const string Account = "self.learners.serviceAccount";
        yield return new("service-account", Spec, "spec.learners.serviceAccount.name",
            $"!has({Account}) || !has({Account}.name) || !has({Account}.annotations) || size({Account}.annotations) == 0",
            BackupRules.AccountRule, $"{Account}.name");
    }

    private static IEnumerable<CelRule> Replication()
    {
        yield return new("replica-endpoints", Spec, ReplicaRules.Endpoints, "!has(self.replicaOf) || size(self.replicaOf.endpoints) > 0",
            ReplicaRules.EndpointsRule, "self.replicaOf.endpoints");
        yield return new("replica-user", Spec, "spec.replicaOf.user",
            "!has(self.replicaOf) || !has(self.replicaOf.user) || has(self.replicaOf.passwordSecret)",
            ReplicaRules.UserRule, "self.replicaOf.user");

        // A rule cannot see the namespace, so the longer names of the Service are left to the validator.
        const string Endpoints = $"self.{ReplicaRules.Endpoints}";
        yield return new("replica-self", "", ReplicaRules.Endpoints,
            $"!has(self.spec.replicaOf) || !((self.metadata.name + '-client:{NodeImage.ClientPort}') in "
                + $"{Endpoints}.map(endpoint, endpoint.find('[^/]+:[0-9]+')))",
            ReplicaRules.SelfRule, Endpoints);
        yield return new("inherit-self", "", "spec.inheritFrom",
            "!has(self.spec.inheritFrom) || !(self.metadata.name in self.spec.inheritFrom)",
            ReplicaRules.InheritanceRule, "self.spec.inheritFrom");
    }

    private static IEnumerable<CelRule> ReservedKeys(string template)
    {
        foreach (var field in new[] { "labels", "annotations" })
        {
            var keys = $"self.{template}.{field}";
            yield return new("reserved-keys", Spec, $"spec.{template}.{field}",
                $"!has({keys}) || {keys}.all(key, !key.startsWith('{ClusterLabels.Prefix}') && !key.startsWith('com.docker.'))",
                $"A key of spec.{template}.{field} must not begin with {ClusterLabels.Prefix} or com.docker.: those are reserved.",
                $"{keys}.map(key, key)");
        }
    }
}

/// <summary>
/// A cross-field validation rule for the API server. The validator has the same rule under the same name. The server sets the defaults
/// before it evaluates the expression, so only fields without a default need <c>has</c>.
/// </summary>
/// <param name="Name">The rule's name, as in <see cref="Finding.Rule"/>.</param>
/// <param name="Scope">The object that <c>self</c> stands for: <c>spec</c>, or empty for the whole resource.</param>
/// <param name="Path">The field that the error is about.</param>
/// <param name="Expression">The rule in the Common Expression Language. A rule about a change also uses <c>oldSelf</c>.</param>
/// <param name="Message">The rule as a sentence without quotes, line breaks and percent signs.</param>
/// <param name="Values">The expressions of the wrong values, for the message.</param>
internal sealed record CelRule(string Name, string Scope, string Path, string Expression, string Message, params string[] Values)
{
    /// <summary>The rule's name in the validator. It differs where the validator checks the pattern of a single field.</summary>
    public string ValidatorRule { get; init; } = Name;

    /// <summary>The text between two wrong values.</summary>
    public string Separator { get; init; } = " and ";

    /// <summary>
    /// The expression of the message with the values and the rule's name. It uses <c>format</c>, because concatenating a number exceeds the
    /// API server's CEL cost estimate.
    /// </summary>
    public string MessageExpression =>
        $"'{Message} Given: {string.Join(Separator, Values.Select(_ => "%s"))} (rule {Name}).'.format([{string.Join(", ", Values)}])";
}
