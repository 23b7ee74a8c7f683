using System.Text.Json.Nodes;
using Grpc.Core;
using Microsoft.AspNetCore.WebUtilities;

namespace Paxos.Node.ClientApi.Http;

/// <summary>
/// Errors in the forms that clients of etcd's gateways read: <c>code</c> and <c>message</c> since 3.6, <c>error</c> before. In a stream
/// they also have the codes of gRPC and HTTP.
/// </summary>
internal static class JsonErrors
{
    // The HTTP status that grpc-gateway uses when the caller has disconnected.
    private const int ClientClosedRequest = 499;

    /// <summary>The response to a call that failed.</summary>
    public static string ForResponse(Status status) =>
        JsonMessages.Format(WithStatus(new JsonObject { ["error"] = status.Detail }, status));

    /// <summary>The last line of a stream that failed.</summary>
    public static string ForStream(Status status)
    {
        var codes = new JsonObject { ["grpc_code"] = (int)status.StatusCode, ["http_code"] = HttpCode(status.StatusCode) };
        codes["http_status"] = ReasonPhrases.GetReasonPhrase(HttpCode(status.StatusCode));
        return JsonMessages.Format(new JsonObject { ["error"] = WithStatus(codes, status) }) + "\n";
    }

    /// <summary>The HTTP status for a gRPC status, as in etcd's gateway.</summary>
    public static int HttpCode(StatusCode code) => code switch
    {
        StatusCode.OK => StatusCodes.Status200OK,
        StatusCode.Cancelled => ClientClosedRequest,
        StatusCode.InvalidArgument or StatusCode.FailedPrecondition or StatusCode.OutOfRange => StatusCodes.Status400BadRequest,
        StatusCode.Unauthenticated => StatusCodes.Status401Unauthorized,
        StatusCode.PermissionDenied => StatusCodes.Status403Forbidden,
        StatusCode.NotFound => StatusCodes.Status404NotFound,
        StatusCode.AlreadyExists or StatusCode.Aborted => StatusCodes.Status409Conflict,
        StatusCode.ResourceExhausted => StatusCodes.Status429TooManyRequests,
        StatusCode.Unimplemented => StatusCodes.Status501NotImplemented,
        StatusCode.Unavailable => StatusCodes.Status503ServiceUnavailable,
        StatusCode.DeadlineExceeded => StatusCodes.Status504GatewayTimeout,
        _ => StatusCodes.Status500InternalServerError,
    };

    private static JsonObject WithStatus(JsonObject error, Status status)
    {
        error["code"] = (int)status.StatusCode;
        error["message"] = status.Detail;
        error["details"] = new JsonArray();
        return error;
    }
}
