using Paxos.Protocol;

namespace Paxos.Node.Disk.Threads;

/// <summary>What a role's journal reports to the rest of the process.</summary>
/// <param name="Deliver">Takes messages that are ready to send; called on any thread.</param>
/// <param name="OnReleased">Called on the journal's thread when it has delivered messages.</param>
/// <param name="OnGroupWritten">Receives the duration of each group commit.</param>
/// <param name="OnFailure">Called when the disk fails; terminates the process.</param>
internal sealed record JournalCallbacks(
    Action<IReadOnlyList<Envelope>> Deliver, Action OnReleased, Action<TimeSpan> OnGroupWritten, Action<DiskException> OnFailure);
