namespace Paxos;

/// <summary>
/// The one switch for bugs planted on purpose, to show that the simulator finds them. It exists only where the simulator compiles these
/// sources; a test shows that what is shipped has no trace of it.
/// </summary>
internal static class Planted
{
    /// <summary>The bug that is on in this thread's runs; none at first. Runs of two threads may have different ones.</summary>
    [field: ThreadStatic]
    public static PlantedBug Active { get; set; }

    /// <summary>Whether <paramref name="bug"/> is on.</summary>
    public static bool Is(PlantedBug bug) => Active == bug;
}
