using System.Buffers;
using System.Buffers.Binary;
using System.Globalization;
using System.Text;
using Grpc.Core;
using Microsoft.AspNetCore.Http.Features;
using Paxos.Node.Telemetry.Logging;

namespace Paxos.Node.Network;

/// <summary>The headers of gRPC over HTTP/2, for calls that are served before gRPC's own handler sees them.</summary>
internal static class GrpcHeaders
{
    public const string ContentType = "application/grpc";

    /// <summary>The size of a message's prefix: the compression flag and the length.</summary>
    public const int PrefixBytes = 5;

    /// <summary>
    /// A trailer that reports the cluster's availability with a refused request. The reason cannot be added to etcd's error texts, because
    /// clients match them exactly.
    /// </summary>
    public const string ServiceTrailer = "paxos-service";

    /// <summary>A trailer with the reason of a refusal that concerns only its request.</summary>
    public const string RefusalTrailer = "paxos-refusal";

    public static readonly Status Expired = new(StatusCode.DeadlineExceeded, "context deadline exceeded");

    private const int TimeoutDigitsMax = 8;

    private static ReadOnlySpan<double> SecondsByUnit => [1e-9, 1e-6, 1e-3, 1, 60, 3_600];

    /// <summary>The call's grpc-timeout, capped at one day; null if it is missing or malformed.</summary>
    public static TimeSpan? FindTimeout(HttpContext http) =>
        http.Request.Headers.GrpcTimeout is [{ Length: > 1 and <= TimeoutDigitsMax + 1 } text]
        && ulong.TryParse(text.AsSpan()[..^1], NumberStyles.None, CultureInfo.InvariantCulture, out var count)
        && "numSMH".IndexOf(text[^1], StringComparison.Ordinal) is >= 0 and var unit
            ? TimeSpan.FromSeconds(Math.Min(count * SecondsByUnit[unit], TimeSpan.SecondsPerDay))
            : null;

    /// <summary>Rejects a zero or malformed grpc-timeout, which gRPC would treat as unlimited. Null if it is valid or absent.</summary>
    public static Status? CheckTimeout(HttpContext http)
    {
        if (http.Request.Headers.GrpcTimeout is not [var text, ..])
        {
            return null;
        }

        if (FindTimeout(http) is { } timeout)
        {
            return timeout > TimeSpan.Zero ? null : Expired;
        }

        return new Status(
            StatusCode.Internal,
            $"malformed grpc-timeout: it must be up to {TimeoutDigitsMax} digits and one of H, M, S, m, u, n. "
            + $"It is \"{AuditLog.Escape(text!)}\".");
    }

    /// <summary>Starts a message that is not compressed.</summary>
    public static void WritePrefix(IBufferWriter<byte> body, uint length)
    {
        WritePrefix(body.GetSpan(PrefixBytes), length);
        body.Advance(PrefixBytes);
    }

    public static void WritePrefix(Span<byte> prefix, uint length)
    {
        prefix[0] = 0;
        BinaryPrimitives.WriteUInt32BigEndian(prefix[1..], length);
    }

    /// <summary>Ends a call: by its headers if it has sent nothing yet, else by trailers.</summary>
    public static void WriteFailure(HttpResponse response, RpcException failure)
    {
        if (!response.HasStarted)
        {
            response.ContentType = ContentType;
        }

        var fields = response.HasStarted
            ? response.HttpContext.Features.GetRequiredFeature<IHttpResponseTrailersFeature>().Trailers
            : response.Headers;
        fields.GrpcStatus = ((int)failure.StatusCode).ToString(CultureInfo.InvariantCulture);
        fields.GrpcMessage = string.Concat(Encoding.UTF8.GetBytes(failure.Status.Detail).Select(Escape));
        CopyTrailers(failure, fields);
    }

    /// <summary>Copies the trailers with a failure's reason to the response.</summary>
    public static void CopyTrailers(RpcException failure, IHeaderDictionary fields)
    {
        fields[ServiceTrailer] = failure.Trailers.GetValue(ServiceTrailer);
        fields[RefusalTrailer] = failure.Trailers.GetValue(RefusalTrailer);
    }

    // Percent-encodes only what gRPC requires, because some clients compare etcd's error texts without decoding them.
    private static string Escape(byte code) => (char)code is >= ' ' and <= '~' and not '%' ? $"{(char)code}" : $"%{code:X2}";
}
