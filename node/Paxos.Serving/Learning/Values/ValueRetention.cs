using Paxos.Consensus.Log;
using Paxos.Serving.Messages;
using Paxos.Serving.Snapshots;
using Paxos.Store.Values;

namespace Paxos.Serving.Learning.Values;

/// <summary>
/// Deletes a value file (a file of large values) once nothing references it: not the store, a snapshot on this disk, the log, or an open
/// view, which is a point-in-time read (rule W2 in protocol.md).
/// </summary>
/// <remarks>
/// Views do not list their files. Instead, each view, and each pin that another reader holds on the files, records the generation in which
/// it was opened; the generation is a counter that every <c>DeleteUnused</c> call raises. A file that the store no longer uses is kept
/// until all views and pins of that generation or an earlier one are closed.
/// </remarks>
internal sealed class ValueRetention(ServingNode node, ValueLog log, LoggedValues logged)
{
    // The files of each snapshot that is or may soon be on this disk, oldest first.
    private readonly List<(ulong Attempt, IReadOnlySet<long> Files)> snapshots = [];

    // For each file without live values, the generation (a count of DeleteUnused calls) in which that was first seen.
    private readonly Dictionary<long, long> unusedSince = [];

    // The attempt number of the newest durable snapshot; 0 for the one found at startup.
    private ulong durableAttempt;

    /// <summary>The log keeps the slots after this one, whatever the snapshots hold; null if nothing else needs them.</summary>
    public Slot? KeepsLogAfter { get; set; }

    /// <summary>The bytes of the files that only snapshots and the log after them need, and that newer snapshots release.</summary>
    public long SnapshotBytes { get; private set; }

    /// <summary>The bytes of the files that only views need.</summary>
    public long ViewBytes { get; private set; }

    /// <summary>
    /// Retains the files of a snapshot found at startup, usable or not, and all lower-numbered files for older snapshots.
    /// </summary>
    public void Recover(SnapshotAddresses addresses)
    {
        log.SkipTo(addresses.NextFile);
        snapshots.Add((0, log.Files.Found.Select(found => found.File).Where(file => file < addresses.NextFile).ToHashSet()));
        snapshots.Add((0, addresses.FindFiles()));
    }

    /// <summary>Retains the files of a snapshot that is being made durable. The attempt number identifies that snapshot.</summary>
    public void OnSealing(ulong attempt, SnapshotAddresses? addresses) =>
        snapshots.Add((attempt, addresses?.FindFiles() ?? new HashSet<long>()));

    public void OnFailed(ulong attempt) => snapshots.RemoveAll(snapshot => snapshot.Attempt == attempt);

    /// <summary>A snapshot is durable, and the host (the I/O layer) has deleted those that it does not keep.</summary>
    public void OnWritten(ulong attempt)
    {
        var kept = node.Options.SnapshotsKept;
        snapshots.RemoveRange(0, Math.Max(0, snapshots.Count(snapshot => snapshot.Attempt <= attempt) - kept));

        // SnapshotBytes is stale until the next DeleteUnused, and must not trigger another snapshot.
        durableAttempt = attempt;
        SnapshotBytes = 0;
    }

    /// <summary>The host has deleted all durable snapshots but the newest.</summary>
    public void OnOlderDeleted() =>
        snapshots.RemoveRange(0, Math.Max(0, snapshots.Count(snapshot => snapshot.Attempt <= durableAttempt) - 1));

    /// <summary>Deletes the files that nothing references, and recounts the bytes that only snapshots or views retain.</summary>
    /// <param name="oldestView">The least <see cref="ValueLog.Generation"/> of the open views.</param>
    public void DeleteUnused(IReadOnlyList<(long File, long Bytes, long Live)> files, long oldestView)
    {
        SnapshotBytes = 0;
        ViewBytes = 0;
        oldestView = Math.Min(oldestView, log.OldestPin);
        foreach (var (file, bytes, liveBytes) in files)
        {
            if (liveBytes > 0)
            {
                unusedSince.Remove(file);
                continue;
            }

            unusedSince.TryAdd(file, log.Generation);
            var lastSlot = logged.FindLastSlot(file);
            if (lastSlot > Slot.None || snapshots.Exists(snapshot => snapshot.Files.Contains(file)))
            {
                SnapshotBytes += lastSlot > KeepsLogAfter ? 0 : bytes;
            }
            else if (unusedSince[file] >= oldestView)
            {
                ViewBytes += bytes;
            }
            else
            {
                unusedSince.Remove(file);
                log.Remove(file);
                node.SendToHost(new DeleteValueFile(file));
            }
        }

        log.Generation++;
    }
}
