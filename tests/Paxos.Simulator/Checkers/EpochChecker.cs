using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;

namespace Paxos.Simulator.Checkers;

/// <summary>The steps from one epoch to the next (rules E3 to E6), judged by the chosen log and the acceptors' disks.</summary>
internal sealed class EpochChecker(ConfigurationChecker configurations) : Checker
{
    private readonly Dictionary<DiskId, uint> knownEpochs = [];
    private readonly Dictionary<DiskId, Slot> trimmed = [];
    private readonly HashSet<(Ballot Ballot, DiskId Disk)> promises = [];
    private readonly SortedDictionary<uint, Slot> lastChosen = [];

    /// <inheritdoc/>
    public override string Name => "epoch";

    /// <summary>Whether a phase-2 quorum of an epoch's acceptors has durably trimmed the slot in which it started.</summary>
    public bool IsComplete(uint epoch) => configurations.StartOf(epoch) is { } start && configurations.Decided[(int)epoch] is var own
        && own.Acceptors.Count(acceptor => trimmed.GetValueOrDefault(acceptor.Disk) >= start) >= own.Phase2Quorum;

    /// <inheritdoc/>
    public override void RecordDurable(NodeId role, DiskId disk, DurableRecord record)
    {
        switch (role.Role == Role.Acceptor ? record : null)
        {
            case IdentityRecord identity:
                knownEpochs[disk] = identity.Configuration?.Epoch ?? 0;
                break;
            case TrimRecord trim:
                trimmed[disk] = Slot.Max(trimmed.GetValueOrDefault(disk), trim.TrimmedTo);
                break;
            case PromiseRecord promise:
                RequireKnown(role, disk, promise.Ballot);
                break;
            case VoteRecord vote:
                RequireKnown(role, disk, vote.Ballot);
                break;
        }
    }

    /// <inheritdoc/>
    public override void Chosen(Slot slot, Ballot ballot, Batch batch)
    {
        lastChosen[ballot.Epoch] = Slot.Max(lastChosen.GetValueOrDefault(ballot.Epoch), slot);
        foreach (var (epoch, last) in lastChosen)
        {
            if (last >= configurations.StartOf(epoch + 1))
            {
                throw Violation($"epoch {epoch} has chosen slot {last}, and the next one started in {configurations.StartOf(epoch + 1)}");
            }
        }
    }

    /// <inheritdoc/>
    public override void Sent(Envelope envelope)
    {
        if (envelope.Message is Promise promise)
        {
            promises.Add((promise.Ballot, promise.Acceptor));
        }
        else if (envelope.Message is AcceptorsResponse { Report: { } report } && !IsComplete(report.Newest.Epoch))
        {
            var former = configurations.Decided[(int)report.Newest.Epoch - 1].Acceptors;
            if (former.FirstOrDefault(acceptor => !report.Disks.Any(disk => disk.Disk == acceptor.Disk && disk.IsNeeded)) is { } freed)
            {
                throw Violation($"{envelope.From} lets the disk of {freed.Name} go before {report.Newest} is complete");
            }
        }
    }

    /// <inheritdoc/>
    public override void Reported(NodeId role, Event fact)
    {
        if (fact is AcceptorChangeProposed { Next: var next } && !IsComplete(next.Epoch - 1))
        {
            throw Violation($"{role} proposes {next} before epoch {next.Epoch - 1} is complete");
        }

        if (fact is LeadershipWon { Ballot: { Epoch: > 0 } ballot } won && !(won.Base >= configurations.StartOf(ballot.Epoch)))
        {
            var before = configurations.Decided[(int)ballot.Epoch - 1];
            if (before.Acceptors.Count(acceptor => promises.Contains((ballot, acceptor.Disk))) < before.Phase1Quorum)
            {
                throw Violation($"{role} leads at {ballot} before that epoch's start, without a quorum of {before}");
            }
        }
    }

    private void RequireKnown(NodeId role, DiskId disk, Ballot ballot)
    {
        if (ballot.Epoch > knownEpochs.GetValueOrDefault(disk))
        {
            throw Violation($"{role} has promised {ballot}, and its disk knows epoch {knownEpochs.GetValueOrDefault(disk)} only");
        }
    }
}
