using Paxos.Consensus.Messages;
using Paxos.Parsers.Tests.Inputs;
using Paxos.Primitives;
using Paxos.Serving.Messages;
using Paxos.Store;
using Paxos.Store.Codecs;

namespace Paxos.Parsers.Tests.Targets;

/// <summary>The targets by the names that tests and fuzz.sh give them.</summary>
internal static class AllTargets
{
    // The numbers of inputs give each target about the same time in the tests.
    private static readonly OrderedDictionary<string, (int Inputs, Func<ParserTarget> Create)> ByName = new()
    {
        ["frame"] = (4_000, () => new FrameTarget()),
        ["message"] = (8_000, () => new CodecTarget<Message>(EncodedSamples.Messages(), MessageCodec.Decode, MessageCodec.Encode)),
        ["operation"] = (1_500, () => new OperationTarget()),
        ["result"] = (4_000, () => new CodecTarget<OperationResult>(
            StoreSamples.Results(), OperationResultCodec.Decode, result => OperationResultCodec.Encode(result).ToArray())),
        ["record"] = (3_000, () => new CodecTarget<DurableRecord>(EncodedSamples.Records(), RecordCodec.Decode, RecordCodec.Encode)),
        ["journal"] = (2_000, () => new JournalTarget()),
        ["snapshot"] = (3_000, () => new SnapshotTarget()),
        ["snapshot-file"] = (2_000, () => new SnapshotFileTarget()),
        ["backup"] = (1_500, () => new BackupTarget()),
        ["fast-path"] = (500, () => new FastPathTarget()),
        ["json"] = (2_000, () => new JsonTarget()),
        ["gateway"] = (600, () => new GatewayTarget()),
    };

    public static IReadOnlyList<string> Names => [.. ByName.Keys];

    public static int InputsInTests(string name) => ByName[name].Inputs;

    public static ParserTarget Create(string name)
    {
        var target = ByName[name].Create();
        target.WarmUp();
        return target;
    }
}
