using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;

namespace Paxos.Serving.Learning;

/// <summary>A batch that a learner holds for a slot above its applied ones.</summary>
/// <param name="Ballot">The ballot whose leader proposed it.</param>
/// <param name="IsChosen">Whether it is certainly chosen: another learner has applied it, or the votes of acceptors show it.</param>
internal sealed record HeldBatch(Ballot Ballot, Batch Batch, bool IsChosen);

/// <summary>
/// Buffers the batches above a learner's applied slot, and determines which may be applied (rule L4 in protocol.md). A batch is decided if
/// it was received as chosen, or if the watermark (commit index) of the same ballot covers its slot. A batch of an older ballot may have
/// been replaced, so a later leader's watermark does not decide it.
/// </summary>
/// <param name="slotsMax">How many slots above the applied ones it holds.</param>
/// <param name="bytesMax">The maximum size of the batches, not counting the last. The highest slots are evicted first.</param>
internal sealed class LearnWindow(int slotsMax, long bytesMax = long.MaxValue)
{
    private readonly SlotMap<HeldBatch> held = new();

    // Every watermark of this leadership within the window, with the hash that the batches held must agree with. A learner that waited for
    // the newest one alone would wait forever if messages were lost as fast as slots are chosen.
    private readonly SortedList<Slot, ChainHash> watermarks = [];

    /// <summary>The size of the batches held.</summary>
    public long Bytes { get; private set; }

    /// <summary>The highest ballot received from a leader.</summary>
    public Ballot Ballot { get; private set; }

    /// <summary>The commit index at which the leader of <see cref="Ballot"/> took over.</summary>
    public Slot Base { get; private set; }

    /// <summary>The commit index of the leader of <see cref="Ballot"/>.</summary>
    public Slot Watermark { get; private set; }

    /// <summary>The highest watermark of any leader: slots up to it are chosen.</summary>
    public Slot KnownChosenTo { get; private set; }

    /// <summary>The highest slot that an acceptor reported as trimmed.</summary>
    public Slot KnownTrimmedTo { get; private set; }

    /// <summary>Adds a leader's batches and watermark; returns false if they come from an older leader.</summary>
    public bool Add(Learn learn, Slot appliedTo)
    {
        if (learn.Ballot < Ballot)
        {
            return false;
        }

        if (learn.Ballot > Ballot)
        {
            Ballot = learn.Ballot;
            Base = learn.Base;
            Watermark = learn.Base;
            watermarks.Clear();
        }

        var slot = learn.First;
        foreach (var batch in learn.Batches)
        {
            Hold(slot, new HeldBatch(learn.Ballot, batch, IsChosen: false), appliedTo);
            slot = slot.Next;
        }

        AddWatermark(learn.ChosenTo, learn.Hash, appliedTo);
        return true;
    }

    /// <summary>The batches of <see cref="Ballot"/> are chosen up to a slot, and have this hash.</summary>
    public void AddWatermark(Slot chosenTo, ChainHash hash, Slot appliedTo)
    {
        Watermark = Slot.Max(Watermark, chosenTo);
        if (IsInWindow(chosenTo, appliedTo))
        {
            watermarks[chosenTo] = hash;
        }

        KnownChosenTo = Slot.Max(KnownChosenTo, chosenTo);
    }

    /// <summary>Records that another learner has applied the slots up to this one. That says nothing about their batches.</summary>
    public void AddAppliedElsewhere(Slot slot) => KnownChosenTo = Slot.Max(KnownChosenTo, slot);

    public void AddTrimmed(Slot slot) => KnownTrimmedTo = Slot.Max(KnownTrimmedTo, slot);

    /// <summary>Adds a batch that is known to be chosen.</summary>
    public void AddChosen(Slot slot, Batch batch, Slot appliedTo) =>
        Hold(slot, new HeldBatch(Ballot.Zero, batch, IsChosen: true), appliedTo);

    /// <summary>
    /// Whether a single vote shows what is chosen in its slot (rule L5): the acceptor knows that it is, or the vote is of the same ballot
    /// whose leader reports the slot as chosen, and that leader proposed only one batch there.
    /// </summary>
    public bool IsCertain(Vote vote)
    {
        return vote.IsChosen || (vote.Ballot == Ballot && vote.Slot <= Watermark);
    }

    /// <summary>
    /// The decided batch of <paramref name="slot"/>, or null. Unless it is marked as chosen, check its hash before applying it.
    /// </summary>
    public HeldBatch? FindDecided(Slot slot) => held.Find(slot) switch
    {
        { IsChosen: true } chosen => chosen,
        { } proposed when proposed.Ballot == Ballot && slot <= Watermark => proposed,
        _ => null,
    };

    /// <summary>
    /// Finds the last slot that may be applied now: the highest watermark within the gapless run of decided batches after
    /// <paramref name="appliedTo"/>, with the hash to verify. Returns <paramref name="appliedTo"/> if nothing may be applied. If the run
    /// fills the window and contains no watermark, all of it may be applied without a hash: nothing more can be buffered until then, and
    /// the next hash covers those batches too.
    /// </summary>
    public (Slot To, ChainHash? Hash) FindApplicable(Slot appliedTo)
    {
        var end = appliedTo;
        (Slot To, ChainHash? Hash) applicable = (appliedTo, null);
        var bytes = 0L;
        while (FindDecided(end.Next) is { } decided)
        {
            end = end.Next;
            bytes += decided.Batch.Bytes.Length;
            if (watermarks.TryGetValue(end, out var hash))
            {
                applicable = (end, hash);
            }
        }

        return applicable.To > appliedTo || (IsInWindow(end.Next, appliedTo) && bytes < bytesMax) ? applicable : (end, null);
    }

    /// <summary>The first slots after <paramref name="appliedTo"/> that are chosen and not decided here; null if there are none.</summary>
    public SlotRange? FindMissing(Slot appliedTo, int countMax)
    {
        var first = appliedTo.Next;
        while (first <= KnownChosenTo && FindDecided(first) is not null)
        {
            first = first.Next;
        }

        if (first > KnownChosenTo || first.Number - appliedTo.Number > (ulong)slotsMax)
        {
            return null;
        }

        var last = first;
        while (last < KnownChosenTo && last.Number - first.Number + 1 < (ulong)countMax && FindDecided(last.Next) is null)
        {
            last = last.Next;
        }

        return new SlotRange(first, last);
    }

    public void RemoveTo(Slot appliedTo)
    {
        for (var index = 0; index < held.Count && held.At(index) is var (slot, batch) && slot <= appliedTo; index++)
        {
            Bytes -= batch.Batch.Bytes.Length;
        }

        held.RemoveTo(appliedTo);
        while (watermarks.Count > 0 && watermarks.GetKeyAtIndex(0) <= appliedTo)
        {
            watermarks.RemoveAt(0);
        }
    }

    public void Clear()
    {
        held.Clear();
        Bytes = 0;
    }

    private bool IsInWindow(Slot slot, Slot appliedTo) =>
        slot > appliedTo && slot.Number - appliedTo.Number <= (ulong)slotsMax;

    private void Hold(Slot slot, HeldBatch batch, Slot appliedTo)
    {
        if (!IsInWindow(slot, appliedTo))
        {
            return;
        }

        var existing = held.Find(slot);
        if (existing is { IsChosen: true })
        {
            Invariant.Check(
                !batch.IsChosen || existing.Batch.Equals(batch.Batch),
                    $"L2: slot {slot} is chosen as {existing.Batch} and as {batch.Batch}");
            return;
        }

        Invariant.Check(
            batch.IsChosen || existing is null || existing.Ballot != batch.Ballot || existing.Batch.Equals(batch.Batch),
            $"P1: {batch.Ballot} proposed {existing?.Batch} and {batch.Batch} in slot {slot}");
        if (existing is null || batch.IsChosen || batch.Ballot > existing.Ballot)
        {
            Bytes += batch.Batch.Bytes.Length - SizeAt(slot);
            held.Set(slot, batch);
        }

        while (Bytes >= bytesMax && Bytes - SizeAt(held.Highest) >= bytesMax)
        {
            Remove(held.Highest);
        }
    }

    private void Remove(Slot slot)
    {
        Bytes -= SizeAt(slot);
        held.Remove(slot);
    }

    private int SizeAt(Slot slot) => held.Find(slot)?.Batch.Bytes.Length ?? 0;
}
