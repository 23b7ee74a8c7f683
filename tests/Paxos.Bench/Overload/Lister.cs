using System.Buffers.Binary;
using System.Net;
using Google.Protobuf;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Bench.Overload;

/// <summary>How everything is listed.</summary>
/// <param name="PageKeys">The limit of each call; 0 for a single call.</param>
internal sealed record ListForm(string Name, int PageKeys = 0, bool IsStream = false)
{
    public static ListForm Whole { get; } = new("whole");

    public static ListForm Streamed { get; } = new("streamed", IsStream: true);

    public static ListForm LargePages { get; } = new("in pages of 10,000", 10_000);

    public static ListForm SmallPages { get; } = new("in pages of 500", 500);
}

/// <summary>A caller that lists all <see cref="ListedKeys"/> on a connection of its own.</summary>
internal sealed class Lister(Uri address, long keys) : IDisposable
{
    /// <summary>The failure of a call that the server does not have.</summary>
    public const string NotServed = "not served";

    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(10);

    private readonly HttpMessageInvoker http = new(new SocketsHttpHandler { UseProxy = false, InitialHttp2StreamWindowSize = 1 << 20 });

    /// <summary>Lists once. Pages after the first are read at its revision, as Kubernetes reads them.</summary>
    /// <returns>Why the list is not whole; null if it is.</returns>
    public async Task<string?> ListAsync(ListForm form)
    {
        using var limit = new CancellationTokenSource(Timeout);
        var reader = new ListReader();
        try
        {
            do
            {
                var before = reader.Keys;
                if (await CallAsync(form, reader, limit.Token) is { } failure)
                {
                    return failure;
                }

                if (reader.Count != keys - before || reader.Keys == before)
                {
                    return $"{reader.Keys - before} keys with the count {reader.Count}, where {keys - before} are left";
                }
            }
            while (reader.HasMore);
            return reader.Keys == keys ? null : $"{reader.Keys} of {keys} keys";
        }
        catch (Exception failure) when (failure is HttpRequestException or IOException)
        {
            return "the connection failed";
        }
        catch (Exception failure) when (failure is InvalidDataException or OperationCanceledException)
        {
            return failure.Message;
        }
    }

    public void Dispose() => http.Dispose();

    private static ByteArrayContent Frame(RangeRequest range)
    {
        var bytes = new byte[5 + range.CalculateSize()];
        BinaryPrimitives.WriteInt32BigEndian(bytes.AsSpan(1), bytes.Length - 5);
        range.WriteTo(bytes.AsSpan(5));
        return new ByteArrayContent(bytes) { Headers = { ContentType = new("application/grpc") } };
    }

    private static string? Find(HttpResponseMessage response, string name) =>
        response.TrailingHeaders.TryGetValues(name, out var values) || response.Headers.TryGetValues(name, out values)
            ? values.First()
            : null;

    private async Task<string?> CallAsync(ListForm form, ListReader reader, CancellationToken cancellationToken)
    {
        var range = new RangeRequest
        {
            Key = ListedKeys.KeyOf(reader.Keys),
            RangeEnd = ListedKeys.End,
            Limit = form.PageKeys,
            Revision = reader.Revision,
        };
        var path = form.IsStream ? "/etcdserverpb.KV/RangeStream" : "/etcdserverpb.KV/Range";
        using var request = new HttpRequestMessage(HttpMethod.Post, new Uri(address, path))
        {
            Version = HttpVersion.Version20,
            VersionPolicy = HttpVersionPolicy.RequestVersionExact,
            Headers = { { "te", "trailers" } },
            Content = Frame(range),
        };
        using var response = await http.SendAsync(request, cancellationToken);
        await reader.ReadAsync(await response.Content.ReadAsStreamAsync(cancellationToken), form.IsStream, cancellationToken);
        return Find(response, "grpc-status") switch
        {
            "0" => null,
            "12" => NotServed,
            var status => Uri.UnescapeDataString(Find(response, "grpc-message") ?? $"status {status}"),
        };
    }
}
