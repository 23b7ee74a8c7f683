using System.Buffers;
using System.IO.Pipelines;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Node.Network;
using Paxos.Node.Network.Connections;
using Paxos.Node.Protos.Etcd;
using Paxos.Primitives.Encoding;

namespace Paxos.Node.ClientApi.Etcd.Responses;

/// <summary>
/// Writes a call's large responses to the web server's pipe as fast as the caller reads them. gRPC's own writer needs the whole message in
/// memory. The entries of each range scan arrive from a learner in chunks called slices.
/// </summary>
internal sealed class ResponseWriter(ServerCallContext context, SlowCallers slowCallers, CancellationToken cancellationToken)
{
    // The protobuf tag of field 1, length-delimited.
    private const byte RangeResponseTag = 0x0A;

    // Formatting so many bytes as JSON takes less than a millisecond, and an entry takes as long as a kibibyte beside its own.
    private const int JsonTurnBytes = 64 << 10;
    private const int JsonEntryCostBytes = 1 << 10;

    private readonly HttpContext http = context.GetHttpContext();
    private readonly SendDeadline deadline = new(context.GetHttpContext(), slowCallers);
    private int unflushedBytes;

    /// <summary>A placeholder key-value that marks where a scan's streamed keys go in a response.</summary>
    public static KeyValue KeyMarker { get; } = EtcdResponses.ToKeyValue(ResponseLayout.Marker);

    /// <summary>Whether a call is served in gRPC, and not in JSON.</summary>
    public static bool IsGrpc(HttpContext http) =>
        http.Response.ContentType?.StartsWith(GrpcHeaders.ContentType, StringComparison.Ordinal) != false;

    /// <summary>Returns the length as the 32-bit value for a gRPC message prefix.</summary>
    /// <exception cref="RpcException">The length exceeds gRPC's limit.</exception>
    public static uint CheckLength(long length) => length <= uint.MaxValue ? (uint)length : throw new RpcException(new Status(
        StatusCode.ResourceExhausted,
        $"etcdserver: a gRPC message is limited to {uint.MaxValue} bytes. This response has {length}: set a limit, or use RangeStream"));

    /// <summary>Ends a unary call whose response is written.</summary>
    /// <returns>Null, which this node's own HTTP handlers treat as "already written".</returns>
    /// <exception cref="RpcException">With the status OK: gRPC's handler has no other way to end without a message.</exception>
    public static TResponse EndCall<TResponse>(ServerCallContext context)
        where TResponse : class => context is HttpCallContext ? null! : throw new RpcException(Status.DefaultSuccess);

    /// <summary>
    /// Returns a small response. A large one is written here, so that its reservation lasts until the caller has read it.
    /// </summary>
    public async Task<TResponse> WriteIfLargeAsync<TResponse>(TResponse response)
        where TResponse : class, IMessage
    {
        if (response.CalculateSize() <= ResponseBudget.SmallResponseBytesMax)
        {
            return response;
        }

        await WriteAsync(response, KeyMarker, stream: null, []);
        return EndCall<TResponse>(context);
    }

    /// <summary>Writes a response, replacing each marker with the streamed entries of one scan.</summary>
    /// <param name="lengths">For each marker, the encoded length of the entries that replace it.</param>
    /// <exception cref="RpcException">The response is too long, its entries cannot be read, or the caller is too slow.</exception>
    public Task WriteAsync(IMessage response, IMessage marker, StreamedResponse? stream, IReadOnlyList<long> lengths) =>
        WriteAsync(response, EntryFormat.Of(marker), stream, lengths);

    /// <summary>The same for entries of any type.</summary>
    public async Task WriteAsync(IMessage response, EntryFormat format, StreamedResponse? stream, IReadOnlyList<long> lengths)
    {
        stream?.FlushBeforeWait = FlushAsync;
        var isGrpc = IsGrpc(http);
        var pieces = (isGrpc ? ResponseLayout.ForProtobuf(response, format, lengths) : ResponseLayout.ForJson(response, format)).Pieces;
        if (isGrpc)
        {
            await BeginMessageAsync(pieces.Sum(piece => (long)piece.Length) + lengths.Sum());
        }
        else if (http.Response.BodyWriter is WebSocketBody frame)
        {
            // A frame begins with its length, so the entries are read twice.
            frame.LineBytes = pieces.Sum(piece => (long)piece.Length);
            foreach (var length in lengths)
            {
                await foreach (var json in ReadJsonAsync(stream!, length, format))
                {
                    frame.LineBytes += json.Length;
                }
            }

            stream?.Rewind();
        }

        await WriteAsync(pieces[0]);
        for (var index = 0; index < lengths.Count; index++)
        {
            await (isGrpc ? CopyAsync(stream!, lengths[index]) : WriteJsonAsync(stream!, lengths[index], format));
            await WriteAsync(pieces[index + 1]);
        }

        await FlushAsync();
    }

    /// <summary>Writes streamed keys as chunks of <c>RangeStream</c>: one for the keys that begin in each slice.</summary>
    /// <param name="last">The fields that only the last chunk carries: header, count and "more".</param>
    public async Task WriteChunksAsync(StreamedResponse stream, RangeResponse last)
    {
        stream.FlushBeforeWait = FlushAsync;
        var remainingBytes = stream.Sizes[0].Bytes;
        do
        {
            var length = remainingBytes > 0 ? await stream.PeekEntriesAsync() : 0;
            remainingBytes -= length;
            var finalFields = remainingBytes == 0 ? last.ToByteArray() : [];
            var fieldHeader = new ByteWriter().Byte(RangeResponseTag).Varint((ulong)(length + finalFields.Length)).Finish();
            await BeginMessageAsync(fieldHeader.Length + length + finalFields.Length);
            await WriteAsync(fieldHeader);
            await CopyAsync(stream, length);
            await WriteAsync(finalFields);
        }
        while (remainingBytes > 0);
        await FlushAsync();
    }

    private static void Copy(ReadOnlySpan<byte> bytes, PipeWriter writer)
    {
        while (!bytes.IsEmpty)
        {
            // LargeBytes caps the size of each buffer requested from the pipe.
            var count = Math.Min(bytes.Length, GrowingWriter.LargeBytes);
            bytes[..count].CopyTo(writer.GetSpan(count));
            writer.Advance(count);
            bytes = bytes[count..];
        }
    }

    // Each text is valid until the next one is read.
    private async IAsyncEnumerable<ReadOnlyMemory<byte>> ReadJsonAsync(StreamedResponse stream, long length, EntryFormat format)
    {
        var text = new ArrayBufferWriter<byte>();
        using var writer = JsonMessages.CreateWriter(text);
        var formattedBytes = 0;
        await foreach (var entry in stream.ReadEntriesAsync(length))
        {
            // The node may have a single thread for all calls, and this may even be the one that serves its sockets.
            formattedBytes += JsonEntryCostBytes + entry.Length;
            if (formattedBytes >= JsonTurnBytes)
            {
                formattedBytes = 0;
                await FlushAsync();
                await Task.Yield();
            }

            format.WriteJson(writer, entry);
            writer.Flush();
            yield return text.WrittenMemory;
            writer.Reset();
            text.ResetWrittenCount();
            text.Write(","u8);
        }
    }

    private async Task BeginMessageAsync(long length)
    {
        var messageLength = CheckLength(length);
        if (!http.Response.HasStarted)
        {
            http.Response.ContentType = GrpcHeaders.ContentType;
            await http.Response.StartAsync();
        }

        GrpcHeaders.WritePrefix(http.Response.BodyWriter, messageLength);
        unflushedBytes += GrpcHeaders.PrefixBytes;
    }

    private async Task CopyAsync(StreamedResponse stream, long length)
    {
        while (length > 0)
        {
            var piece = await stream.ReadAsync(length);
            length -= piece.Length;
            await WriteAsync(piece);
        }
    }

    private async Task WriteJsonAsync(StreamedResponse stream, long length, EntryFormat format)
    {
        await foreach (var json in ReadJsonAsync(stream, length, format))
        {
            await WriteAsync(json);
        }
    }

    private async ValueTask WriteAsync(ReadOnlyMemory<byte> bytes)
    {
        while (!bytes.IsEmpty)
        {
            if (!http.Response.HasStarted)
            {
                await http.Response.StartAsync();
            }

            var count = Math.Min(bytes.Length, ResponseBudget.SliceBytes);
            Copy(bytes.Span[..count], http.Response.BodyWriter);
            bytes = bytes[count..];
            unflushedBytes += count;
            if (unflushedBytes >= ResponseBudget.SliceBytes / 2)
            {
                await FlushAsync();
            }
        }
    }

    private async ValueTask FlushAsync()
    {
        if (unflushedBytes > 0)
        {
            await deadline.WaitAsync(http.Response.BodyWriter.FlushAsync(cancellationToken).AsTask(), unflushedBytes);
            unflushedBytes = 0;
            cancellationToken.ThrowIfCancellationRequested();
        }
    }
}
