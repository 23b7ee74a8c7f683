using Paxos.Consensus.Log;

namespace Paxos.Backup.Format;

/// <summary>A log segment or a part of a base backup, as a listing shows it.</summary>
/// <param name="Bytes">Its stored size; null if the store does not tell.</param>
internal sealed record ListedObject(string Path, SlotRange Slots, long? Bytes)
{
    public bool IsTooSmall => Bytes < ObjectCodec.StoredBytesMin;
}

/// <summary>
/// The sizes at which an uploader has written objects, or has found them intact. With them a listing shows an object that was cut off,
/// without reading the archive again and again.
/// </summary>
/// <remarks>Only the checksum proves damage, because a gateway that compresses or encrypts may list another size.</remarks>
internal sealed class ObjectSizes
{
    // Reading delays uploads. What other processes have written is therefore read over several audits, the newest first.
    private const int ReadsMax = 100;
    private const long ReadBytesMax = 4L * ClusterArchive.ObjectBytes;

    private readonly Dictionary<string, (Slot Slot, long Bytes)> known = new(StringComparer.Ordinal);

    public void Record(string path, Slot slot, long bytes) => known[path] = (slot, bytes);

    /// <summary>Forgets the objects that a base backup at this slot has made unnecessary.</summary>
    public void ForgetBefore(Slot slot)
    {
        foreach (var (path, _) in known.Where(entry => entry.Value.Slot < slot))
        {
            known.Remove(path);
        }
    }

    /// <summary>Reads objects whose listed size is not the known one, and returns one that is damaged; null if none is.</summary>
    /// <param name="objects">The oldest first.</param>
    public ListedObject? FindCutOff(IEnumerable<ListedObject> objects, Func<string, bool> isDamaged)
    {
        var doubtful = objects.Reverse()
            .Where(it => it.Bytes is { } bytes && !(known.TryGetValue(it.Path, out var was) && was.Bytes == bytes))
            .OrderByDescending(it => it.IsTooSmall || known.ContainsKey(it.Path));
        var readBytes = 0L;
        foreach (var listed in doubtful.Take(ReadsMax).TakeWhile(_ => readBytes < ReadBytesMax))
        {
            readBytes += listed.Bytes!.Value;

            // A damaged object gets a size that no listing has, so that the next audit reads it first.
            var isCutOff = isDamaged(listed.Path);
            Record(listed.Path, listed.Slots.Last, isCutOff ? -1 : listed.Bytes.Value);
            if (isCutOff)
            {
                return listed;
            }
        }

        return null;
    }
}
