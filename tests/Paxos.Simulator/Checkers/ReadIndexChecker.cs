using System.Collections.Immutable;
using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;

namespace Paxos.Simulator.Checkers;

/// <summary>
/// Checks rules R1 and R2: a leader tells a read index only if a phase-2 quorum had promised no higher ballot when it was requested. A
/// history shows a breach only if another leader also answers a write in that moment, which few runs have.
/// </summary>
internal sealed class ReadIndexChecker(ConfigurationChecker configurations) : Checker
{
    private readonly Dictionary<(NodeId Learner, ulong Nonce), ImmutableDictionary<DiskId, Ballot>> promisedAtRequest = [];
    private readonly Dictionary<NodeId, Ballot> leaders = [];
    private ImmutableDictionary<DiskId, Ballot> promised = [];

    /// <inheritdoc/>
    public override string Name => "read-index";

    /// <inheritdoc/>
    public override void Sent(Envelope envelope)
    {
        switch (envelope.Message)
        {
            case Promise promise:
                promised = promised.SetItem(promise.Acceptor, promise.Ballot);
                break;
            case Confirm confirm:
                leaders[envelope.From] = confirm.Ballot;
                break;
            case ReadIndexRequest request:
                promisedAtRequest[(envelope.From, request.Nonce)] = promised;
                break;
            case ReadIndexResponse response when promisedAtRequest.TryGetValue((envelope.To, response.Nonce), out var then):
                Check(envelope.From, then);
                break;
        }
    }

    private void Check(NodeId leader, ImmutableDictionary<DiskId, Ballot> then)
    {
        if (!leaders.TryGetValue(leader, out var ballot))
        {
            throw Violation($"{leader} tells a read index and has never led");
        }

        var own = configurations.Decided[(int)ballot.Epoch];
        var loyal = own.Acceptors.Count(acceptor => then.GetValueOrDefault(acceptor.Disk) <= ballot);
        if (loyal < own.Phase2Quorum)
        {
            throw Violation($"{leader} tells a read index at {ballot}; at the request only {loyal} of {own} had promised nothing higher");
        }
    }
}
