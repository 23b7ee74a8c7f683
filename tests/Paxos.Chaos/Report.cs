using Paxos.Processes.Isolation;

namespace Paxos.Chaos;

/// <summary>The checks of a run.</summary>
/// <param name="progress">Takes the lines.</param>
internal sealed class Report(Progress progress)
{
    private readonly List<(string What, string? Problem)> checks = [];

    /// <summary>How many checks have failed.</summary>
    public int Failed => checks.Count(check => check.Problem is not null);

    /// <summary>Records a check.</summary>
    /// <param name="what">What should hold.</param>
    /// <param name="problem">Why it does not; null if it does.</param>
    public void Check(string what, string? problem) => checks.Add((what, problem));

    /// <summary>Prints it, with the counts of checks last.</summary>
    /// <returns>The program's exit code.</returns>
    public int End()
    {
        foreach (var (what, problem) in checks)
        {
            progress.Result(problem is null ? $"ok: {what}" : $"FAILED: {what}: {problem}");
        }

        progress.Result($"{checks.Count - Failed} passed, {Failed} failed");
        return Failed > 0 ? 1 : 0;
    }
}
