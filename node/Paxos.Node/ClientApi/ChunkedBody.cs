using System.Text;

namespace Paxos.Node.ClientApi;

/// <summary>
/// Writes HTTP/1.1 chunked encoding by hand. Some clients parse each chunk of a watch as one JSON document, and the web server would
/// split a large document over several chunks.
/// </summary>
internal sealed class ChunkedBody
{
    private static readonly ChunkedBody ManualChunkingFeature = new();

    public static ReadOnlyMemory<byte> ChunkEnd { get; } = "\r\n"u8.ToArray();

    /// <summary>Switches a response to manual chunking before it starts. <see cref="EndAsync"/> must follow.</summary>
    /// <returns>False if the response has no chunks, as on a WebSocket.</returns>
    public static bool TryBegin(HttpContext http)
    {
        if (!HttpProtocol.IsHttp11(http.Request.Protocol) || !HttpMethods.IsPost(http.Request.Method))
        {
            return false;
        }

        http.Response.Headers.TransferEncoding = "chunked";
        http.Features.Set(ManualChunkingFeature);
        return true;
    }

    public static byte[] FormatChunkStart(long length) => Encoding.ASCII.GetBytes($"{length:x}\r\n");

    /// <summary>Writes a response's final text, which may be empty, and the terminating chunk if it is chunked manually.</summary>
    public static Task EndAsync(HttpContext http, string last)
    {
        var text = last;
        if (http.Features.Get<ChunkedBody>() is not null)
        {
            text = last.Length > 0 ? $"{Encoding.UTF8.GetByteCount(last):x}\r\n{last}\r\n0\r\n\r\n" : "0\r\n\r\n";
        }

        return text.Length > 0 ? http.Response.WriteAsync(text, http.RequestAborted) : Task.CompletedTask;
    }
}
