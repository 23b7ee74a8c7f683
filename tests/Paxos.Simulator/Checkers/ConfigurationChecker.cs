using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;

namespace Paxos.Simulator.Checkers;

/// <summary>
/// Each epoch has one configuration: the one that was formed, or that of the first chosen change from the epoch before (rule E1). It reads
/// them from the chosen log, and asks no role.
/// </summary>
internal sealed class ConfigurationChecker(ChosenBatches log, Counters counters) : Checker
{
    private readonly List<Configuration> decided = [];
    private readonly Dictionary<uint, Slot> starts = new() { [0] = Slot.None };
    private Slot readTo;

    /// <summary>The configurations by epoch; none before the first disk is active.</summary>
    public IReadOnlyList<Configuration> Decided => decided;

    /// <inheritdoc/>
    public override string Name => "configuration";

    /// <summary>The slot in which an epoch started; null until the log is chosen up to there.</summary>
    public Slot? StartOf(uint epoch) => starts.TryGetValue(epoch, out var slot) ? slot : null;

    /// <inheritdoc/>
    public override void Chosen(Slot slot, Ballot ballot, Batch batch)
    {
        while (readTo < log.Prefix)
        {
            readTo = readTo.Next;
            foreach (var command in log.Find(readTo)!.Commands.OfType<ReconfigurationCommand>())
            {
                Read(command);
            }
        }
    }

    /// <inheritdoc/>
    public override void RecordDurable(NodeId role, DiskId disk, DurableRecord record)
    {
        if (record is IdentityRecord { State: DiskState.Active, Configuration: { } configuration } identity)
        {
            if (decided.Count == 0)
            {
                decided.Add(configuration);
            }

            Compare(role, identity.FindConfigurations());
        }
    }

    /// <inheritdoc/>
    public override void Sent(Envelope envelope)
    {
        switch (envelope.Message)
        {
            case IdentityRequest request:
                Compare(envelope.From, request.Configurations);
                break;
            case ProgressReport { Reconfiguration: var state }:
                Compare(envelope.From, state.Configurations);
                if (state.StartedIn != Slot.None && state.StartedIn != StartOf(state.Epoch))
                {
                    throw Violation($"{envelope.From} starts epoch {state.Epoch} in {state.StartedIn}, not in '{StartOf(state.Epoch)}'");
                }

                break;
        }
    }

    private void Read(ReconfigurationCommand command)
    {
        switch (command)
        {
            case ChangeAcceptors change when change.From.Equals(decided[^1]):
                decided.Add(change.To);
                counters.AcceptorChanges++;
                break;
            case ChangeAcceptors:
                counters.ChangesThatLost++;
                break;
            case EpochStarted started:
                starts.TryAdd(started.Epoch, readTo);
                break;
        }
    }

    private void Compare(NodeId role, Configurations? known)
    {
        Compare(role, known?.Newest);
        Compare(role, known?.Previous);
    }

    private void Compare(NodeId role, Configuration? known)
    {
        if (known is not null && decided.ElementAtOrDefault((int)known.Epoch) is var chosen && !known.Equals(chosen))
        {
            throw Violation($"{role} is active in {known}, and that epoch is {chosen?.ToString() ?? "not decided"}");
        }
    }
}
