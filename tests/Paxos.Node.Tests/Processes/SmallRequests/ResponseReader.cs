using System.Buffers;
using System.Buffers.Binary;
using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Node.Tests.Processes.SmallRequests;

/// <summary>
/// Reads a response of gRPC or of the JSON gateway. Callers share the machine with the nodes, so it only counts the bytes of large
/// messages, unless it is to keep them.
/// </summary>
internal sealed class ResponseReader(Call call, bool isJson, bool keepsAll)
{
    /// <summary>A flag and a length precede each message of gRPC.</summary>
    public const int PrefixBytes = 5;

    private const int SmallBytes = 2_048;
    private const int BufferBytes = 64 << 10;

    private readonly List<byte[]> messages = [];
    private readonly byte[] prefix = new byte[PrefixBytes];

    // The present message; of one that is not kept, its last bytes, where the gateway puts an error.
    private readonly ArrayBufferWriter<byte> current = new();
    private long currentBytes;
    private int prefixBytes;
    private int ended;
    private Status? failure;

    public long Bytes { get; private set; }

    /// <summary>Whether <see cref="Parse()"/> has all messages.</summary>
    public bool HasAll => messages.Count == ended;

    /// <summary>Base64 has four bytes for three.</summary>
    public long BytesMin => isJson ? call.BytesMin / 3 * 4 : call.BytesMin;

    private bool IsBetweenMessages => currentBytes == 0 && prefixBytes == 0;

    /// <returns>How the call has ended. The detail includes the node's trailer with the cause.</returns>
    public async Task<Status> ReadAsync(HttpResponseMessage response, CancellationToken cancellationToken)
    {
        await using var body = await response.Content.ReadAsStreamAsync(cancellationToken);
        var buffer = ArrayPool<byte>.Shared.Rent(BufferBytes);
        try
        {
            while (failure is null && await body.ReadAsync(buffer, cancellationToken) is > 0 and var length)
            {
                if (Take(buffer.AsSpan(0, length)))
                {
                    return Status.DefaultSuccess;
                }
            }
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(buffer);
        }

        if (isJson && !IsBetweenMessages)
        {
            EndMessage();
        }

        var status = failure ?? StatusOf(response);
        return Header(response, "paxos-service") is { } cause && !status.Detail.Contains(cause, StringComparison.Ordinal)
            ? new(status.StatusCode, $"{status.Detail} ({cause})")
            : status;
    }

    public IReadOnlyList<IMessage> Parse() => [.. messages.Select(Parse)];

    private static string? Header(HttpResponseMessage response, string name) =>
        response.Headers.TryGetValues(name, out var values) || response.TrailingHeaders.TryGetValues(name, out values)
            ? Uri.UnescapeDataString(values.First())
            : null;

    private Status StatusOf(HttpResponseMessage response)
    {
        if (!response.IsSuccessStatusCode)
        {
            return new(StatusCode.Internal, $"HTTP status {(int)response.StatusCode} without an error of etcd");
        }

        var code = isJson ? 0 : int.Parse(Header(response, "grpc-status") ?? $"{(int)StatusCode.Internal}", CultureInfo.InvariantCulture);
        return code == 0 && !IsBetweenMessages
            ? new(StatusCode.Internal, "OK in the middle of a message")
            : new((StatusCode)code, Header(response, "grpc-message") ?? "");
    }

    private IMessage Parse(byte[] message) => isJson
        ? JsonParser.Default.Parse(
            Encoding.UTF8.GetString(call.Method.IsServerStreaming ? message.AsSpan("""{"result":""".Length..^1) : message),
            call.Method.OutputType)
        : call.Method.OutputType.Parser.ParseFrom(message);

    /// <returns>Whether the caller has enough of an endless response.</returns>
    private bool Take(ReadOnlySpan<byte> bytes)
    {
        while (!bytes.IsEmpty && failure is null)
        {
            if (!isJson && prefixBytes < PrefixBytes)
            {
                prefix[prefixBytes++] = bytes[0];
                bytes = bytes[1..];
                if (prefixBytes < PrefixBytes)
                {
                    continue;
                }
            }

            var left = isJson ? bytes.IndexOf((byte)'\n') : BinaryPrimitives.ReadUInt32BigEndian(prefix.AsSpan(1)) - currentBytes;
            if (left < 0 || left > bytes.Length)
            {
                Append(bytes);
                break;
            }

            Append(bytes[..(int)left]);
            bytes = bytes[((int)left + (isJson ? 1 : 0))..];
            EndMessage();
            if (call.IsEndless && failure is null && Bytes >= BytesMin)
            {
                return true;
            }
        }

        return false;
    }

    private void Append(ReadOnlySpan<byte> bytes)
    {
        currentBytes += bytes.Length;
        Bytes += bytes.Length;
        if (!keepsAll && current.WrittenCount + bytes.Length > SmallBytes)
        {
            byte[] before = bytes.Length < SmallBytes ? [.. current.WrittenSpan[^(SmallBytes - bytes.Length)..]] : [];
            current.ResetWrittenCount();
            current.Write(before);
            bytes = bytes[Math.Max(0, bytes.Length - SmallBytes)..];
        }

        current.Write(bytes);
    }

    private void EndMessage()
    {
        var message = current.WrittenSpan;
        if (isJson && message.LastIndexOf("{\"error\":"u8) is >= 0 and var start)
        {
            var error = JsonNode.Parse(message[start..])!;
            error = error["error"] as JsonObject ?? error;
            failure = new((StatusCode)(int)error["code"]!, (string)error["message"]!);
        }
        else if (message.Length == currentBytes)
        {
            messages.Add(message.ToArray());
            if (call.Request is WatchRequest && currentBytes <= SmallBytes && Parse(messages[^1]) is WatchResponse { Canceled: true } end)
            {
                failure = end.CompactRevision > 0 ? new(StatusCode.OutOfRange, "compacted") : new(StatusCode.Unavailable, end.CancelReason);
            }
        }

        ended++;
        current.ResetWrittenCount();
        (currentBytes, prefixBytes) = (0, 0);
    }
}
