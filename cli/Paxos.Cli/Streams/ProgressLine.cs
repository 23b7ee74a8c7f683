using Paxos.Administration.Reporting;

namespace Paxos.Cli.Streams;

/// <summary>
/// Shows progress on standard error: on a terminal in one line that overwrites itself, otherwise in a line for each change.
/// </summary>
internal sealed class ProgressLine(CommandEnvironment environment) : IProgressLine
{
    private string lastLine = "";

    public TimeSpan Interval => TimeSpan.FromSeconds(environment.ErrorIsTerminal ? 0.5 : 10);

    public void Show(string line)
    {
        if (line == lastLine)
        {
            return;
        }

        if (environment.ErrorIsTerminal)
        {
            environment.Error.Write($"\r{line.PadRight(lastLine.Length)}");
        }
        else
        {
            environment.Error.WriteLine(line);
        }

        lastLine = line;
    }

    /// <summary>Keeps the last text, and continues on a new line.</summary>
    public void End()
    {
        if (environment.ErrorIsTerminal && lastLine.Length > 0)
        {
            environment.Error.WriteLine();
        }

        lastLine = "";
    }
}
