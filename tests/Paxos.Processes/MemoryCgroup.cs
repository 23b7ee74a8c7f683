namespace Paxos.Processes;

/// <summary>Limits the memory of a program, and gives it no swap.</summary>
internal sealed class MemoryCgroup(int mebibytes, string program) : Cgroup(
    "memory",
    program,
    [("memory.limit_in_bytes", $"{mebibytes}M"), ("memory.memsw.limit_in_bytes", $"{mebibytes}M")],
    [("memory.max", $"{mebibytes}M"), ("memory.swap.max", "0")]);
