using Paxos.Primitives.Encoding;
using Paxos.Store;
using Paxos.Store.Codecs;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Protocol.Tests.Store;

public class OperationResultCodecTests
{
    private static readonly KeyValue Some = new(Bytes("a"), Bytes("xy"), 2, 3, 4);

    private static readonly KeyValue Leased = new(Bytes("a"), default, 2, 2, 1) { Lease = -3 };

    // Results stand in snapshots, in the sessions' caches: their bytes are a promise.
    public static TheoryData<OperationResult, string> Encodings => new()
    {
        { new WrittenResult(2, Bytes("a")), "01040161" },
        { new DeletedResult(300, 2), "02D80404" },
        { new CompareAndSetResult(true, 2, null), "03010400" },
        { new CompareAndSetResult(false, 3, Some), "03000601" + "0161027879040608" },
        { new CompactedResult(9), "0412" },
        { new RangeResult(3, [], false, 0), "0506000000" },
        { new RangeResult(3, [Some, Some], true, 7), "0506010E02" + "0161027879040608" + "0161027879040608" },
        { new FailedResult(StoreError.Compacted, "no"), "0601026E6F" },
        { new FailedResult(StoreError.NegativeRevision, ""), "060600" },
        { new WrittenResult(2, Bytes("a")) { Previous = Some }, "07040161" + "0161027879040608" },
        { new DeletedResult(2, 1) { Previous = [Leased] }, "08040201" + "01610004040105" },
        { new TransactionResult(true, 2, [new CompactedResult(1), new RevokedResult(1)]) { IsTruncated = true },
            "0901040102" + "0402" + "0B02" },
        { new LeaseResult(1, 2, 3), "0A020406" },
        { new RevokedResult(1), "0B02" },
        { new TimeToLiveResult(1, 2, -1, 4, [Bytes("a")]), "0C02040108" + "010161" },
        { new LeasesResult(1, [7, -7]), "0D02020E0D" },
        { new AlarmResult(1, [new Alarm(1, AlarmKind.Corrupt)]), "0E0201" + "010000000000000002" },
        { new ChangesResult(3, 4, [new Change(Some, null), new Change(Some, Leased)]) { NextOrder = 5 },
            "0F06080502" + "0161027879040608" + "00" + "0161027879040608" + "01" + "01610004040105" },
        { new HashResult(1, 2, 3, 0x01020304), "1002040604030201" },
        { new StatisticsResult(1, 2, 3, 4, []), "110204060800" },
        { new FailedResult(StoreError.NoCaller, ""), "061300" },
        { new FailedResult(StoreError.AccessLimit, ""), "062100" },
        { new ChangesResult(3, 4, []) { AccessVersion = 7 }, "12060800000E" },
        {
            new AccessResult(1, new(3, 2, Bytes("k")), 4)
            {
                Names = ["n"],
                Roles = [new("r", [new(KeyAccess.Write, new(Bytes("a"), Bytes("c")))])],
                Users = [new("u", Bytes("h"), 2, ["r"])],
            },
            "1302" + "0604016B" + "08" + "01016E" + "010172010101610163" + "010175016804010172"
        },
    };

    [Theory]
    [MemberData(nameof(Encodings))]
    public void A_result_has_the_bytes_that_it_always_had(OperationResult result, string hex)
    {
        Assert.Equal(hex, Hex(result));
    }

    [Theory]
    [MemberData(nameof(Encodings))]
    public void A_result_survives_the_round_trip(OperationResult result, string hex)
    {
        var decoded = OperationResultCodec.Decode(Convert.FromHexString(hex));

        Assert.Equal(Line(result), Line(decoded));
        Assert.Equal(hex, Hex(decoded));
    }

    [Theory]
    [MemberData(nameof(Encodings))]
    public void An_encoding_cut_at_any_byte_or_with_an_extra_byte_is_rejected(OperationResult result, string hex)
    {
        Assert.NotNull(result);
        var whole = Convert.FromHexString(hex);
        for (var length = 0; length < whole.Length; length++)
        {
            Assert.Throws<EncodingException>(() => OperationResultCodec.Decode(whole.AsMemory(0, length)));
        }

        Assert.Throws<EncodingException>(() => OperationResultCodec.Decode((byte[])[.. whole, 0]));
    }

    [Theory]
    [InlineData("00")]
    [InlineData("12")]
    [InlineData("060000")]
    [InlineData("06FF00")]
    [InlineData("03020400")]
    [InlineData("05060000FFFFFFFF0F")]
    public void Bytes_that_are_not_a_result_are_rejected(string hex)
    {
        Assert.Throws<EncodingException>(() => OperationResultCodec.Decode(Convert.FromHexString(hex)));
    }

    private static string Hex(OperationResult result)
    {
        var writer = new ByteWriter();
        OperationResultCodec.Encode(result, writer);
        return Convert.ToHexString(writer.Written);
    }
}
