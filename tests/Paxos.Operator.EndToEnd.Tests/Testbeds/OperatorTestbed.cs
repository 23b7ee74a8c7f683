using Paxos.ControlPlane.Client;
using Paxos.ControlPlane.Faults;
using Paxos.Processes.Isolation;

namespace Paxos.Operator.EndToEnd.Tests.Testbeds;

/// <summary>
/// A testbed that runs the operator's program beside the test, with the chart's service account and behind a proxy. There it can be a
/// managed build, and a test sees and disturbs its requests.
/// </summary>
internal abstract class OperatorTestbed(string folder, string program) : Testbed
{
    protected const string Release = "paxos-operator";

    private const string First = "first";
    private const int TailLines = 30;

    protected static readonly NodeVersions Images = new("paxos-node", "0.9.0", "0.9.1", Crashing: "0.9.2-crashing");

    private readonly Lock gate = new();
    private readonly List<OperatorProcess> operators = [];
    private Task keeping = Task.CompletedTask;
    private bool isEnding;
    private volatile OperatorProcess? crashed;

    /// <summary>The home of its tools, with the administrator's <c>kubeconfig</c>.</summary>
    public string Folder => folder;

    public Tool Helm => Tool.Find("helm", folder);

    protected static string Chart => Path.Combine(Repository.Root, "charts", "paxos-operator");

    protected Undo Undo { get; } = new(new Progress(Console.Out));

    /// <summary>The files with the logs of its pods.</summary>
    protected abstract IEnumerable<string> PodLogs { get; }

    /// <summary>The test's own way to the namespace.</summary>
    public required ApiClient Api { get; init; }

    /// <summary>The operators' way to the API server.</summary>
    public FaultProxy Proxy { get; private set; } = null!;

    /// <summary>The operator is killed after each write but those of its lease, before it gets the response, and starts again.</summary>
    public bool IsCrashing { get; set; }

    public int Crashes { get; private set; }

    private string OperatorKubeconfig => Path.Combine(folder, "operator.kubeconfig");

    /// <summary>All that the operators with this one's identity have written.</summary>
    public string LogOf(OperatorProcess instance) => Read(OperatorProcess.LogOf(folder, instance.Identity));

    /// <summary>The first operator. It is started again when it ends by itself, and not when a test ends it.</summary>
    public OperatorProcess Operator => Operators.Last(one => one.Identity == First);

    private IReadOnlyList<OperatorProcess> Operators
    {
        get
        {
            lock (gate)
            {
                return [.. operators];
            }
        }
    }

    /// <summary>Starts one more operator.</summary>
    /// <exception cref="InvalidOperationException">The testbed ends.</exception>
    public OperatorProcess StartOperator(string identity) =>
        TryStart(identity) ?? throw new InvalidOperationException("The testbed ends.");

    /// <summary>Replaces the operator by another program, as an upgrade of the chart does.</summary>
    public async Task ReplaceOperatorAsync(string next)
    {
        // After that exit code the old program would start again, and the wait would never end.
        Assert.NotEqual(OperatorProcess.LostExitCode, await Operator.TerminateAsync());
        await keeping;
        program = next;
        keeping = KeepAsync();
    }

    /// <inheritdoc/>
    public override Task<string> LogAsync()
    {
        var files = Operators.Select(one => one.Identity).Distinct().Select(identity => OperatorProcess.LogOf(folder, identity));
        return Task.FromResult(string.Join('\n', files.Concat(PodLogs).Select(file =>
            $"--- {file}\n{string.Join('\n', Read(file).Split('\n').TakeLast(TailLines))}")));
    }

    /// <summary>Ends everything, and asserts that the chart's roles have allowed all that the operator asked for.</summary>
    public override async ValueTask DisposeAsync()
    {
        lock (gate)
        {
            isEnding = true;
        }

        foreach (var one in Operators)
        {
            await one.DisposeAsync();
        }

        await keeping;
        await Undo.DisposeAsync();
        Assert.Empty(Proxy?.Unauthorized ?? []);
    }

    /// <summary>Installs the chart without pods, and starts the first operator.</summary>
    /// <param name="connect">Connects to the API server with a token.</param>
    protected async Task StartOperatorsAsync(Func<string, HttpClient> connect)
    {
        await Helm.RunAsync(
            "install", Release, Chart, "--namespace", Namespace, "--set", $"replicas=0,crds.enabled=false,watchNamespace={Namespace}");
        var proxy = Proxy = await FaultProxy.StartAsync(connect(await Api.TokenAsync(Release)));
        Undo.Add("the proxy", () => proxy.DisposeAsync().AsTask());
        await Proxy.WriteKubeconfigAsync(OperatorKubeconfig);
        Proxy.Faults.Noted += CrashAfter;
        keeping = KeepAsync();
    }

    protected async Task StopOperatorAsync()
    {
        await Operator.KillAsync();
        await keeping;
        Assert.Empty(Proxy.Unauthorized);
    }

    // As a Deployment does: on a busy machine it may lose its lease, and ends then.
    private async Task KeepAsync()
    {
        while (TryStart(First) is { } running && (await running.Ended == OperatorProcess.LostExitCode || running == crashed))
        {
        }
    }

    private void CrashAfter(RequestRecord request)
    {
        lock (gate)
        {
            if (request is { IsWrite: true, Resource: not "leases.coordination.k8s.io" } && IsCrashing && !isEnding)
            {
                Crashes++;
                crashed = Operator;
                _ = crashed.KillAsync();
            }
        }
    }

    private OperatorProcess? TryStart(string identity)
    {
        lock (gate)
        {
            if (isEnding)
            {
                return null;
            }

            var started = OperatorProcess.Start(program, OperatorKubeconfig, Namespace, identity, folder);
            operators.Add(started);
            return started;
        }
    }

    protected static string Read(string file)
    {
        using var reader = new StreamReader(new FileStream(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite));
        return reader.ReadToEnd();
    }
}
