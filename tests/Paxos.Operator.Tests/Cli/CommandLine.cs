using System.Text;
using Microsoft.Extensions.Time.Testing;
using Paxos.Cli;
using Paxos.Cli.Streams;

namespace Paxos.Operator.Tests.Cli;

/// <summary>Runs paxosctl inside the test process.</summary>
internal sealed record CommandLine(int ExitCode, string Output, string Error)
{
    /// <summary>Runs it.</summary>
    public static Task<CommandLine> RunAsync(params string[] arguments) => RunAsync("paxosctl", [], null, arguments);

    /// <summary>Runs it against a staged cluster.</summary>
    public static Task<CommandLine> RunAsync(StagedCluster staged, params string[] arguments) => RunAsync(
        "paxosctl",
        new Dictionary<string, string> { ["KUBECONFIG"] = staged.Kubeconfig },
        new FakeTimeProvider(staged.Now),
        arguments);

    /// <summary>Runs it by a name and in an environment.</summary>
    public static async Task<CommandLine> RunAsync(
        string calledAs,
        Dictionary<string, string> variables,
        TimeProvider? time,
        string[] arguments,
        StringWriter? listener = null,
        CancellationToken cancellationToken = default)
    {
        var output = listener ?? new StringWriter { NewLine = "\n" };
        var error = new StringWriter { NewLine = "\n" };
        var environment = new CommandEnvironment
        {
            Input = new MemoryStream(Encoding.UTF8.GetBytes("")),
            Output = output,
            Error = error,
            ProgramPath = calledAs,
            Time = time ?? TimeProvider.System,
            ReadVariable = variables.GetValueOrDefault,
        };
        // A busy machine may need more than the default of five seconds.
        var timeout = arguments.Contains("--timeout") || arguments is ["--version"] ? Array.Empty<string>() : ["--timeout", "60s"];
        var exitCode = await new Paxosctl(environment).RunAsync([.. arguments, .. timeout], cancellationToken);
        return new CommandLine(exitCode, output.ToString(), error.ToString());
    }
}
