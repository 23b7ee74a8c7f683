using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;

namespace Paxos.Simulator.Checkers;

/// <summary>
/// A disk joins only when a majority has sent it their journal positions and it has made positions durable (rule K3), and one that has
/// promised a ballot never joins again.
/// </summary>
internal sealed class JoinChecker(ConfigurationChecker configurations) : Checker
{
    private readonly Dictionary<NodeId, DiskId> mounted = [];
    private readonly HashSet<DiskId> joined = [];
    private readonly HashSet<DiskId> withPositions = [];
    private readonly Dictionary<DiskId, uint> firstPromisedEpochs = [];
    private readonly HashSet<(DiskId Disk, DiskId Witness)> heard = [];

    /// <inheritdoc/>
    public override string Name => "join";

    /// <inheritdoc/>
    public override void Received(NodeId to, Envelope envelope)
    {
        if (envelope.Message is JournalPositionResponse response)
        {
            heard.Add((mounted.GetValueOrDefault(to), response.Acceptor));
        }
    }

    /// <inheritdoc/>
    public override void RecordAsked(NodeId role, DurableRecord record)
    {
        if (role.Role != Role.Acceptor || !mounted.TryGetValue(role, out var disk))
        {
            return;
        }

        // Records become durable in the order in which they are asked for.
        if (record is KnownPositionsRecord)
        {
            withPositions.Add(disk);
        }
        else if (record is IdentityRecord { Configuration: { } newest, Previous: { } previous }
            && !configurations.Decided[0].Contains(disk) && joined.Add(disk)
            && !(withPositions.Contains(disk) && (HasHeard(disk, previous) || HasHeard(disk, newest))))
        {
            throw Violation($"{role} joins {newest} without the journal positions that a majority knows");
        }
    }

    /// <inheritdoc/>
    public override void RecordDurable(NodeId role, DiskId disk, DurableRecord record)
    {
        if (record is IdentityRecord)
        {
            mounted[role] = disk;
        }
        else if (record is PromiseRecord promise)
        {
            firstPromisedEpochs.TryAdd(disk, promise.Ballot.Epoch);
        }
    }

    /// <inheritdoc/>
    public override void Reported(NodeId role, Event fact)
    {
        if (fact is AcceptorChangeProposed { Next: var next }
            && next.Acceptors.Except(configurations.Decided[(int)next.Epoch - 1].Acceptors)
                .FirstOrDefault(joining => firstPromisedEpochs.GetValueOrDefault(joining.Disk, next.Epoch) < next.Epoch) is { } returning)
        {
            throw Violation($"{role} proposes {next} with the disk of {returning.Name}, which has left and may be deleted");
        }
    }

    private bool HasHeard(DiskId disk, Configuration configuration) =>
        2 * configuration.Acceptors.Count(acceptor => heard.Contains((disk, acceptor.Disk))) > configuration.Acceptors.Count;
}
