using System.Text.Json.Nodes;
using Paxos.ControlPlane.Client;

namespace Paxos.Operator.EndToEnd.Tests.Testbeds;

/// <summary>
/// One test's namespace, in which the operator works. By default it is on <see cref="RealHosts"/>;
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

    /// <summary>Starts one, on the Kubernetes that is given if there is one.</summary>
    /// <param name="isExclusive">Whether no other test runs meanwhile.</param>
    public static async Task<Testbed> StartAsync(bool isExclusive) => IsGiven
        ? await GivenTestbed.StartAsync(Environment.GetEnvironmentVariable(KubeconfigVariable)!)
        : await HostsTestbed.CreateAsync(isExclusive);

    /// <summary>The namespace's objects of a kind.</summary>
    public virtual async Task<IReadOnlyList<JsonObject>> ListAsync(Kind kind) =>
        [.. JsonNode.Parse(await Kubectl.RunAsync("get", "--raw", kind.PathOf(Namespace)))!["items"]!.AsArray().OfType<JsonObject>()];

    /// <summary>What else may explain a failure: the ends of the logs of the operator and of the pods.</summary>
    public abstract Task<string> LogAsync();

    /// <inheritdoc/>
    public abstract ValueTask DisposeAsync();
}
