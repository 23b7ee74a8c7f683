namespace Paxos.Protocol.Store.Values;

/// <summary>
/// Chooses the files whose values are written anew, so that the files can go: the emptiest, as soon as all take twice their values. Under
/// uniform overwriting those are four fifths dead by then, so packing adds a quarter to what is written (Rosenblum and Ousterhout, 1992).
/// </summary>
internal static class PackingRule
{
    /// <param name="files">The closed files that hold values of the store.</param>
    /// <param name="slack">Dead bytes that are not worth any work.</param>
    /// <param name="isDiskShort">Whether space counts for more than work.</param>
    public static HashSet<long> Choose(IReadOnlyList<(long File, long Bytes, long Live)> files, long slack, bool isDiskShort)
    {
        var (live, dead) = (files.Sum(file => file.Live), files.Sum(file => file.Bytes - file.Live));
        var (allowed, chosen) = (isDiskShort ? live / 10 : live + slack, new HashSet<long>());
        if (dead <= allowed)
        {
            return chosen;
        }

        // A pass visits the whole index, so it frees a twentieth more than it must.
        foreach (var file in files.OrderBy(file => (double)file.Live / file.Bytes).TakeWhile(_ => dead > allowed - (live / 20)))
        {
            chosen.Add(file.File);
            dead -= file.Bytes - file.Live;
        }

        return chosen;
    }
}
