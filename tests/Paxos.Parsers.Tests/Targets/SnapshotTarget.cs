using Paxos.Parsers.Tests.Inputs;
using Paxos.Primitives.Encoding;
using Paxos.Serving.Sessions;

namespace Paxos.Parsers.Tests.Targets;

/// <summary>
/// The items of a learner's snapshot, under a manifest whose hashes fit them. The first byte is the size of the chunks, less one. A state
/// that is restored must be one that a learner can go on with.
/// </summary>
internal sealed class SnapshotTarget : ParserTarget
{
    public override IReadOnlyList<byte[]> Samples { get; } =
        [.. StoreSamples.Histories.Select(history => (byte[])[200, .. CompleteSnapshot.Of(SampleLearner.After(history).Machine).Items])];

    // The manifest's cluster version decides how a replica's state is encoded.
    protected override bool Read(byte[] input) => Read(input, ClusterVersion.Initial) | Read(input, ClusterVersion.Newest);

    private static bool Read(byte[] input, ClusterVersion version)
    {
        if (input is not [var size, _, ..]
            || Parse<StateMachine, EncodingException>(CompleteSnapshot.Forge(input[1..], size + 1, version).Restore) is not { } machine)
        {
            return false;
        }

        foreach (var operation in StoreSamples.Probes)
        {
            machine.Store.Apply(operation);
            machine.Store.Sweep();
        }

        var snapshot = CompleteSnapshot.Of(machine);
        Assert.Equal(snapshot.Items, CompleteSnapshot.Of(snapshot.Restore()).Items);
        return true;
    }
}
