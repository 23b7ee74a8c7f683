using Paxos.Protocol.Health;

namespace Paxos.Node.Telemetry;

/// <summary>The parts of the <see cref="Assessment"/> that have no older field in the JSON.</summary>
internal sealed record HealthStatus(
    bool ServesReads, bool ServesWrites, string? Mode, IReadOnlyList<string> Problems, IReadOnlyList<string[]> BrokenLinks)
{
    public static HealthStatus Of(Assessment it) =>
        new(it.ServesReads, it.ServesWrites, it.Mode?.ToString(), [.. it.Problems.Select(problem => problem.Text)], it.BrokenLinks);
}
