using System.Buffers;
using System.Text;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Node.ClientApi;
using Paxos.Parsers.Tests.Inputs;

namespace Paxos.Parsers.Tests.Targets;

/// <summary>
/// The JSON of every request of etcd's API; the first byte chooses its type. The text is read as one body, and as a stream of messages,
/// which must give the same messages wherever it is cut into two arrivals.
/// </summary>
internal sealed class JsonTarget : ParserTarget
{
    public override IReadOnlyList<byte[]> Samples { get; } = [.. ProtoMessages.Requests.Index().SelectMany(type =>
        Seeded.Values(ProtoMessages.Of(type.Item), count: 20).Select(JsonMessages.Format).Distinct().OrderByDescending(json => json.Length)
            .Take(type.Item.Fields.InFieldNumberOrder().Count)
            .Select(json => (byte[])[(byte)type.Index, .. Encoding.UTF8.GetBytes(json)]))];

    protected override bool Read(byte[] input)
    {
        if (input is not [var choice, .. var json])
        {
            return false;
        }

        var type = ProtoMessages.Requests[choice % ProtoMessages.Requests.Count];
        Assert.Equal(Split(json, firstArrival: json.Length), Split(json, firstArrival: json.Length / 2));
        IMessage message;
        try
        {
            message = JsonMessages.Parse(new(json), type);
        }
        catch (RpcException refusal) when (refusal.StatusCode == StatusCode.InvalidArgument)
        {
            Assert.StartsWith($"The body must be a {type.Name} as JSON", refusal.Status.Detail, StringComparison.Ordinal);
            return false;
        }

        Assert.Equal(message, JsonMessages.Parse(new(Encoding.UTF8.GetBytes(JsonMessages.Format(message))), type));
        return true;
    }

    // The values of a stream, and a last empty one if the rest is refused.
    private static List<byte[]> Split(byte[] json, int firstArrival)
    {
        var values = new List<byte[]>();
        var left = new ReadOnlySequence<byte>(json, 0, firstArrival);
        try
        {
            while (JsonMessages.TryTake(ref left, isCompleted: false, out var value))
            {
                values.Add(value.ToArray());
            }

            left = new ReadOnlySequence<byte>(json).Slice(firstArrival - left.Length);
            while (JsonMessages.TryTake(ref left, isCompleted: true, out var value))
            {
                values.Add(value.ToArray());
            }

            Assert.True(left.IsEmpty, "The end of a stream was passed over in silence.");
        }
        catch (RpcException refusal) when (refusal.StatusCode == StatusCode.InvalidArgument)
        {
            values.Add([]);
        }

        return values;
    }
}
