namespace Paxos.Processes;

/// <summary>Gives a program one of several equal parts of a core.</summary>
internal sealed class CpuCgroup(int parts, string program) : Cgroup(
    "cpu",
    program,
    [("cpu.cfs_period_us", $"{parts * QuotaMicroseconds}"), ("cpu.cfs_quota_us", $"{QuotaMicroseconds}")],
    [("cpu.max", $"{QuotaMicroseconds} {parts * QuotaMicroseconds}")])
{
    // Short turns resemble a slow machine. With long ones, it would be a fast machine that often stands still.
    private const int QuotaMicroseconds = 2_000;
}
