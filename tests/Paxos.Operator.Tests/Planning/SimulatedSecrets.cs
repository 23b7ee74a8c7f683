using System.Text;
using k8s.Models;
using Paxos.Api.Status;
using Paxos.Deployment;
using Paxos.Deployment.Certificates;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Tests.Planning;

/// <summary>The Secrets of a <see cref="SimulatedCluster"/>, with real certificates, and the files that its pods have of them.</summary>
internal sealed class SimulatedSecrets(SimulatedCluster simulation)
{
    private readonly Dictionary<string, StoredSecret[]> mounted = [];

    public ClusterSecrets Names => new(simulation.Cluster.Metadata.Name);

    public Dictionary<string, StoredSecret> All { get; } = [];

    /// <summary>The nodes that keep their old files, and the reason that they report.</summary>
    public Dictionary<string, string?> Stuck { get; } = [];

    /// <summary>The plaintext connections to other nodes that each node reports.</summary>
    public int PlainLinks { get; set; }

    /// <summary>Whether nodes may distrust each other for a while.</summary>
    public bool AllowsGap { get; set; }

    private IEnumerable<SimulatedPod> Running => simulation.Pods.Values.Where(pod => pod.IsResponding);

    /// <summary>Writes a Secret as a user.</summary>
    public void Give(string name, params IEnumerable<(string Key, string Text)> values) => All[name] = new(new V1Secret
    {
        Metadata = new V1ObjectMeta { Name = name },
        Data = values.ToDictionary(value => value.Key, value => Encoding.UTF8.GetBytes(value.Text)),
    });

    /// <summary>Gives new pods their files, and only one other pod: kubelets take their time. Then checks that all can connect.</summary>
    public void Mount()
    {
        var pods = Running.Where(HasTls).ToList();
        foreach (var pod in pods.Where(pod => !mounted.ContainsKey(pod.Uid)))
        {
            mounted[pod.Uid] = SourcesOf(pod) ?? throw new InvalidOperationException($"{pod.Name} starts without its Secrets.");
        }

        if (pods.LastOrDefault(pod => !Stuck.ContainsKey(pod.Node) && SourcesOf(pod)?.SequenceEqual(mounted[pod.Uid]) == false) is { } next)
        {
            mounted[next.Uid] = SourcesOf(next)!;
        }

        var issuers = pods.Select(pod => Files(pod, "peer-cert-file")[0].Issuer).ToHashSet();
        foreach (var pod in pods.Where(_ => !AllowsGap))
        {
            Assert.Superset(issuers, Files(pod, "peer-trusted-ca-file").Select(authority => authority.Subject).ToHashSet());
            Assert.True(Running.All(HasTls) || pod.Setting("allow-plain") == "client,peer,web", $"{pod.Name} refuses a plaintext node.");
        }
    }

    /// <summary>Returns the certificates that a pod has in the file of a setting.</summary>
    public IReadOnlyList<CertificateFacts> Files(SimulatedPod pod, string setting)
    {
        var key = Path.GetFileName(pod.Setting(setting)!).Replace("$(POD_NUMBER)", pod.Name.Split('-')[^1], StringComparison.Ordinal);
        return mounted[pod.Uid].Single(secret => secret.Secret.Data.ContainsKey(key)).Bundle(key);
    }

    /// <summary>Whether the operator accepts the certificate of a pod's web port.</summary>
    public bool IsVerified(SimulatedPod pod) => !HasTls(pod)
        || (Files(pod, "cert-file")[0] is var shown && All.TryGetValue(Names.Trust, out var trust)
            && (trust.Bundle(ClusterSecrets.ServersKey).Has(shown)
                || trust.Bundle(ClusterSecrets.ClientsTrustKey).Any(authority => authority.Subject == shown.Issuer)));

    public TlsStatus? Report(SimulatedPod pod)
    {
        return HasTls(pod) ? SampleReports.Tls([Pair("server", ""), Pair("peer", "peer-")], PlainLinks) : null;

        CertificateStatus Pair(string name, string prefix)
        {
            var own = Files(pod, $"{prefix}cert-file")[0];
            var trusted = Files(pod, $"{prefix}trusted-ca-file").Select(authority => authority.Fingerprint);
            var (notBefore, notAfter) = (own.Validity.NotBefore, own.Validity.NotAfter);
            return new(name, own.Serial, notBefore, notAfter, own.Fingerprint, [.. trusted], Stuck.GetValueOrDefault(pod.Node));
        }
    }

    private static bool HasTls(SimulatedPod pod) => pod.Spec.Volumes.Any(volume => volume.Name == "paxos-tls");

    private StoredSecret[]? SourcesOf(SimulatedPod pod)
    {
        var names = pod.Spec.Volumes.Single(volume => volume.Name == "paxos-tls").Projected.Sources.Select(one => one.Secret.Name);
        return names.All(All.ContainsKey) ? [.. names.Select(name => All[name])] : null;
    }
}
