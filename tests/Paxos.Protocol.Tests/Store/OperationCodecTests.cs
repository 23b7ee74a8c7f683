using Paxos.Primitives;
using Paxos.Primitives.Encoding;
using Paxos.Store;
using Paxos.Store.Codecs;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Protocol.Tests.Store;

public class OperationCodecTests
{
    // Bytes stand in logs that outlive this version: they are a promise.
    public static TheoryData<Operation, string> Encodings => new()
    {
        { new AppendOperation(Bytes("v")), "010176" },
        { Put("ab", "xyz"), "0202616203" + "78797A" },
        { Put("", ""), "020000" },
        { Delete("a"), "03016100" },
        { Delete("a", "c"), "0301610163" },
        { CompareAndSet("a", "x", 7), "04016101780E" },
        { CompareAndSet("a", "x", long.MinValue), "0401610178FFFFFFFFFFFFFFFFFF01" },
        { new CompactOperation(300), "05D804" },
        { Range("a", "c", 10, -1, 3), "0601610163140106" },
        { Put("a", "x") with { Lease = 5 }, "07016101780A00" },
        { Put("a", "") with { KeepsValue = true, KeepsLease = true, ReturnsPrevious = true }, "070161000007" },
        { Delete("a") with { ReturnsPrevious = true }, "08016100" },
        {
            Range("a") with
            {
                MaxModRevision = 1, MinCreateRevision = 2, MaxCreateRevision = 3, SortBy = KeyField.Value, HasKeysOnly = true,
            },
            "09016100000000" + "020406" + "0402"
        },
        { Range("a") with { IsDescending = true, HasCountOnly = true }, "09016100000000" + "000000" + "0005" },
        {
            Transaction([If("a", KeyField.ModRevision, Relation.NotEqual, 1, "b")], [Put("a", "x")], Transaction([], [])),
            "0A" + "01" + "01610162" + "0303" + "02" + "0131" + "01" + "0201610178" + "01" + "0A000000"
        },
        { new GrantLeaseOperation(1, 60), "0B0278" },
        { new RenewLeaseOperation(-1), "0C01" },
        { new RevokeLeaseOperation(1), "0D02" },
        { new TimeToLiveOperation(1, true), "0E0201" },
        { new LeasesOperation(), "0F" },
        { new AlarmOperation(1, AlarmKind.StoreFull, true), "1001000000000000000101" },
        { new ChangesOperation(Bytes(""), Bytes("\0"), 5) { FromOrder = 1, SkipsDeletions = true }, "110001000A0204" },
        { new HashOperation(1), "1202" },
        { new StatisticsOperation(), "13" },
        { new AdvanceOperation(300), "14D804" },
        { new LoadBackupOperation(3, [new(1, 2)], [new(new byte[1], default, 2, 2, 1)], IsLast: true), "15060102040101000004040201" },
        { Put("a", "x").By(new(CallerKind.Token, "u") { Stamp = 2, KeyRevision = 3, EndsAt = 4 }), "16010175040608" + "0201610178" },
        { new StatisticsOperation().By(new(CallerKind.Name, "u")), "16020175000000" + "13" },
        { new SecretsOperation("u").By(Caller.Node), "160300000000" + "18100175" },
        { Changes("a", "", 5) with { KnownAccessVersion = 7 }, "170161000A00010E" },
        { new EnableAuthOperation(Bytes("k")), "1801016B" },
        { new DisableAuthOperation(), "1802" },
        { new AddUserOperation("é", Bytes("h")), "180302C3A90168" },
        { new DeleteUserOperation("u"), "18040175" },
        { new ChangePasswordOperation("u", Bytes("h")), "180501750168" },
        { new GrantRoleOperation("u", "r"), "180601750172" },
        { new RevokeRoleOperation("u", "r"), "180701750172" },
        { new AddRoleOperation("r"), "18080172" },
        { new DeleteRoleOperation("r"), "18090172" },
        { new GrantPermissionOperation("r", new(KeyAccess.ReadWrite, new(Bytes("a"), Bytes("c")))), "180A01720201610163" },
        { new RevokePermissionOperation("r", new(Bytes("a"), default)), "180B0172016100" },
        { new GetUserOperation("u"), "180C0175" },
        { new GetRoleOperation("r"), "180D0172" },
        { new ListUsersOperation(), "180E" },
        { new ListRolesOperation(), "180F" },
        { new AuthorizeOperation(Right.Read, new(Bytes("a"), Bytes("c"))), "18110301610163" },
        { new ExportAccessOperation(300), "1812AC02" },
    };

    [Theory]
    [MemberData(nameof(Encodings))]
    public void An_operation_has_the_bytes_that_it_always_had(Operation operation, string hex)
    {
        Assert.Equal(hex, Hex(operation));
    }

    [Theory]
    [MemberData(nameof(Encodings))]
    public void An_operation_survives_the_round_trip(Operation operation, string hex)
    {
        var decoded = OperationCodec.Decode(Convert.FromHexString(hex));

        Assert.Equal(operation.GetType(), decoded.GetType());
        Assert.Equal(hex, Hex(decoded));
    }

    [Theory]
    [MemberData(nameof(Encodings))]
    public void An_encoding_cut_at_any_byte_or_with_an_extra_byte_is_rejected(Operation operation, string hex)
    {
        Assert.NotNull(operation);
        var whole = Convert.FromHexString(hex);
        for (var length = 0; length < whole.Length; length++)
        {
            Assert.Throws<EncodingException>(() => OperationCodec.Decode(whole.AsMemory(0, length)));
        }

        Assert.Throws<EncodingException>(() => OperationCodec.Decode((byte[])[.. whole, 0]));
    }

    [Theory]
    [InlineData("00")]
    [InlineData("14")]
    [InlineData("FF")]
    [InlineData("160400000000" + "13")]
    [InlineData("160300000000" + "160300000000" + "13")]
    [InlineData("0A0001" + "160300000000" + "020000" + "00")]
    [InlineData("1800")]
    [InlineData("180A01720301610163")]
    [InlineData("1811040000")]
    [InlineData("070161000008")]
    [InlineData("0A010161000600" + "0000" + "0000")]
    [InlineData("0A010161000104" + "0000" + "0000")]
    [InlineData("1001000000000000000301")]
    [InlineData("01FFFFFFFF0F")]
    [InlineData("05FFFFFFFFFFFFFFFFFF02")]
    public void Bytes_that_are_not_an_operation_are_rejected(string hex)
    {
        Assert.ThrowsAny<EncodingException>(() => OperationCodec.Decode(Convert.FromHexString(hex)));
    }

    // The stack is no place for what a stranger may send.
    [Fact]
    public void Transactions_that_are_nested_too_deeply_are_rejected()
    {
        var nested = new byte[300_000];
        for (var at = 0; at < nested.Length; at += 3)
        {
            nested[at] = 10;
            nested[at + 1] = 0;
            nested[at + 2] = 1;
        }

        Assert.Throws<EncodingException>(() => OperationCodec.Decode(nested));
    }

    [Fact]
    public void Random_bytes_are_rejected_or_read_as_an_operation()
    {
        var prng = new Prng(31);
        var refused = 0;
        for (var i = 0; i < 20_000; i++)
        {
            var garbage = new byte[prng.Next(0, 12)];
            for (var at = 0; at < garbage.Length; at++)
            {
                var highest = at switch
                {
                    0 => 25,
                    < 4 => 2,
                    _ => 255,
                };
                garbage[at] = (byte)prng.Next(0, highest);
            }

            try
            {
                var operation = OperationCodec.Decode(garbage);
                Assert.Equal(Hex(operation), Hex(OperationCodec.Decode(Convert.FromHexString(Hex(operation)))));
            }
            catch (EncodingException)
            {
                refused++;
            }
        }

        Assert.InRange(refused, 1, 19_999);
    }

    private static string Hex(Operation operation)
    {
        var writer = new ByteWriter();
        OperationCodec.Encode(operation, writer);
        return Convert.ToHexString(writer.Written);
    }
}
