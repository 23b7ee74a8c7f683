using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives.Encoding;
using static Paxos.Testing.Roles.RoleFixture;

namespace Paxos.Protocol.Tests.Encoding;

public sealed class RecordCodecTests
{
    private static readonly DurableRecord[] Samples =
    [
        new IdentityRecord(DiskState.Blank, Disks[0], null),
        new IdentityRecord(DiskState.Active, Disks[0], Three),
        new PromiseRecord(Round(3)),
        new VoteRecord(Round(3), At(7), BatchOf("x"), At(6)),
        new ChosenRecord(At(7), Batch.Noop),
        new SeparatedChosenRecord(At(7), Digest: 9, new byte[] { 3, 1, 2 }, [new(Offset: 1, Length: 300, Address: 1 << 28)]),
        new TrimRecord(At(5)),
        new KnownPositionsRecord([new JournalPosition(Disks[1], 8, 2, 300), new JournalPosition(Disks[2], 9, 5, 5)]),
        new DivergedRecord("learner2", Disks[1], "the hashes differ"),
    ];

    [Fact]
    public void Every_record_comes_back_as_it_was()
    {
        foreach (var record in Samples)
        {
            var bytes = RecordCodec.Encode(record);

            var decoded = RecordCodec.Decode(bytes);

            Assert.Equal(record.GetType(), decoded.GetType());
            Assert.Equal(bytes, RecordCodec.Encode(decoded));
        }
    }

    // A node reads the journals of every earlier version, so a record's bytes never change.
    [Fact]
    public void Every_record_has_the_bytes_that_it_always_had()
    {
        var lines = Samples.Select(record => $"{record.GetType().Name} {Convert.ToHexString(RecordCodec.Encode(record))}\n");

        Golden.Check("Paxos.Protocol.Tests/Encoding/records.txt", string.Concat(lines));
    }

    [Fact]
    public void Record_cut_at_any_byte_is_rejected()
    {
        foreach (var record in Samples)
        {
            var bytes = RecordCodec.Encode(record);
            for (var length = 0; length < bytes.Length; length++)
            {
                Assert.Throws<EncodingException>(() => RecordCodec.Decode(bytes.AsMemory(0, length)));
            }
        }
    }

    [Theory]
    [InlineData]
    [InlineData(0, 300)]
    [InlineData(4, 300)]
    [InlineData(1, -300)]
    [InlineData(1, int.MaxValue)]
    [InlineData(1, 300, 300, 300)]
    public void A_record_whose_values_are_no_parts_of_its_batch_is_rejected(params int[] offsetsAndLengths)
    {
        var values = offsetsAndLengths.Chunk(2).Select(pair => new ValueReference(pair[0], pair[1], Address: 1 << 28));
        var bytes = RecordCodec.Encode(new SeparatedChosenRecord(At(7), Digest: 9, new byte[] { 3, 1, 2 }, [.. values]));

        Assert.Throws<EncodingException>(() => RecordCodec.Decode(bytes));
    }

    [Fact]
    public void Summary_has_the_slots_and_the_highest_ballot_of_the_records()
    {
        var (slots, highest) = RecordCodec.Summarise(Samples);

        Assert.Equal(Range(7, 7), slots);
        Assert.Equal(Round(3), highest);
        Assert.Null(RecordCodec.Summarise([new PromiseRecord(Round(9))]).Slots);
    }
}
