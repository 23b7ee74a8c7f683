using Paxos.Consensus.Log;
using Paxos.Serving.Sessions;
using Paxos.Store;
using Paxos.Store.Codecs;
using Paxos.Testing.Store;

namespace Paxos.Parsers.Tests.Inputs;

/// <summary>A learner's state machine with one session, which applies an operation a second.</summary>
internal sealed class SampleLearner
{
    public const long SessionMilliseconds = 3_600_000;

    private ulong sequence;

    public SampleLearner() => Machine.Apply(Slot.First, Batch.Of(1, [new OpenSession(7)]));

    public StateMachine Machine { get; } = new(SessionMilliseconds);

    public static SampleLearner After(IEnumerable<Operation> operations)
    {
        var learner = new SampleLearner();
        foreach (var operation in operations)
        {
            learner.Apply(OperationCodec.Encode(operation));
        }

        return learner;
    }

    public OperationResult Apply(ReadOnlyMemory<byte> operation)
    {
        sequence++;
        var batch = Batch.Of((long)sequence * 1_000, [new Execute(SessionId.Of(Slot.First, 0), sequence, sequence, operation)]);
        var results = ReceivedResults.Of(Machine, new Slot(sequence + 1), batch, Awaiter.NeedsWholeResults);
        return OperationResultCodec.Decode(Assert.Single(results));
    }
}
