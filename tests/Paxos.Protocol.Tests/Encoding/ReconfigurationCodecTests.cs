using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;
using Paxos.Primitives.Encoding;
using Paxos.Serving.Messages;
using Paxos.Serving.Snapshots;
using Paxos.Store.Engine;
using static Paxos.Testing.Roles.RoleFixture;

namespace Paxos.Protocol.Tests.Encoding;

public sealed class ReconfigurationCodecTests
{
    private static readonly Configuration Two = Three.Next(Three.Acceptors.Take(2), At(5));
    private static readonly ExpectMembers Expected = new(1, [new ExpectedMember(7, ["http://a:1"], AwaitsPromotion: true, "a")]);
    private static readonly ReconfigurationState Started = new(new Configurations(Two, Three), At(6), Expected);

    [Fact]
    public void The_fields_of_a_change_come_back_and_have_the_bytes_that_they_always_had()
    {
        var commands = Batch.Of(1, [new ChangeAcceptors(Three, Two), new EpochStarted(1), Expected]);
        Message[] messages =
        [
            new IdentityRequest(1, Started.Configurations),
            new IdentityResponse(1, DiskState.Active, Disks[0], Two, Three, MayVote: true),
            new ProgressReport(Disks[0], At(7), new ChainHash(7), 9) { Reconfiguration = Started },
            new SubscribeResponse(1, At(7), "p") { Reconfiguration = ReconfigurationState.Initial with { Expected = Expected } },
            new VotesResponse(1, Disks[0], At(1), Range(2, 3), [], [], true) { PromisedEpoch = 1 },
            new FetchResponse(At(4), [commands], true),
        ];
        var identity = IdentityRecord.Active(Disks[0], Started.Configurations!);

        var encoded = messages.Select(MessageCodec.Encode).ToList();

        Assert.All(encoded, bytes => Assert.Equal(bytes, MessageCodec.Encode(MessageCodec.Decode(bytes))));
        Assert.Equal(commands, Batch.Of(1, Batch.Decode(commands.Bytes).Commands));
        Assert.Equal(identity, RecordCodec.Decode(RecordCodec.Encode(identity)));
        Golden.Check(
            "Paxos.Protocol.Tests/Encoding/reconfiguration.txt",
            string.Concat(encoded.Append(RecordCodec.Encode(identity)).Select(bytes => $"{Convert.ToHexString(bytes)}\n")));
    }

    [Fact]
    public void Configurations_that_do_not_follow_each_other_and_changes_from_client_nodes_are_rejected()
    {
        Message[] messages =
        [
            new IdentityRequest(1, new Configurations(Two)),
            new IdentityRequest(1, new Configurations(Two, Two)),
            new IdentityRequest(1, new Configurations(Two, Configuration.Form(Two.Acceptors))),
            new IdentityResponse(1, DiskState.Active, Disks[0], Two),
            new Submit([new ChangeAcceptors(Three, Two)]),
        ];

        Assert.All(messages, message => Assert.Throws<EncodingException>(() => MessageCodec.Decode(MessageCodec.Encode(message))));
    }

    [Theory]
    [InlineData(false, 2)]
    [InlineData(true, 3)]
    public void A_snapshot_has_the_newer_format_only_after_a_change(bool isChanged, byte format)
    {
        var state = isChanged ? Started : ReconfigurationState.Initial;
        var source = new SnapshotSource(isChanged ? Two : Three, At(7), ChainHash.Empty, 0, new KeyValueStore().Snapshot(), []);
        var encoder = new SnapshotEncoder(source with { Reconfiguration = state }, 4_096);
        var chunk = encoder.NextChunk(10)!.Value;
        encoder.NextChunk(10);
        var manifest = SnapshotManifest.Decode(encoder.Manifest!.Bytes);
        var decoder = new SnapshotDecoder(manifest, Three.ClusterId, 60_000);

        decoder.Add(new SnapshotChunk(chunk));

        var restored = decoder.Finish().Machine.Reconfiguration;
        Assert.Equal(format, manifest.Bytes.Span[8]);
        Assert.Equal(state, restored with { Expected = state.Expected });
        Assert.Equivalent(state.Expected, restored.Expected);
    }
}
