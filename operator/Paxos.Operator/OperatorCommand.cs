using System.CommandLine;
using System.CommandLine.Parsing;
using System.Text.RegularExpressions;
using Microsoft.Extensions.Logging;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning;
using Paxos.Operator.Runtime;

namespace Paxos.Operator;

/// <summary>The command line. Options that it does not set come from the environment.</summary>
internal sealed partial class OperatorCommand
{
    private const int PortMax = 65_535;

    private readonly Func<string, string?> environment;
    private readonly Option<string?> kubeconfig;
    private readonly Option<string?> watched;
    private readonly Option<string?> lease;
    private readonly Option<string?> podUser;
    private readonly Option<string?> ownNamespace;
    private readonly Option<string?> identity;
    private readonly Option<string?> logLevel;
    private readonly Option<string?> logFormat;

    private readonly Option<int> port = new("--health-port")
    {
        HelpName = "PORT",
        Description = "The port for /livez, /readyz and /metrics, 0 to 65535; 0 for any free port.",
        DefaultValueFactory = _ => 8080,
        Validators = { CheckPort },
    };

    private readonly Option<bool> withoutLeaderElection = new("--no-leader-election")
    {
        Description = "Disables leader election. Only for a single instance during development.",
    };

    private readonly Argument<Uri> address = new("URL")
    {
        Description = "Where the operator serves /readyz, such as http://paxos-operator:8080.",
        CustomParser = ParseAddress,
    };

    /// <param name="environment">Returns the value of an environment variable; null if it is not set.</param>
    public OperatorCommand(Func<string, string?> environment)
    {
        this.environment = environment;
        kubeconfig = TextOption(
            "--kubeconfig", "FILE", "The kubeconfig file. Defaults to $KUBECONFIG, ~/.kube/config or the pod's service account.", null);
        watched = DnsLabelOption(
            "--watch-namespace", "a namespace", "The namespaces to manage, separated by commas. Defaults to all.",
            "WATCH_NAMESPACE", isList: true);
        ownNamespace = DnsLabelOption(
            "--namespace", "a namespace", "The operator's own namespace, which holds its Lease. Defaults to 'default'.", "POD_NAMESPACE");
        lease = DnsLabelOption("--lease", "a name", "The name of the Lease for leader election. Defaults to paxos-operator.", "LEASE_NAME");
        podUser = ChoiceOption(
            "--pod-user", "Who sets the pods' user ID: the image, or a platform such as OpenShift.", "POD_USER", "Image", "Platform");
        identity = TextOption("--identity", "NAME", "This instance's identity in leader election. Defaults to the host name.", "POD_NAME");
        logLevel = ChoiceOption("--log-level", "The lowest level that is logged.", "LOG_LEVEL", "information", "debug", "warning", "error");
        logFormat = ChoiceOption("--log-format", "The log format.", "LOG_FORMAT", "json", "text");
        (kubeconfig.Recursive, watched.Recursive) = (true, true);
    }

    /// <param name="run">Runs the operator and returns the exit code.</param>
    /// <param name="check">Runs the command <c>check</c> with the address of an operator and returns the exit code.</param>
    public RootCommand Create(
        Func<OperatorOptions, CancellationToken, Task<int>> run, Func<OperatorOptions, Uri, CancellationToken, Task<int>> check)
    {
        var checkCommand = new Command("check", "Checks that an operator is ready and PaxosClusters can be listed. Waits up to 30 seconds.")
        {
            address,
        };
        checkCommand.SetAction((parsed, cancellationToken) =>
            check(ReadConnection(parsed), parsed.GetValue(address)!, cancellationToken));
        var command = new RootCommand("Runs the operator, which reconciles PaxosCluster resources.")
        {
            kubeconfig, watched, ownNamespace, lease, identity, port, withoutLeaderElection, podUser, logLevel, logFormat, checkCommand,
        };
        command.SetAction((parsed, cancellationToken) => run(Read(parsed), cancellationToken));
        return command;
    }

    private OperatorOptions Read(ParseResult parsed) => new(
        new OperatorSettings
        {
            WatchedNamespaces = SplitNamespaces(parsed.GetValue(watched)),
            Namespace = parsed.GetValue(ownNamespace) ?? "default",
            LeaseName = parsed.GetValue(lease) ?? new OperatorSettings().LeaseName,
            Identity = parsed.GetValue(identity) ?? Environment.MachineName,
            HealthPort = parsed.GetValue(port),
            LeaderElection = !parsed.GetValue(withoutLeaderElection),
        },
        new PlatformDefaults { PodUser = Enum.Parse<PodUser>(parsed.GetValue(podUser)!) },
        parsed.GetValue(kubeconfig),
        Enum.Parse<LogLevel>(parsed.GetValue(logLevel)!, ignoreCase: true),
        parsed.GetValue(logFormat) == "json");

    // The check command has only the connection options.
    private OperatorOptions ReadConnection(ParseResult parsed) => new(
        new OperatorSettings { WatchedNamespaces = SplitNamespaces(parsed.GetValue(watched)) },
        new PlatformDefaults(),
        parsed.GetValue(kubeconfig),
        LogLevel.Warning,
        IsJson: false);

    private static void CheckPort(OptionResult result)
    {
        var port = result.GetValueOrDefault<int>();
        if (port is < 0 or > PortMax)
        {
            result.AddError($"--health-port must be 0 to {PortMax}. It is {port}.");
        }
    }

    private static Uri? ParseAddress(ArgumentResult result)
    {
        var text = result.Tokens[0].Value;
        if (Uri.TryCreate(text, UriKind.Absolute, out var address) && address.Scheme == Uri.UriSchemeHttp)
        {
            return address;
        }

        result.AddError($"URL must be an address that begins with http://. It is '{text}'.");
        return null;
    }

    private Option<string?> TextOption(string name, string what, string description, string? variable) => new(name)
    {
        HelpName = what,
        Description = variable is null ? description : $"{description} Also ${variable}.",
        DefaultValueFactory = _ => FromEnvironment(variable),
    };

    private Option<string?> DnsLabelOption(string name, string what, string description, string variable, bool isList = false)
    {
        var option = TextOption(name, "NAME", description, variable);
        option.Validators.Add(result =>
        {
            var text = result.GetValueOrDefault<string?>();
            var values = isList || string.IsNullOrEmpty(text) ? SplitNamespaces(text) : [text];
            foreach (var invalid in values.Where(value => !DnsLabelPattern().IsMatch(value)))
            {
                result.AddError($"{name} must be {what}: 1 to 63 lower-case letters, digits and hyphens. It is '{invalid}'.");
            }
        });
        return option;
    }

    private static string[] SplitNamespaces(string? text) =>
        (text ?? "").Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    private Option<string?> ChoiceOption(string name, string what, string variable, params string[] values)
    {
        var rule = $"must be {string.Join(", ", values.SkipLast(1))} or {values[^1]}";
        var option = new Option<string?>(name)
        {
            HelpName = "WORD",
            Description = $"{what} It {rule}; {values[0]} by default. Also ${variable}.",
            DefaultValueFactory = _ => FromEnvironment(variable) ?? values[0],
        };
        option.Validators.Add(result =>
        {
            if (result.GetValueOrDefault<string?>() is { } value && !values.Contains(value, StringComparer.Ordinal))
            {
                result.AddError($"{name} {rule}. It is '{value}'.");
            }
        });
        return option;
    }

    private string? FromEnvironment(string? variable) =>
        variable is not null && environment(variable) is { Length: > 0 } value ? value : null;

    [GeneratedRegex(@"^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?\z", RegexOptions.CultureInvariant)]
    private static partial Regex DnsLabelPattern();
}

/// <summary>The options of the command line.</summary>
/// <param name="Kubeconfig">The kubeconfig; null to search for one, or else use the pod's service account.</param>
/// <param name="IsJson">Whether log lines are JSON instead of plain text.</param>
internal sealed record OperatorOptions(
    OperatorSettings Settings, PlatformDefaults Platform, string? Kubeconfig, LogLevel LogLevel, bool IsJson);
