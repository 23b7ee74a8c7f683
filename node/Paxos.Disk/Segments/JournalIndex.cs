using Paxos.Consensus.Log;

namespace Paxos.Disk.Segments;

/// <summary>Consecutive groups in one segment file of the journal. A group is the batch of records in one group commit.</summary>
/// <param name="Segment">The segment's file.</param>
/// <param name="Offset">Where the first group begins.</param>
/// <param name="Bytes">Their size; 0 for a single group that was found damaged at startup, which is not read again.</param>
/// <param name="Summary">The slot range and the highest ballot of the groups' records.</param>
public readonly record struct JournalExtent(string Segment, int Offset, int Bytes, ulong FirstSequence, GroupSummary Summary)
{
    public int End => Offset + Bytes;

    public bool IsFaulty => Bytes == 0;
}

/// <summary>
/// A sparse index of a journal: which slots each extent covers. The headers of the groups have the details, so its size follows the bytes
/// of the journal and not the number of slots. One thread adds and removes; any thread may search.
/// </summary>
/// <param name="extentBytes">The size at which an extent is closed.</param>
public sealed class JournalIndex(int extentBytes)
{
    private readonly Lock gate = new();
    private readonly List<JournalExtent> extents = [];

    /// <summary>Appends an intact group.</summary>
    internal void Add(string segment, long offset, GroupHeader header)
    {
        lock (gate)
        {
            if (extents is [.., { IsFaulty: false } last] && last.End == offset && last.Bytes < extentBytes && last.Segment == segment)
            {
                extents[^1] = last with { Bytes = last.Bytes + header.PaddedLength, Summary = last.Summary.Union(header.Summary) };
            }
            else
            {
                extents.Add(new JournalExtent(segment, (int)offset, header.PaddedLength, header.Sequence, header.Summary));
            }
        }
    }

    /// <summary>Appends a damaged group.</summary>
    public void AddFaulty(ulong sequence, GroupSummary summary)
    {
        lock (gate)
        {
            extents.Add(new JournalExtent(Segment: string.Empty, Offset: 0, Bytes: 0, sequence, summary));
        }
    }

    /// <summary>Forgets the groups before <paramref name="sequence"/>, with which a segment begins.</summary>
    public void RemoveBefore(ulong sequence)
    {
        lock (gate)
        {
            extents.RemoveAll(extent => extent.FirstSequence < sequence);
        }
    }

    /// <summary>All extents, in the order in which they were written.</summary>
    public IReadOnlyList<JournalExtent> List()
    {
        lock (gate)
        {
            return [.. extents];
        }
    }

    /// <summary>The extents that may hold records for any of <paramref name="slots"/>, in write order.</summary>
    public IReadOnlyList<JournalExtent> Find(SlotRange slots)
    {
        lock (gate)
        {
            return extents.FindAll(extent => extent.Summary.Overlaps(slots));
        }
    }
}
