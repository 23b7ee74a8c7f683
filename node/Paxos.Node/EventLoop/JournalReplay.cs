using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Nodes;
using Paxos.Disk.Storage;
using Paxos.Serving.Roles;

namespace Paxos.Node.EventLoop;

/// <summary>Replays a role's journal at startup in parts, so that the whole journal is never in memory.</summary>
internal static class JournalReplay
{
    // Enough work to be worth waking another thread, also if each batch has a single command.
    private const int RecordsPerPart = 128;
    private const int BytesPerPart = 1 << 20;

    /// <summary>Call it after the role has recovered its superblock and its snapshot.</summary>
    public static void Run(BaseNode role, IEnumerable<DurableRecord> records)
    {
        if (role is Learner { AppliedTo: var snapshotSlot })
        {
            // SelectAhead hashes the next part on another thread while the current part is applied.
            records = Split(records).SelectAhead(part => PrecomputeDigests(part, snapshotSlot)).SelectMany(part => part);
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

    // Computes each batch's cached digest in advance, so that the applying thread need not.
    private static List<DurableRecord> PrecomputeDigests(List<DurableRecord> records, Slot snapshotSlot)
    {
        foreach (var chosen in records.OfType<ChosenRecord>().Where(chosen => chosen.Slot > snapshotSlot))
        {
            _ = chosen.Batch.Digest;
        }

        return records;
    }
}
