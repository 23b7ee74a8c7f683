using Paxos.ControlPlane.Client;

namespace Paxos.Operator.EndToEnd.Tests.Testbeds;

/// <summary>
/// One test's namespace, in which the operator works. By default it is on a local control plane with nodes as processes;
/// PAXOS_TEST_KUBECONFIG names any other Kubernetes.
/// </summary>
internal abstract class Testbed : IAsyncDisposable
{
    private const string KubeconfigVariable = "PAXOS_TEST_KUBECONFIG";

    /// <summary>The namespace.</summary>
    public required string Namespace { get; init; }

    /// <summary>kubectl, with the testbed's configuration.</summary>
    public required Tool Kubectl { get; init; }

    /// <summary>The images of nodes that it has.</summary>
    public required NodeVersions Versions { get; init; }

    /// <summary>Whether the tests were given a Kubernetes, and make none.</summary>
    public static bool IsGiven => Environment.GetEnvironmentVariable(KubeconfigVariable) is { Length: > 0 };

    /// <summary>Starts one on the Kubernetes that is given.</summary>
    public static async Task<Testbed> StartGivenAsync() =>
        await GivenTestbed.StartAsync(Environment.GetEnvironmentVariable(KubeconfigVariable)!);

    /// <summary>What else may explain a failure: the ends of the logs of the operator and of the pods.</summary>
    public abstract Task<string> LogAsync();

    /// <inheritdoc/>
    public abstract ValueTask DisposeAsync();
}
