using Paxos.Consensus.Messages;
using Paxos.Disk.Segments;
using Paxos.Primitives;

namespace Paxos.Disk.Journals;

/// <summary>
/// Group commit: makes a role's records durable in order, and only then releases the messages that depend on them (rule D1 in protocol.md).
/// The next group accumulates while one is written, so groups grow with the load and no timer delays a single record. An unsynced journal
/// accumulates for a fixed time instead. When idle, the writer appends a seal: an empty group which proves that the previous one was
/// written completely. Essential entries, such as promises, may use a full disk's spare segment.
/// </summary>
/// <remarks>
/// The role calls <see cref="Pass"/>, and one other thread writes: it does what <see cref="PlanWork"/> returns. This class has neither a
/// thread nor a clock of its own, so that the simulator runs it, too.
/// </remarks>
/// <param name="journal">The open journal, which only this object writes.</param>
/// <param name="writeSuperblockRecord">Durably stores a record in the superblock (metadata file). The writing thread calls it.</param>
/// <param name="deliver">Takes messages that are ready to send. Either thread calls it.</param>
/// <param name="onReleased">The writing thread calls it when it has delivered messages.</param>
public sealed class JournalWriter(
    Journal journal,
    Action<DurableRecord> writeSuperblockRecord,
    Action<IReadOnlyList<Envelope>> deliver,
    Action onReleased,
    JournalWriterOptions options,
    TimeProvider timeProvider) : IDurabilityBarrier
{
    // Guards the queue and the fields after it. It is never held during a call to the disk or a callback.
    private readonly Lock gate = new();
    private readonly Queue<JournalEntry> queue = [];
    private JournalEntry? newestEntry;
    private long waitingBytes;
    private int essentialCount;
    private bool isStopping;

    // Only the writing thread changes these.
    private volatile JournalStatistics statistics = JournalStatistics.FromJournal(journal, new JournalStatistics());
    private long lastGroupAt;
    private long lastPreparationAt;
    private bool isSealTried = true;
    private bool isOutOfSpace;
    private bool wasEssentialTried;

    /// <summary>Called when there is new work for the writing thread.</summary>
    public Action? OnWork { get; init; }

    /// <summary>Gets the time that each group took.</summary>
    public Action<TimeSpan>? OnGroupWritten { get; init; }

    /// <summary>How the journal is doing. Any thread may read it.</summary>
    public JournalStatistics Statistics => statistics;

    public bool HasCapacity
    {
        get
        {
            lock (gate)
            {
                return !isStopping && waitingBytes < options.WaitingBytesMax;
            }
        }
    }

    /// <summary>
    /// Whether to delay the write to batch more entries. An unsynced journal promises nothing to other nodes, so only the number of
    /// writes matters.
    /// </summary>
    private bool ShouldDelayWrite =>
        !journal.IsSynced && !isStopping && essentialCount == 0 && waitingBytes < options.GatherBytesMax;

    public void Pass(IReadOnlyList<DurableRecord> records, IReadOnlyList<Envelope> afterDurable)
    {
        if (records.Count > 0)
        {
            var entries = JournalEntry.Split(records, journal.BodyBytesMax);
            entries[^1].Messages.AddRange(afterDurable);
            Enqueue(entries);
        }
        else if (afterDurable.Count > 0 && !TryAttachToNewestEntry(afterDurable))
        {
            deliver(afterDurable);
        }
    }

    /// <summary>Makes <see cref="PlanWork"/> flush the queue and then finish.</summary>
    public void Stop()
    {
        lock (gate)
        {
            isStopping = true;
        }

        OnWork?.Invoke();
    }

    /// <summary>The writing thread's next task, and the delay before it. Call it again if <see cref="OnWork"/> fires meanwhile.</summary>
    public (JournalWork Work, TimeSpan After) PlanWork()
    {
        lock (gate)
        {
            if (queue.Count > 0 && (!isOutOfSpace || (essentialCount > 0 && !wasEssentialTried)))
            {
                return (JournalWork.WriteGroup, ShouldDelayWrite ? RemainingPause(lastGroupAt, options.GatherFor) : TimeSpan.Zero);
            }

            if (journal.NeedsSeal && !isSealTried)
            {
                return (JournalWork.Seal, isStopping ? TimeSpan.Zero : RemainingPause(lastGroupAt, options.SealAfter));
            }

            if (isStopping)
            {
                return (JournalWork.End, TimeSpan.Zero);
            }

            if (journal.IsPreparationDue)
            {
                return (JournalWork.Prepare, RemainingPause(lastGroupAt, options.PrepareAfter));
            }

            if (journal.SpaceError is null)
            {
                return (JournalWork.Prepare, Timeout.InfiniteTimeSpan);
            }

            return (JournalWork.Prepare, RemainingPause(lastPreparationAt, options.SpaceRetryInterval));
        }
    }

    /// <summary>Does what <see cref="PlanWork"/> has returned.</summary>
    public void Perform(JournalWork work)
    {
        switch (work)
        {
            case JournalWork.WriteGroup:
                var group = Gather();
                if (TryWrite(group))
                {
                    Release(group);
                }

                if (journal.IsPreparationDue)
                {
                    // A step at a time, under load too: otherwise a group would have to wait for the whole next segment.
                    journal.PrepareAfterGroup();
                    OnPrepared();
                }

                break;
            case JournalWork.Seal:
                isSealTried = true;
                journal.AppendSeal();
                break;
            default:
                Prepare();
                break;
        }
    }

    /// <summary>Chooses what is written next. It stays in the queue until <see cref="Release"/>.</summary>
    internal JournalGroup Gather()
    {
        lock (gate)
        {
            var bytes = 0L;
            var group = new JournalGroup(isEssential: essentialCount > 0);
            foreach (var entry in queue)
            {
                // End the group at an identity (configuration) record. It goes to the superblock after the group's journal records, and a
                // later promise must not become durable before its configuration (rule E6 in protocol.md).
                bytes += entry.Bytes;
                if (bytes > journal.BodyBytesMax || group.Entries is [.., { Records: [IdentityRecord] }])
                {
                    break;
                }

                group.Add(entry);
            }

            return group;
        }
    }

    /// <summary>Makes the journal's part of a group durable.</summary>
    /// <returns>False, and nothing has happened, when the disk has no space.</returns>
    internal bool TryWrite(JournalGroup group)
    {
        if (group.Encoded.Count > 0)
        {
            var (slots, highestBallot) = RecordCodec.Summarise(group.JournalRecords);
            var start = timeProvider.GetTimestamp();
            if (!journal.TryAppend(group.Encoded, new GroupSummary(slots, highestBallot), group.IsEssential))
            {
                isOutOfSpace = true;
                wasEssentialTried = group.IsEssential;
                statistics = JournalStatistics.FromJournal(journal, statistics);
                return false;
            }

            lastGroupAt = timeProvider.GetTimestamp();
            isSealTried = false;
            var duration = timeProvider.GetElapsedTime(start, lastGroupAt);
            OnGroupWritten?.Invoke(duration);
            statistics = JournalStatistics.FromJournal(journal, statistics with
            {
                Groups = statistics.Groups + 1,
                LastSync = duration,
                MaxSync = duration > statistics.MaxSync ? duration : statistics.MaxSync,
            });
        }

        isOutOfSpace = false;
        return true;
    }

    /// <summary>Dequeues a group that <see cref="TryWrite"/> has written, and releases the messages that depend on it.</summary>
    /// <exception cref="DiskException">The superblock cannot be written: the process must exit.</exception>
    internal void Release(JournalGroup group)
    {
        foreach (var entry in Dequeue(group.Entries.Count))
        {
            if (entry.IsForSuperblock)
            {
                writeSuperblockRecord(entry.Records[0]);
            }

            ReleaseMessages(entry);
        }

        if (journal.Bytes != statistics.JournalBytes)
        {
            // A record for the superblock was a trim and has deleted segments.
            statistics = JournalStatistics.FromJournal(journal, statistics);
        }
    }

    /// <summary>Prepares a part of the next segment.</summary>
    public void Prepare()
    {
        journal.PrepareStep();
        OnPrepared();
    }

    private void OnPrepared()
    {
        lastPreparationAt = timeProvider.GetTimestamp();
        isOutOfSpace = false;
        statistics = JournalStatistics.FromJournal(journal, statistics);
    }

    private void Enqueue(List<JournalEntry> entries)
    {
        lock (gate)
        {
            foreach (var entry in entries)
            {
                queue.Enqueue(entry);
                waitingBytes += entry.Bytes;
                essentialCount += entry.IsEssential ? 1 : 0;
            }

            newestEntry = entries[^1];
            if (ShouldDelayWrite && queue.Count > entries.Count)
            {
                // The first entry has woken the writing thread, which sleeps until the group is due.
                return;
            }
        }

        OnWork?.Invoke();
    }

    private List<JournalEntry> Dequeue(int count)
    {
        lock (gate)
        {
            var entries = new List<JournalEntry>(count);
            while (entries.Count < count)
            {
                var entry = queue.Dequeue();
                waitingBytes -= entry.Bytes;
                essentialCount -= entry.IsEssential ? 1 : 0;
                entries.Add(entry);
            }

            return entries;
        }
    }

    /// <summary>A message without records of its own waits for the newest entry, because it may depend on what that one contains.</summary>
    private bool TryAttachToNewestEntry(IReadOnlyList<Envelope> afterDurable)
    {
        lock (gate)
        {
            // Over the limit, messages to other roles are dropped. Those to this process itself (the host) are kept: they are few, and
            // never retried.
            var hasCapacity = newestEntry?.Messages.Count < options.WaitingMessagesMax;
            newestEntry?.Messages.AddRange(hasCapacity ? afterDurable : afterDurable.Where(envelope => envelope.To == NodeId.Host));
            return newestEntry is not null;
        }
    }

    private void ReleaseMessages(JournalEntry entry)
    {
        while (true)
        {
            List<Envelope> released;
            lock (gate)
            {
                if (entry.Messages.Count == 0)
                {
                    // Cleared only now, so that a new message cannot overtake those that were attached to this entry.
                    newestEntry = newestEntry == entry ? null : newestEntry;
                    return;
                }

                released = entry.Messages;
                entry.Messages = [];
            }

            deliver(released);
            onReleased();
        }
    }

    /// <summary>What is left of a pause since <paramref name="start"/>; zero when it is over.</summary>
    private TimeSpan RemainingPause(long start, TimeSpan pause)
    {
        var remaining = pause - timeProvider.GetElapsedTime(start);
        return remaining > TimeSpan.Zero ? remaining : TimeSpan.Zero;
    }
}
