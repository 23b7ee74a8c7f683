using Paxos.Store;

namespace Paxos.Serving;

/// <summary>The switch of the planted bugs. It is compiled only into the copy of the core that has them.</summary>
public static class Planted
{
    private static readonly string? Bug = Environment.GetEnvironmentVariable("PLANTED_BUG");

    /// <summary>Whether a bug is on.</summary>
    public static bool Is(string bug) => Bug == bug;

    /// <summary>Only now and then, as a race does, so that the node goes on working.</summary>
    public static bool Strikes(string bug) => Is(bug) && Random.Shared.Next(8) == 0;

    /// <summary>The events of a response, perhaps without the last one of a revision that has several.</summary>
    internal static List<Change> Cut(List<Change> events) =>
        events is [.., var one, var last] && one.Current.ModRevision == last.Current.ModRevision && Strikes("RevisionIsCut")
            ? events[..^1]
            : events;
}
