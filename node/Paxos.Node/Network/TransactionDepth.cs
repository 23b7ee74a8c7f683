using System.Buffers;
using System.Text.Json;
using Google.Protobuf;
using Google.Protobuf.Collections;
using Grpc.Core;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Node.Network;

/// <summary>
/// Limits how deep etcd's transactions are nested; one without a nested transaction has the depth 1. A request that is too deep for the
/// parsers is measured in its encoding, without recursion.
/// </summary>
internal static class TransactionDepth
{
    /// <summary>
    /// Protobuf's libraries for C++, Java, Python and C# read 100 nested messages. A response has two for each level and one for the keys
    /// of the last, so a deeper transaction would be executed for a caller who cannot read the result.
    /// </summary>
    public const int Max = 49;

    public static RpcException? FindRefusal(int depth) => depth <= Max ? null : new(new Status(
        StatusCode.InvalidArgument,
        $"etcdserver: transactions must be nested at most {Max} deep. These are {depth} deep. Flatten them, or send several."));

    public static int Of(TxnRequest request) => 1 + Math.Max(Of(request.Success), Of(request.Failure));

    /// <summary>The depth of an encoded <see cref="TxnRequest"/>, as far as it is well formed.</summary>
    public static int OfProtobuf(byte[] message)
    {
        // Transactions and their operations enclose each other in turn. The stack has the end of each that is open.
        var ends = new Stack<long>();
        var deepest = 0;
        using var input = new CodedInputStream(message);
        try
        {
            while (input.ReadTag() is not 0 and var tag)
            {
                var field = WireFormat.GetTagFieldNumber(tag);
                var encloses = ends.Count % 2 == 0
                    ? field is TxnRequest.SuccessFieldNumber or TxnRequest.FailureFieldNumber
                    : field is RequestOp.RequestTxnFieldNumber;
                if (encloses && WireFormat.GetTagWireType(tag) == WireFormat.WireType.LengthDelimited)
                {
                    ends.Push(input.ReadLength() + input.Position);
                    deepest = Math.Max(deepest, ends.Count);
                }
                else
                {
                    input.SkipLastField();
                }

                while (ends.TryPeek(out var end) && end <= input.Position)
                {
                    ends.Pop();
                }
            }
        }
        catch (InvalidProtocolBufferException)
        {
            // The caller reports a malformed message, unless what precedes the damage is too deep already.
        }

        return 1 + (deepest / 2);
    }

    /// <summary>The depth of a <see cref="TxnRequest"/> in JSON, as far as it is well formed.</summary>
    public static int OfJson(ReadOnlySequence<byte> json)
    {
        // Each level adds a list, an operation and a transaction.
        const int TokensPerLevel = 3;
        var reader = new Utf8JsonReader(json, new JsonReaderOptions { MaxDepth = int.MaxValue });
        var deepest = 0;
        try
        {
            while (reader.Read())
            {
                if (reader.TokenType == JsonTokenType.PropertyName
                    && (reader.ValueTextEquals("request_txn"u8) || reader.ValueTextEquals("requestTxn"u8)))
                {
                    deepest = Math.Max(deepest, reader.CurrentDepth);
                }
            }
        }
        catch (Exception failure) when (failure is JsonException or InvalidOperationException)
        {
            // As above.
        }

        return 1 + (deepest / TokensPerLevel);
    }

    private static int Of(RepeatedField<RequestOp> operations)
    {
        var deepest = 0;
        for (var index = 0; index < operations.Count; index++)
        {
            deepest = operations[index].RequestTxn is { } nested ? Math.Max(deepest, Of(nested)) : deepest;
        }

        return deepest;
    }
}
