using System.Net;
using System.Net.Sockets;
using System.Security.Authentication;
using Amazon.Runtime;

namespace Paxos.Backup.Storage;

/// <summary>
/// Turns S3 errors into messages with a cause and a next step. The server's message is quoted, because only it names the missing permission
/// or key.
/// </summary>
internal static class S3Failures
{
    private const int QuotedCharactersMax = 600;

    public static string Explain(Exception failure, string server, string bucket)
    {
        if (failure is not AmazonServiceException { StatusCode: >= HttpStatusCode.Ambiguous } response)
        {
            return ExplainConnection(failure, server) ?? $"{FirstLineOf(failure.GetBaseException())}. Check the endpoint, and give "
                + "credentials: AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or a file of them.";
        }

        var reason = response.ErrorCode switch
        {
            "NoSuchBucket" => $"{server} has no bucket {bucket}. Create it, or correct its name.",
            "RequestTimeTooSkewed" => $"this machine's clock differs too much from that of {server}. Set the clock.",
            "InvalidAccessKeyId" or "SignatureDoesNotMatch" or "ExpiredToken" or "InvalidToken" =>
                $"{server} does not accept the credentials ({response.ErrorCode}). Correct the access key and its secret.",
            "PermanentRedirect" or "AuthorizationHeaderMalformed" or "IllegalLocationConstraintException" =>
                "the bucket is in another region. Add ?region=NAME to the URL.",
            "InvalidObjectState" => "it is in a storage class that cannot be read at once. Restore it, and correct the lifecycle rule.",
            "RetentionPolicyNotMet" or "ObjectLockedByBucketPolicy" =>
                "the bucket's lock still protects it. Make archive-keep longer than the lock's retention period.",
            _ when Mentions(response, "kms:", "KMS.") =>
                "the bucket's KMS key cannot be used. Enable it, and allow these credentials kms:GenerateDataKey and kms:Decrypt.",
            _ when Mentions(response, "virtual host", "virtual-host", "VirtualHost", "PathStyle") =>
                $"{server} requires virtual-hosted addressing. Add addressing=virtual to the URL.",
            _ when response.StatusCode == HttpStatusCode.Forbidden =>
                $"access is denied at {server}. Allow these credentials to list the bucket, and to get, put and delete its objects.",
            _ when response.StatusCode is HttpStatusCode.ServiceUnavailable or HttpStatusCode.TooManyRequests =>
                $"{server} responded with {(int)response.StatusCode} {Shorten(response.ErrorCode)}: it is overloaded or unavailable. "
                + "If this lasts, check its load and its rate limits.",
            _ => $"{server} responded with {(int)response.StatusCode} {Shorten(response.ErrorCode)}. "
                + "Check that it is an S3 endpoint, and look at its log.",
        };
        return $"{reason} {Quote(response)}";
    }

    /// <summary>Whether the server works, and has refused the request.</summary>
    public static bool IsRefusal(BackupException failure) =>
        failure.InnerException is AmazonServiceException { StatusCode: >= HttpStatusCode.BadRequest and < HttpStatusCode.TooManyRequests };

    public static string ExplainRole(Exception failure, string server) =>
        failure is AmazonServiceException { StatusCode: >= HttpStatusCode.Ambiguous } response
            ? $"{server} responded with {(int)response.StatusCode}. "
                + $"Check that the role's trust policy allows this identity. {Quote(response)}"
            : ExplainConnection(failure, server) ?? $"{FirstLineOf(failure.GetBaseException())}. Check that {server} is a token service.";

    private static string? ExplainConnection(Exception failure, string server) => failure.GetBaseException() switch
    {
        AuthenticationException cause when !cause.Message.Contains("certificate", StringComparison.Ordinal) =>
            $"the TLS handshake with {server} failed ({FirstLineOf(cause)}). If that port serves plaintext, use http:// in the endpoint.",
        AuthenticationException cause => $"the certificate of {server} is not trusted ({FirstLineOf(cause)}). "
            + "Put its CA into a file, and set archive-ca-file or AWS_CA_BUNDLE to it (caSecret in a PaxosCluster).",
        OperationCanceledException or TimeoutException =>
            $"{server} did not respond within {S3Store.CallTimeout.TotalSeconds} s. Check the network and the server's load.",
        (SocketException or HttpRequestException or IOException) and var cause =>
            $"{server} cannot be reached ({FirstLineOf(cause)}). Check the endpoint, its scheme and the network.",
        _ => null,
    };

    private static bool Mentions(AmazonServiceException response, params string[] words) =>
        words.Any(word => $"{response.ErrorCode} {response.Message}".Contains(word, StringComparison.Ordinal));

    private static string Quote(AmazonServiceException response) =>
        $"The server says: \"{Shorten($"{response.ErrorCode}: {response.Message}")}\".";

    private static string FirstLineOf(Exception cause) => Shorten(cause.Message.Split('\n')[0]);

    // The text goes into logs, terminals and conditions.
    private static string Shorten(string? text) =>
        string.Concat((text ?? "").Take(QuotedCharactersMax).Select(letter => char.IsControl(letter) ? ' ' : letter)).Trim('.', ' ', ':');
}
