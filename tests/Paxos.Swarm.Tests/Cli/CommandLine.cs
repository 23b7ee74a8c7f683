using System.Text;
using Paxos.Cli;
using Paxos.Cli.Streams;

namespace Paxos.Swarm.Tests.Cli;

/// <summary>Runs paxosctl in this process.</summary>
internal static class CommandLine
{
    /// <summary>Runs it with an engine's program in its environment, or with none.</summary>
    public static async Task<Outcome> RunAsync(string? docker, string input, params string[] arguments)
    {
        var output = new StringWriter { NewLine = "\n" };
        var error = new StringWriter { NewLine = "\n" };
        var environment = new CommandEnvironment
        {
            Input = new MemoryStream(Encoding.UTF8.GetBytes(input)),
            Output = output,
            Error = error,
            ReadVariable = name => name switch
            {
                "PAXOS_DOCKER" => docker ?? "false",
                "XDG_CONFIG_HOME" => Path.GetDirectoryName(docker),
                _ => null,
            },
        };
        var exitCode = await new Paxosctl(environment).RunAsync(arguments, CancellationToken.None);
        return new Outcome(exitCode, output.ToString(), error.ToString());
    }
}

/// <summary>The exit code and output of a command.</summary>
internal sealed record Outcome(int ExitCode, string Output, string Error);
