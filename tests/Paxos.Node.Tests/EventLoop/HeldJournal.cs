using Microsoft.Extensions.Time.Testing;
using Paxos.Disk.Journals;
using Paxos.Node.Tests.Disk;
using Paxos.Primitives;
using Paxos.Testing.Disks;

namespace Paxos.Node.Tests.EventLoop;

/// <summary>A journal in memory that is written when the test says so.</summary>
internal sealed class HeldJournal(Action<IReadOnlyList<Envelope>> deliver, Action onReleased)
{
    public JournalWriter Writer { get; } = new(
        JournalBench.Open(new BlockDisk()).Journal,
        record => Assert.Fail($"a {record.GetType().Name} is for the superblock"),
        deliver,
        onReleased,
        new JournalWriterOptions { WaitingBytesMax = 100 },
        new FakeTimeProvider());

    /// <summary>Everything that waits becomes durable.</summary>
    public void Write() => Writer.Perform(JournalWork.WriteGroup);
}
