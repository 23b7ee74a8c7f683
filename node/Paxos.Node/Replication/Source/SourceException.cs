using System.Security.Authentication;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Node.Network.Tls;
using Paxos.Primitives.Encoding;
using Paxos.Primitives.Modes;
using Paxos.Store;

namespace Paxos.Node.Replication.Source;

/// <summary>A call to the source has failed, and the kind of problem is known.</summary>
internal sealed class SourceException(ReplicaProblem problem) : Exception(problem.Detail)
{
    // The text is replicated with every heartbeat.
    private const int DetailLengthMax = 400;

    public ReplicaProblem Problem => problem;

    /// <summary>Whether the source, the network or a file can cause an exception. Any other is a bug.</summary>
    public static bool IsExpected(Exception failure) => failure is SourceException or RpcException or HttpRequestException or IOException
        or OperationCanceledException or ObjectDisposedException or InvalidDataException or InvalidProtocolBufferException
        or EncodingException or FormatException or TlsFileException;

    /// <summary>Whether the source has refused the user or the token.</summary>
    public static bool IsAboutLogin(Status status) => status.StatusCode is StatusCode.Unauthenticated or StatusCode.PermissionDenied
        || status.Detail is "etcdserver: user name is empty" or "etcdserver: revision of auth store is old"
            or "etcdserver: user name not found"
        || status.Detail.StartsWith("auth: ", StringComparison.Ordinal)
        || status.Detail.StartsWith("etcdserver: authentication failed", StringComparison.Ordinal);

    /// <summary>Makes another program's text short and printable.</summary>
    public static string ToDetail(string text) => string.Concat(text.Take(DetailLengthMax).Select(it => char.IsControl(it) ? ' ' : it));

    public static ReplicaProblem Describe(Exception failure, string url)
    {
        if (failure is SourceException known)
        {
            return known.Problem;
        }

        var cause = (failure as RpcException)?.Status.DebugException ?? failure;
        var text = cause switch
        {
            OperationCanceledException or RpcException { StatusCode: StatusCode.DeadlineExceeded } => "no response in time",
            ObjectDisposedException or RpcException { StatusCode: StatusCode.Cancelled } => "the connection was closed",
            RpcException refusal => refusal.Status.Detail,
            _ => cause.GetBaseException().Message,
        };

        // In TLS 1.3 a server refuses a client's certificate after the handshake, with an alert.
        var isDenied = failure is TlsFileException
            || cause.InnerException is AuthenticationException || text.Contains(" alert ", StringComparison.Ordinal);
        var printable = ToDetail(text);
        return failure is RpcException { Status: var status } && IsAboutLogin(status)
            ? ReplicaProblem.LoginRequired($"{url}: {printable}")
            : new(isDenied ? ReplicaCondition.SourceDenied : ReplicaCondition.SourceUnreachable, $"{url}: {printable}");
    }
}
