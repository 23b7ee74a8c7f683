using Paxos.Deployment.Certificates;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;

namespace Paxos.Operator.Tests.Planning;

/// <summary>Simulated clusters with TLS. Their operator is killed after each write of a Secret.</summary>
internal static class SecureClusters
{
    public static readonly TlsSpec ByOperator = new() { Source = TlsSource.Operator };

    /// <summary>Returns a cluster of five nodes, two of which share a workload, before anything is there.</summary>
    public static SimulatedCluster Empty(TlsSpec tls) => SimulatedClusters.Empty(spec => spec with
    {
        Version = "0.8.0",
        Tls = tls,
        Acceptors = spec.Acceptors with { Replicas = 1 },
        Proposers = spec.Proposers with { Replicas = 1 },
        Clients = spec.Clients with { Replicas = 1 },
    });

    public static SimulatedCluster Settled(TlsSpec? tls = null)
    {
        var simulation = Empty(tls ?? ByOperator);
        simulation.Run();
        Assert.Equal("Ready", simulation.Cluster.Status.Phase);
        simulation.Done.Clear();
        return simulation;
    }

    /// <summary>Runs until nothing changes, and checks the reason of CertificatesValid, and that no pod was replaced.</summary>
    public static void RunWithoutRestart(this SimulatedCluster simulation, string reason = Reasons.CertificatesCurrent)
    {
        simulation.Run();
        var condition = simulation.Condition("CertificatesValid");
        Assert.True(condition.Reason == reason && !simulation.Plan().IsChanging, $"{condition.Reason}: {condition.Message}");
        Assert.Empty(simulation.Done.OfType<DeletePod>());
    }

    public static void AskForAuthority(this SimulatedCluster simulation, string value) => simulation.Annotate("paxos.dev/renew-ca", value);

    /// <summary>Returns the different certificates that the responding nodes have in the file of a setting.</summary>
    public static List<CertificateFacts> Loaded(this SimulatedCluster simulation, string setting) =>
    [
        .. simulation.Pods.Values.Where(pod => pod.IsResponding).SelectMany(pod => simulation.Secrets.Files(pod, setting))
            .DistinctBy(one => one.Fingerprint),
    ];

    public static IEnumerable<string> Written(this SimulatedCluster simulation) =>
        simulation.Done.OfType<WriteSecret>().Select(write => write.Metadata.Name);

    public static void Expect(this SimulatedCluster simulation, string type, string status, string words)
    {
        var condition = simulation.Condition(type);
        Assert.Contains(words, $"{condition.Reason}: {condition.Message}", StringComparison.Ordinal);
        Assert.Equal(status, condition.Status);
    }
}
