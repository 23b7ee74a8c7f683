using Paxos.Administration.Reporting;

namespace Paxos.Cli.Streams;

/// <summary>The streams and the environment of a run of the program. Tests provide their own.</summary>
internal sealed class CommandEnvironment : IReporter
{
    private readonly Lock errorGate = new();

    /// <summary>Standard input, which is read only for a password, a value <c>-</c>, a transaction or a file <c>-</c>.</summary>
    public required Stream Input { get; init; }

    /// <summary>Switches the echo of standard input off, and returns what restores it; null if it is not a terminal.</summary>
    public Func<Action?> HideInput { get; init; } = () => null;

    /// <summary>Standard output, which has results only.</summary>
    public required TextWriter Output { get; init; }

    /// <summary>Cancelled when the reader of standard output has closed it, as <c>head -n 1</c> does.</summary>
    public CancellationToken OutputClosed { get; init; }

    /// <summary>Standard error, which has errors, warnings and progress.</summary>
    public required TextWriter Error { get; init; }

    /// <summary>Whether standard error is a terminal, on which a progress line may overwrite itself.</summary>
    public bool ErrorIsTerminal { get; init; }

    /// <summary>The terminal's width; null if standard output is not a terminal.</summary>
    public int? Columns { get; init; }

    /// <summary>The path or name that the program was called by. A link with another name turns it into a kubectl plugin.</summary>
    public string ProgramPath { get; init; } = "paxosctl";

    /// <summary>Called if the command will need none of the system's CAs. Only a process that runs one command may act on that.</summary>
    public Action SkipSystemCas { get; init; } = () => { };

    public TimeProvider Time { get; init; } = TimeProvider.System;

    /// <summary>Returns the value of an environment variable; null if it is not set.</summary>
    public required Func<string, string?> ReadVariable { get; init; }

    public void Warn(string text) => Note($"paxosctl: {text}");

    /// <summary>Writes a line to standard error; several threads may do so at once.</summary>
    public void Note(string line)
    {
        lock (errorGate)
        {
            Error.WriteLine(line);
        }
    }

    public IProgressLine StartProgress() => new ProgressLine(this);
}
