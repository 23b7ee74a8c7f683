using System.CommandLine;
using k8s;
using k8s.Exceptions;
using k8s.KubeConfigModels;
using Paxos.Administration.Failures;
using Paxos.Administration.Reporting;
using Paxos.Cli.Streams;
using Paxos.Kubernetes.Connection;

namespace Paxos.Cli.Kubernetes;

/// <summary>An API server and the namespace to use, found in the same way as kubectl does.</summary>
/// <param name="Context">The kubeconfig's context; null inside a pod.</param>
internal sealed record ApiTarget(KubernetesClientConfiguration Connection, string Namespace, string? Context)
{
    private const string DefaultNamespace = "default";

    public override string ToString() => Context is null ? Connection.Host : $"{Connection.Host} (context {Context})";

    /// <param name="file">The value of <c>--kubeconfig</c>.</param>
    /// <param name="context">The value of <c>--context</c>; null for the current one.</param>
    /// <param name="namespace">The value of <c>--namespace</c>; null for the context's.</param>
    /// <exception cref="CommandFailure">Usage: no API server is configured, or the kubeconfig is invalid.</exception>
    public static ApiTarget Find(string? file, string? context, string? @namespace, CommandEnvironment environment)
    {
        var files = FindKubeconfigFiles(file, environment);
        if (files.Count == 0)
        {
            return KubernetesClientConfiguration.IsInCluster() && context is null
                ? InPod(@namespace)
                : throw CommandFailure.Usage(
                    $"No Kubernetes cluster is configured. Pass --kubeconfig, set {Kubeconfig.Variable}, create ~/.kube/config, or run "
                    + "inside a pod.");
        }

        var paths = string.Join(Path.PathSeparator, files.Select(item => item.FullName));
        try
        {
            return FromKubeconfig(Kubeconfig.Read(files), paths, context, @namespace);
        }
        catch (Exception failure) when (failure is KubeConfigException or FormatException)
        {
            throw CommandFailure.Usage($"{paths} is not a usable kubeconfig: {failure.Message}");
        }
    }

    private static ApiTarget FromKubeconfig(K8SConfiguration config, string paths, string? context, string? @namespace)
    {
        var choices = (config.Contexts ?? []).Select(item => item.Name).Order(StringComparer.Ordinal).ToList();
        var chosen = context ?? config.CurrentContext;
        if (string.IsNullOrEmpty(chosen))
        {
            throw CommandFailure.Usage($"{paths} has no current context. Pass --context with one of {string.Join(", ", choices)}.");
        }

        if (!choices.Contains(chosen, StringComparer.Ordinal))
        {
            throw CommandFailure.Usage(
                $"--context must be one of {string.Join(", ", choices)}, the contexts of {paths}. It is '{chosen}'.");
        }

        var connection = KubeconfigConnection.Create(config, chosen);
        return new ApiTarget(connection, NamespaceOf(@namespace, connection.Namespace), chosen);
    }

    private static ApiTarget InPod(string? @namespace)
    {
        var connection = KubeconfigConnection.CreateInPod();
        return new ApiTarget(connection, NamespaceOf(@namespace, connection.Namespace), null);
    }

    private static string NamespaceOf(string? given, string? configured) =>
        given ?? (string.IsNullOrEmpty(configured) ? DefaultNamespace : configured);

    private static IReadOnlyList<FileInfo> FindKubeconfigFiles(string? given, CommandEnvironment environment)
    {
        if (given is not null)
        {
            return File.Exists(given)
                ? [new FileInfo(given)]
                : throw CommandFailure.Usage($"--kubeconfig must name a file. '{given}' does not exist.");
        }

        try
        {
            return Kubeconfig.Find(environment.ReadVariable);
        }
        catch (FileNotFoundException failure)
        {
            throw CommandFailure.Usage(failure.Message);
        }
    }
}

/// <summary>The arguments that select a PaxosCluster and its API server, named as in kubectl.</summary>
internal sealed class ClusterArguments
{
    private readonly Argument<string> name = new("NAME") { Description = "The PaxosCluster's name." };

    private readonly Option<string?> @namespace = new("--namespace", "-n")
    {
        Description = "The namespace. [default: the context's]",
        HelpName = "NAMESPACE",
    };

    private readonly Option<string?> context = new("--context")
    {
        Description = "The context of the kubeconfig. [default: its current one]",
        HelpName = "CONTEXT",
    };

    private readonly Option<string?> kubeconfig = new("--kubeconfig")
    {
        Description = "The kubeconfig. [KUBECONFIG, which may name several files; default: ~/.kube/config, or the pod's service account]",
        HelpName = "FILE",
    };

    public Command CreateCommand(string commandName, string description, Option option) =>
        new(commandName, description) { name, @namespace, context, kubeconfig, option };

    public string Name(ParseResult parsed) => parsed.GetRequiredValue(name);

    /// <summary>The beginning of a kubectl command for the same server and namespace.</summary>
    public string[] KubectlWords(ParseResult parsed, ApiTarget target) =>
    [
        "kubectl",
        .. parsed.GetValue(kubeconfig) is { Length: > 0 } file ? new[] { "--kubeconfig", Path.GetFullPath(file) } : [],
        .. target.Context is null ? [] : new[] { "--context", target.Context },
        "-n", target.Namespace,
    ];

    /// <summary>The result of <see cref="KubectlWords"/>, quoted for a shell.</summary>
    public string Kubectl(ParseResult parsed, ApiTarget target) => string.Join(' ', KubectlWords(parsed, target).Select(ShellWord.Quote));

    /// <exception cref="CommandFailure">Usage: no API server is configured, or the kubeconfig is invalid.</exception>
    public ApiTarget Target(ParseResult parsed, CommandEnvironment environment) =>
        ApiTarget.Find(parsed.GetValue(kubeconfig), parsed.GetValue(context), parsed.GetValue(@namespace), environment);
}
