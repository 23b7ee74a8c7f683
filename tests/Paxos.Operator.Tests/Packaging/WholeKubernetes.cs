using Paxos.ControlPlane;
using Paxos.ControlPlane.Hosts;

namespace Paxos.Operator.Tests.Packaging;

/// <summary>
/// A control plane without the definition of PaxosCluster, for tests that install and remove what belongs to no namespace. They cannot
/// share one with others, and run one after another.
/// </summary>
[CollectionDefinition(nameof(WholeKubernetes))]
public sealed class WholeKubernetes : IAsyncLifetime, ICollectionFixture<WholeKubernetes>
{
    private Kubelet kubelet = null!;

    internal LocalKubernetes Kubernetes { get; private set; } = null!;

    public async Task InitializeAsync()
    {
        Kubernetes = await LocalKubernetes.StartAsync(definitions: []);
        kubelet = await Kubelet.StartAsync(Kubernetes.Api, new StagedPods());
    }

    public async Task DisposeAsync()
    {
        // Also called when the start has failed.
        await using var kubernetes = Kubernetes;
        await using var hosts = kubelet;
    }
}
