using System.Text;
using System.Text.Json.Nodes;
using k8s;
using k8s.Models;
using Paxos.ControlPlane;
using Paxos.ControlPlane.Client;
using Paxos.Deployment.Certificates;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Tests.Objects;
using Paxos.Operator.Tests.Planning;

namespace Paxos.Operator.Tests.Strangers;

/// <summary>The hosts of deployments on Kubernetes: what a kubelet makes of their pods and Secrets.</summary>
internal static class Pods
{
    private const string Namespace = ContainerEnvironment.Namespace;

    // The operator serves its port while it waits for this.
    private const string Kubeconfig = """
        clusters: [{name: absent, cluster: {server: "http://127.0.0.1:6443"}}]
        contexts: [{name: absent, context: {cluster: absent}}]
        current-context: absent
        """;

    /// <summary>The pods and Secrets that the operator's planner gives a new cluster.</summary>
    public static IReadOnlyList<HostSetup> OfResource(string text)
    {
        const int PassesMax = 8;
        var simulation = new SimulatedCluster { Cluster = SimulatedCluster.Stored(Api.Samples.Valid(text)), Now = DateTimeOffset.UtcNow };
        var issuer = CertificateAuthority.Create("issuer", Validity.From(simulation.Now, TimeSpan.FromDays(30)));
        for (var pass = 0; pass < PassesMax; pass++)
        {
            foreach (var action in simulation.PlanAndReport().Actions)
            {
                simulation.Execute(action);
            }

            simulation.Objects.OfType<CertManagerCertificate>().ToList().ForEach(request => Issue(simulation, issuer, request.Spec!));
        }

        return Of(simulation.Objects.OfType<V1StatefulSet>(), simulation.Secrets.All.Values.Select(stored => stored.Secret));
    }

    /// <summary>The pods of a chart, with the Secrets that it generates when an API server has no release of it.</summary>
    /// <param name="options">Those of helm, such as values.</param>
    public static async Task<IReadOnlyList<HostSetup>> OfChartAsync(Site site, string chart, params IEnumerable<string> options)
    {
        await (await SharedKubernetes.GetAsync()).WriteKubeconfigAsync(Path.Combine(site.Folder, "kubeconfig"));
        return OfManifest(await Tool.Find("helm", site.Folder).RunAsync(
            ["template", "store", Path.Combine(Repository.Root, chart), "--namespace", Namespace, "--dry-run=server", .. options]));
    }

    /// <summary>The pods of StatefulSets, and one of each Deployment and Job that is no client.</summary>
    public static IReadOnlyList<HostSetup> OfManifest(string text)
    {
        var objects = YamlJson.Read(text).ToLookup(one => (string?)one["kind"], one => one.ToJsonString());
        var secrets = objects["Secret"].Select(json => KubernetesJson.Deserialize<V1Secret>(json)).ToList();
        var templates = objects["Deployment"].Select(json => KubernetesJson.Deserialize<V1Deployment>(json).Spec.Template)
            .Concat(objects["Job"].Select(json => KubernetesJson.Deserialize<V1Job>(json).Spec.Template));
        var others = from setup in templates.Select((template, index) => Of($"pod-{index}", template.Spec, secrets))
                     where !setup.IsClient
                     select setup with { Files = new Dictionary<string, string>(setup.Files) { [".kube/config"] = Kubeconfig } };
        return [.. Of(objects["StatefulSet"].Select(json => KubernetesJson.Deserialize<V1StatefulSet>(json)), secrets), .. others];
    }

    /// <summary>A pod by itself.</summary>
    public static HostSetup OfPod(JsonObject pod) => Of("pod-0", KubernetesJson.Deserialize<V1Pod>(pod.ToJsonString()).Spec, []);

    private static List<HostSetup> Of(IEnumerable<V1StatefulSet> workloads, IEnumerable<V1Secret> secrets) =>
    [
        .. from workload in workloads
           from ordinal in Enumerable.Range(workload.Spec.Ordinals?.Start ?? 0, workload.Spec.Replicas ?? 1)
           let pod = $"{workload.Name()}-{ordinal}"
           let name = $"{pod}.{workload.Spec.ServiceName}"
           select Of(pod, workload.Spec.Template.Spec, [.. secrets], workload.Spec.Template.Metadata) with
           {
               Aliases = [name, $"{name}.{Namespace}.svc", $"{name}.{Namespace}.svc.cluster.local"],
           },
    ];

    private static HostSetup Of(string name, V1PodSpec pod, List<V1Secret> secrets, V1ObjectMeta? metadata = null)
    {
        var container = Assert.Single(pod.Containers);
        var variables = ContainerEnvironment.Of(container, name, source => Read(source.Name).GetValueOrDefault(source.Key, ""), metadata);
        var files = from mount in container.VolumeMounts ?? []
                    join volume in pod.Volumes on mount.Name equals volume.Name
                    from source in volume.Projected?.Sources.Select(one => one.Secret)
                        ?? (volume.Secret is { } whole ? [new() { Name = whole.SecretName, Items = whole.Items }] : [])
                    from value in Read(source.Name)
                    from path in source.Items?.Where(item => item.Key == value.Key).Select(item => item.Path) ?? [value.Key]
                    select KeyValuePair.Create($"{mount.MountPath}/{path}", value.Value);

        // Each image's entry point has the image's name.
        var program = container.Command ?? [container.Image.Split(':')[0].Split('/')[^1]];
        var command = program.Concat(container.Args ?? []).Select(word => ContainerEnvironment.Expand(word, variables));
        return new(name, [.. command]) { Variables = variables, Files = files.ToDictionary() };

        // The owner's own Secrets, such as a bucket's login, are missing. A node that needs one fails to start.
        Dictionary<string, string> Read(string secret) => secrets.Find(one => one.Name() == secret)?.Data
            .ToDictionary(pair => pair.Key, pair => Encoding.UTF8.GetString(pair.Value)) ?? [];
    }

    // As cert-manager does.
    private static void Issue(SimulatedCluster simulation, CertificateAuthority issuer, JsonObject request)
    {
        var usages = Texts("usages").Contains("client auth") ? CertificateUsages.Both : CertificateUsages.Server;
        var profile = new CertificateProfile((string)request["commonName"]!, usages) { Uris = Texts("uris"), Hosts = Texts("dnsNames") };
        if ((string)request["secretName"]! is var name && !simulation.Secrets.All.ContainsKey(name))
        {
            var pair = issuer.Issue(profile, issuer.Facts.Validity);
            simulation.Secrets.Give(name, ("tls.crt", pair.Certificate), ("tls.key", pair.Key), ("ca.crt", issuer.Certificate));
        }

        string[] Texts(string field) => [.. request[field]?.AsArray().GetValues<string>() ?? []];
    }
}
