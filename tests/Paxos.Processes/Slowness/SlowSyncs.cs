namespace Paxos.Processes.Slowness;

/// <summary>Starts a program so that each of its syncs takes longer. It needs strace, and no root.</summary>
internal static class SlowSyncs
{
    /// <summary>Started in the program's place, with its arguments and <see cref="Variables"/>.</summary>
    public static string Launcher { get; } = Path.Combine(Repository.Root, "tests", "Paxos.Processes", "Slowness", "slow-syncs.sh");

    /// <exception cref="NotSupportedException">strace is not installed.</exception>
    public static IReadOnlyDictionary<string, string> Variables(string program, TimeSpan delay)
    {
        CheckInstalled();
        return new Dictionary<string, string>
        {
            ["SLOW_PROGRAM"] = program,
            ["SLOW_SYNC_MICROSECONDS"] = $"{(long)delay.TotalMicroseconds}",
        };
    }

    /// <exception cref="NotSupportedException">strace is not installed.</exception>
    public static void CheckInstalled()
    {
        if (InstalledProgram.Find("strace") is null)
        {
            throw new NotSupportedException("Slow syncs need strace. Run: apt-get install strace");
        }
    }
}
