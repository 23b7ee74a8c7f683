using k8s.Models;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Tests.Api;

namespace Paxos.Operator.Tests.Objects;

/// <summary>Which ports a pod of some namespace reaches, by the rules of Kubernetes for network policies.</summary>
public sealed class NetworkPolicyTests
{
    private const string Consent = "consent.paxos.dev/prod";
    private const string Scrape = "paxos.dev/scrape";
    private const string Team = "auth: {users: [{name: billing, namespace: team}]}";
    private const string Standby = "networkPolicy: {clientsFrom: [{namespaceSelector: {matchLabels: {standby: 'true'}}}]}";

    [Theory]
    [InlineData("", "prod", null, 6001, 9090)]
    [InlineData("", "other", null, 9090)]
    [InlineData("", "other", Scrape, 9090)]
    [InlineData("insecure: true", "other", null, 9090)]
    [InlineData(Team, "team", Consent, 6001, 9090)]
    [InlineData(Team, "team", null, 9090)]
    [InlineData(Team, "other", Consent, 9090)]
    [InlineData("auth: {users: [{name: billing, namespace: team, ensure: Absent}]}", "team", Consent, 9090)]
    [InlineData("clients: {service: {type: LoadBalancer}}", "other", null, 6001, 9090)]
    [InlineData("clients: {service: {type: NodePort}}", "other", null, 6001, 9090)]
    [InlineData("clients: {service: {type: NodePort}}, " + Standby, "other", null, 9090)]
    [InlineData(Standby, "other", "standby", 6001, 9090)]
    [InlineData("networkPolicy: {clientsFrom: []}", "prod", null, 9090)]
    [InlineData("networkPolicy: {clientsFrom: []}, " + Team, "team", Consent, 6001, 9090)]
    public void A_new_cluster_admits_those_that_its_resource_names(string fields, string from, string? label, params int[] ports) =>
        Assert.Equal(ports, Reached(Read("0.9.0", fields), from, label));

    [Theory]
    [InlineData("0.8.0", null, 6001)]
    [InlineData("0.8.0", Scrape, 6001, 8000)]
    [InlineData("0.9.0", null, 6001)]
    [InlineData("0.9.0", Scrape, 6001, 8000, 9090)]
    public void An_earlier_cluster_admits_whom_it_did(string version, string? label, params int[] ports) =>
        Assert.Equal(ports, Reached(Read(version, "") with { Status = new() { Defaults = "0.1" } }, "other", label));

    private static PaxosCluster Read(string version, string fields) => Samples.Valid($$"""
        apiVersion: paxos.dev/v1alpha1
        kind: PaxosCluster
        metadata: {name: orders, namespace: prod}
        spec: {version: {{version}}, image: {repository: paxos-node}, acceptors: {storage: {size: 1Gi} }, {{fields}} }
        """);

    private static IEnumerable<int> Reached(PaxosCluster cluster, string from, string? label)
    {
        var labels = new Dictionary<string, string> { ["kubernetes.io/metadata.name"] = from, [label ?? "unrelated"] = "true" };
        return DesiredObjects.Build(cluster).OfType<V1NetworkPolicy>().SelectMany(policy => policy.Spec.Ingress)
            .Where(rule => rule.FromProperty is null or [] || rule.FromProperty.Any(Admits))
            .SelectMany(rule => rule.Ports).Select(port => port.Port.ToInt()).Order();

        // The caller is a pod without labels.
        bool Admits(V1NetworkPolicyPeer peer) => peer is { PodSelector: null, NamespaceSelector: { } selector }
            && (selector.MatchLabels?.All(labels.Contains) ?? true)
            && (selector.MatchExpressions?.All(rule => rule.OperatorProperty == "Exists" && labels.ContainsKey(rule.Key)) ?? true);
    }
}
