namespace Paxos.Protocol.Gossip.Swim;

/// <summary>
/// Detects that two running processes have the same name. Each process start has a random incarnation id. After a restart the id changes
/// once; if two ids keep alternating, both processes are running.
/// </summary>
public sealed class DuplicateNameDetector
{
    /// <summary>
    /// The number of returns to an earlier id that shows a conflict. A few are normal, because messages of the earlier incarnation may be
    /// late.
    /// </summary>
    public const int ReturnsMax = 6;

    /// <summary>
    /// The time without a return after which counting starts again, and the time between two reports of one conflict, in milliseconds.
    /// </summary>
    public const long QuietMilliseconds = 60_000;

    private readonly List<KnownHolder> holders = [];
    private int returns;
    private Instant lastReturn;
    private Instant quietUntil;

    /// <summary>Records a message from a process with the name.</summary>
    /// <returns>The event if two processes use the name, otherwise null.</returns>
    public NameConflict? Record(string name, NameHolder claimant, Instant now)
    {
        var known = holders.FindIndex(other => other.Holder.IncarnationId == claimant.IncarnationId);
        var isReturn = known >= 0 && known < holders.Count - 1;
        if (known >= 0)
        {
            holders.RemoveAt(known);
        }

        holders.Add(new KnownHolder(claimant, now.Plus(-claimant.AgeMilliseconds)));
        if (holders.Count > 2)
        {
            holders.RemoveAt(0);
        }

        if (!isReturn)
        {
            return null;
        }

        returns = now.Since(lastReturn) > QuietMilliseconds ? 1 : returns + 1;
        lastReturn = now;
        return returns >= ReturnsMax && now.HasReached(quietUntil) ? Report(name, now) : null;
    }

    private NameConflict Report(string name, Instant now)
    {
        returns = 0;
        quietUntil = now.Plus(QuietMilliseconds);
        var first = holders[0];
        var second = holders[1];

        // Starts are compared, because ages reported at different times cannot be. For equal starts the ids decide, so that both
        // processes and all members report the same one.
        var byStart = first.StartedAt.CompareTo(second.StartedAt);
        var firstIsElder = byStart != 0 ? byStart < 0 : first.Holder.IncarnationId < second.Holder.IncarnationId;
        return firstIsElder
            ? new NameConflict(name, first.Holder, second.Holder)
            : new NameConflict(name, second.Holder, first.Holder);
    }

    private readonly record struct KnownHolder(NameHolder Holder, Instant StartedAt);
}
