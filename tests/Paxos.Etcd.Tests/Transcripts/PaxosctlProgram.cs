using Paxos.Cli;
using Paxos.Cli.Streams;

namespace Paxos.Etcd.Tests.Transcripts;

/// <summary>Our paxosctl, within the tests' process.</summary>
/// <param name="name">What it is called as.</param>
internal sealed class PaxosctlProgram(string name = "paxosctl") : IProgram
{
    /// <inheritdoc/>
    public async Task<Outcome> RunAsync(IReadOnlyList<string> arguments, string input, int? lines)
    {
        using var interrupt = new CancellationTokenSource(TimeLimits.Process);
        using var output = new CountingWriter(lines, interrupt);
        using var error = new StringWriter { NewLine = "\n" };
        var surroundings = new CommandEnvironment
        {
            Input = new MemoryStream(System.Text.Encoding.UTF8.GetBytes(input)),
            Output = output,
            Error = error,
            ReadVariable = _ => null,
            ProgramPath = name,
        };

        // A busy machine may need more than the default of five seconds.
        string[] timeout = arguments.Any(word => word.Split('=')[0] is "--timeout" or "--command-timeout") ? [] : ["--timeout", "60s"];
        var exitCode = await new Paxosctl(surroundings).RunAsync([.. timeout, .. arguments], interrupt.Token);
        if (lines is null)
        {
            return new Outcome(output.ToString(), error.ToString(), exitCode);
        }

        var beginning = output.ToString().Split('\n').Take(lines.Value).Select(line => $"{line}\n");
        return new Outcome(string.Concat(beginning), string.Empty, ExitCode: 0);
    }

    /// <summary>Interrupts the program when it has written enough.</summary>
    private sealed class CountingWriter : StringWriter
    {
        private readonly int? limit;
        private readonly CancellationTokenSource interrupt;

        public CountingWriter(int? limit, CancellationTokenSource interrupt)
        {
            this.limit = limit;
            this.interrupt = interrupt;
            NewLine = "\n";
        }

        public override void Flush()
        {
            if (limit is { } enough && ToString().Count(character => character == '\n') >= enough)
            {
                interrupt.Cancel();
            }
        }
    }
}
