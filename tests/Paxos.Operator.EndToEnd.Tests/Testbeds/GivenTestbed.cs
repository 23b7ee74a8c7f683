using Paxos.ControlPlane.Client;

namespace Paxos.Operator.EndToEnd.Tests.Testbeds;

/// <summary>
/// A Kubernetes that somebody else runs; its pods' addresses must be reachable from here. The operator is installed by its chart where an
/// image is named, and stays; otherwise it is taken to be there.
/// </summary>
internal sealed class GivenTestbed : Testbed
{
    private const string Release = "paxos-operator";
    private const string OperatorNamespace = "paxos-system";
    private const string NodeVariable = "PAXOS_TEST_NODE_IMAGE";
    private const string NextVariable = "PAXOS_TEST_NODE_NEXT";
    private const string CrashVariable = "PAXOS_TEST_NODE_CRASHING";
    private const string OperatorVariable = "PAXOS_TEST_OPERATOR_IMAGE";

    /// <summary>Classes of tests begin at once, and helm takes one change of a release at a time.</summary>
    private static readonly SemaphoreSlim Turn = new(1);

    private readonly string home;

    private GivenTestbed(string home) => this.home = home;

    /// <summary>Takes it.</summary>
    /// <exception cref="InvalidOperationException">An image is not named.</exception>
    public static async Task<GivenTestbed> StartAsync(string kubeconfig)
    {
        var (repository, first) = Split(Needed(NodeVariable));
        var versions = new NodeVersions(repository, first, Needed(NextVariable), Needed(CrashVariable));
        var home = Directory.CreateTempSubdirectory("paxos-given-").FullName;
        File.Copy(kubeconfig, Path.Combine(home, "kubeconfig"));
        if (Environment.GetEnvironmentVariable(OperatorVariable) is { Length: > 0 } image)
        {
            await InstallAsync(Tool.Find("helm", home), Split(image));
        }

        var (kubectl, @namespace) = (Tool.Find("kubectl", home), $"paxos-test-{Guid.NewGuid().ToString("N")[..8]}");
        await kubectl.RunAsync("create", "namespace", @namespace);
        return new GivenTestbed(home) { Namespace = @namespace, Kubectl = kubectl, Versions = versions };
    }

    /// <inheritdoc/>
    public override async Task<string> LogAsync()
    {
        var (_, text) = await Kubectl.TryAsync(
            null, "logs", "-n", OperatorNamespace, "-l", $"app.kubernetes.io/name={Release}", "--tail=40");
        var (_, nodes) = await Kubectl.TryAsync(
            null, "logs", "-n", Namespace, "-l", "app.kubernetes.io/name=paxos-node", "--tail=20", "--prefix", "--max-log-requests=20");
        return $"{text}\n{nodes}";
    }

    /// <inheritdoc/>
    public override async ValueTask DisposeAsync()
    {
        await Kubectl.TryAsync(null, "delete", "namespace", Namespace, "--wait=false");
        Directory.Delete(home, recursive: true);
    }

    private static async Task InstallAsync(Tool helm, (string Name, string Tag) image)
    {
        await Turn.WaitAsync();
        try
        {
            await helm.RunAsync(
                "upgrade", "--install", Release, Path.Combine(Repository.Root, "charts", "paxos-operator"),
                "--namespace", OperatorNamespace, "--create-namespace",
                "--set-string", $"image.repository={image.Name},image.tag={image.Tag}", "--wait", "--timeout", "2m");
        }
        finally
        {
            Turn.Release();
        }
    }

    private static (string Name, string Tag) Split(string image)
    {
        var colon = image.LastIndexOf(':');
        return colon > image.LastIndexOf('/')
            ? (image[..colon], image[(colon + 1)..])
            : throw new InvalidOperationException($"An image must be given with its tag. It is '{image}'.");
    }

    private static string Needed(string variable) => Environment.GetEnvironmentVariable(variable) is { Length: > 0 } value
        ? value
        : throw new InvalidOperationException($"{variable} must be set for a given Kubernetes; see docs/internals/testing-kubernetes.md.");
}
