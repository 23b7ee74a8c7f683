using Paxos.Primitives;

namespace Paxos.Consensus.Gossip.Swim;

/// <summary>
/// Detects that two running processes have the same name. Each process start has a random incarnation id. After a restart the id changes
/// once; if two ids keep alternating, both processes are running.
/// </summary>
internal sealed class DuplicateNameDetector
{
    /// <summary>
    /// How often the id must switch back to the previous one (a "return") before a conflict is reported. A few returns are normal after a
    /// restart, because messages of the earlier process may be delayed.
    /// </summary>
    public const int ReturnsMax = 6;

    /// <summary>
    /// The time without a return after which counting starts again, and the time between two reports of one conflict, in milliseconds.
    /// </summary>
    public const long QuietMilliseconds = 60_000;

    // The last two processes seen with this name, the most recent one last.
    private readonly List<KnownHolder> holders = [];
    private int returnCount;
    private Instant lastReturnAt;
    private Instant nextReportAt;

    /// <summary>Records a message from a process with the name.</summary>
    /// <returns>The event if two processes use the name, otherwise null.</returns>
    public NameConflict? Record(string name, NameHolder claimant, Instant now)
    {
        var holderIndex = holders.FindIndex(other => other.Holder.IncarnationId == claimant.IncarnationId);
        var isReturn = holderIndex >= 0 && holderIndex < holders.Count - 1;
        if (holderIndex >= 0)
        {
            holders.RemoveAt(holderIndex);
        }

        // Each restart may cause a few returns, which must not add up.
        var startedAt = now.Plus(-claimant.AgeMilliseconds);
        if (holderIndex < 0 && holders.TrueForAll(other => startedAt.HasReached(other.StartedAt)))
        {
            returnCount = 0;
        }

        holders.Add(new KnownHolder(claimant, startedAt));
        if (holders.Count > 2)
        {
            holders.RemoveAt(0);
        }

        if (!isReturn)
        {
            return null;
        }

        returnCount = now.Since(lastReturnAt) > QuietMilliseconds ? 1 : returnCount + 1;
        lastReturnAt = now;
        return returnCount >= ReturnsMax && now.HasReached(nextReportAt) ? Report(name, now) : null;
    }

    private NameConflict Report(string name, Instant now)
    {
        returnCount = 0;
        nextReportAt = now.Plus(QuietMilliseconds);
        var first = holders[0];
        var second = holders[1];

        // Compare start times, because the uptimes were reported at different moments. The ids break a tie, so that all members agree on
        // which process is older.
        var startOrder = first.StartedAt.CompareTo(second.StartedAt);
        var isFirstOlder = startOrder != 0 ? startOrder < 0 : first.Holder.IncarnationId < second.Holder.IncarnationId;
        return isFirstOlder
            ? new NameConflict(name, first.Holder, second.Holder)
            : new NameConflict(name, second.Holder, first.Holder);
    }

    private readonly record struct KnownHolder(NameHolder Holder, Instant StartedAt);
}
