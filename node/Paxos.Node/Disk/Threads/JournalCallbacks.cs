using Paxos.Disk;
using Paxos.Primitives;

namespace Paxos.Node.Disk.Threads;

/// <summary>
/// The callbacks of an acceptor's or learner's journal (write-ahead log). The journal holds back the role's outgoing messages until the
/// records that they depend on are durable, and then releases them through these.
/// </summary>
/// <param name="Deliver">Takes messages that are ready to send; called on any thread.</param>
/// <param name="OnReleased">Called on the journal's thread when it has delivered messages.</param>
/// <param name="OnGroupWritten">Receives the duration of each group commit.</param>
/// <param name="OnFailure">Called when the disk fails; terminates the process.</param>
internal sealed record JournalCallbacks(
    Action<IReadOnlyList<Envelope>> Deliver, Action OnReleased, Action<TimeSpan> OnGroupWritten, Action<DiskException> OnFailure);
