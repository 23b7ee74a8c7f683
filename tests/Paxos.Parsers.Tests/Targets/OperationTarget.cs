using Paxos.Parsers.Tests.Inputs;
using Paxos.Primitives.Encoding;
using Paxos.Store;
using Paxos.Store.Codecs;

namespace Paxos.Parsers.Tests.Targets;

/// <summary>
/// The operations within messages, one after another. Every learner must apply what was chosen, so no bytes that a client node admits may
/// make the store throw, or lead it to a state whose snapshot is refused.
/// </summary>
internal sealed class OperationTarget : ParserTarget
{
    // Each operation may respond with all that those before it have stored.
    private const int OperationsMax = 32;

    private static readonly byte[] Separator = [0xFE, 0xFE];

    public override IReadOnlyList<byte[]> Samples { get; } = [.. StoreSamples.Histories.Select(history => history
        .Select(operation => OperationCodec.Encode(operation).ToArray())
        .Aggregate((left, right) => [.. left, .. Separator, .. right]))];

    protected override bool Read(byte[] input)
    {
        var learner = new SampleLearner();
        var isTaken = true;
        var count = 0;
        foreach (var part in input.AsSpan().Split(Separator))
        {
            if (++count > OperationsMax)
            {
                break;
            }

            if (OperationCodec.FindUnknown(input.AsMemory(part)) is not null)
            {
                isTaken = false;
                continue;
            }

            var result = learner.Apply(input.AsMemory(part));
            if (Parse<Operation, EncodingException>(() => OperationCodec.Decode(input.AsMemory(part))) is { } operation)
            {
                var written = OperationCodec.Encode(operation).ToArray();
                Assert.Equal(written, OperationCodec.Encode(OperationCodec.Decode(written)).ToArray());
            }
            else
            {
                Assert.Equal(StoreError.Malformed, Assert.IsType<FailedResult>(result).Error);
                isTaken = false;
            }
        }

        var snapshot = CompleteSnapshot.Of(learner.Machine);
        Assert.Equal(snapshot.Items, CompleteSnapshot.Of(snapshot.Restore()).Items);
        return isTaken;
    }
}
