using Paxos.Consensus.Log;
using Paxos.Serving;
using Paxos.Serving.Sessions;

namespace Paxos.Testing.Store;

/// <summary>Takes the place of a learner's subscriptions.</summary>
internal sealed class ReceivedResults(Awaiter awaiter, int wholeBytesMax) : IResultReceiver
{
    private readonly List<ReadOnlyMemory<byte>> results = [];

    public int WholeBytesMax => wholeBytesMax;

    /// <summary>Applies a batch, and returns what would be sent for each of its commands.</summary>
    public static IReadOnlyList<ReadOnlyMemory<byte>> Of(
        StateMachine machine, Slot slot, Batch batch, Awaiter awaiter, int? wholeBytesMax = null)
    {
        var receiver = new ReceivedResults(awaiter, wholeBytesMax ?? new ProtocolOptions().WholeResultBytesMax);
        machine.Store.Budget.Finish(machine.ApplyInSteps(slot, batch, receiver));
        return receiver.results;
    }

    public Awaiter AwaiterOf(SessionId session) => awaiter;

    public void OnSessionOpened(ulong nonce, SessionId session)
    {
    }

    public void OnResponse(CommandResponse response) => results.Add(response.Result);
}
