using Paxos.Node.Disk.Storage;
using Paxos.Protocol.Log;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Nodes;
using Paxos.Protocol.Roles;

namespace Paxos.Node.EventLoop;

/// <summary>Gives a starting role the records of its journal a part at a time, so that a start never holds the journal in memory.</summary>
internal static class JournalReplay
{
    // Enough work to be worth waking another thread, also if each batch has a single command.
    private const int RecordsPerPart = 128;
    private const int BytesPerPart = 1 << 20;

    /// <summary>The role has got what its superblock and its snapshot hold.</summary>
    public static void Run(BaseNode role, IEnumerable<DurableRecord> records)
    {
        if (role is Learner { AppliedTo: var covered })
        {
            records = Split(records).SelectAhead(part => WithDigests(part, covered)).SelectMany(part => part);
        }

        foreach (var record in records)
        {
            role.Recover(record);
        }
    }

    private static IEnumerable<List<DurableRecord>> Split(IEnumerable<DurableRecord> records)
    {
        var part = new List<DurableRecord>();
        var bytes = 0;
        foreach (var record in records)
        {
            part.Add(record);
            bytes += (record as ChosenRecord)?.Batch.Bytes.Length ?? 0;
            if (part.Count == RecordsPerPart || bytes >= BytesPerPart)
            {
                yield return part;
                part = [];
                bytes = 0;
            }
        }

        yield return part;
    }

    // A batch keeps its digest, so the thread that applies it need not compute that.
    private static List<DurableRecord> WithDigests(List<DurableRecord> records, Slot covered)
    {
        foreach (var chosen in records.OfType<ChosenRecord>().Where(chosen => chosen.Slot > covered))
        {
            _ = chosen.Batch.Digest;
        }

        return records;
    }
}
