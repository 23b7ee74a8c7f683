using System.Diagnostics;
using System.Globalization;

namespace Paxos.Processes.Isolation;

/// <summary>Prints progress lines, each with the time since the start.</summary>
/// <param name="output">Takes the lines.</param>
internal sealed class Progress(TextWriter output)
{
    private readonly Stopwatch clock = Stopwatch.StartNew();
    private readonly Lock access = new();

    public void Say(string line)
    {
        lock (access)
        {
            output.WriteLine(string.Create(CultureInfo.InvariantCulture, $"[{clock.Elapsed.TotalSeconds,6:f1} s] {line}"));
        }
    }

    /// <summary>Says a line of the result, without the time.</summary>
    public void Result(string line)
    {
        lock (access)
        {
            output.WriteLine(line);
        }
    }
}
