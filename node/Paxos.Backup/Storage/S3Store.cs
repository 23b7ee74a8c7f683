using System.Net;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Text;
using Amazon;
using Amazon.Runtime;
using Amazon.S3;
using Amazon.S3.Model;

namespace Paxos.Backup.Storage;

/// <summary>Objects in a bucket of S3, or of a store that speaks its protocol.</summary>
public sealed class S3Store : IObjectStore
{
    /// <summary>For one call with its retries. An object of 8 MiB needs 140 KiB a second.</summary>
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(60);

    private readonly ArchiveLocation location;
    private readonly string? endpoint;
    private readonly CancellationToken cancellationToken;
    private readonly S3Credentials credentials;
    private readonly S3Transport transport = new(CallTimeout);
    private readonly Lazy<AmazonS3Client> client;

    /// <param name="credentials">Null for those that every S3 program finds: variables, profile, web identity, the machine's role.</param>
    /// <param name="readVariable">The environment.</param>
    public S3Store(
        ArchiveLocation location, AWSCredentials? credentials, Func<string, string?> readVariable, CancellationToken cancellationToken)
    {
        (this.location, this.cancellationToken) = (location, cancellationToken);
        this.credentials = new S3Credentials(credentials);
        endpoint = location.Endpoint ?? Find("AWS_ENDPOINT_URL_S3") ?? Find("AWS_ENDPOINT_URL");
        var region = location.Region ?? Find("AWS_REGION") ?? Find("AWS_DEFAULT_REGION") ?? "us-east-1";

        // Several other stores refuse the newer checksums, and every object has its own.
        var config = new AmazonS3Config
        {
            RequestChecksumCalculation = RequestChecksumCalculation.WHEN_REQUIRED,
            ResponseChecksumValidation = ResponseChecksumValidation.WHEN_REQUIRED,
            MaxErrorRetry = 2,
            HttpClientFactory = transport,
            RegionEndpoint = RegionEndpoint.GetBySystemName(region),
        };
        if (endpoint is not null)
        {
            config.ServiceURL = ArchiveLocation.IsEndpoint(endpoint) ? endpoint : throw new BackupException(
                $"AWS_ENDPOINT_URL must be http://HOST:PORT or https://HOST:PORT, without a user. It is '{endpoint}'.");
            (config.AuthenticationRegion, config.ForcePathStyle) = (region, true);
        }

        client = new(() => new AmazonS3Client(this.credentials, config));

        string? Find(string name) => readVariable(name) is { Length: > 0 } value ? value : null;
    }

    public void Write(string name, ArraySegment<byte> content) => Run("written", name, limit => client.Value.PutObjectAsync(
        new PutObjectRequest
        {
            BucketName = location.Bucket,
            Key = location.Path + name,
            InputStream = new MemoryStream(content.Array!, content.Offset, content.Count, writable: false),
            UseChunkEncoding = false,
        },
        limit));

    public byte[]? Read(string name) => Run("read", name, async limit =>
    {
        // The library repeats a request, but not the reading of a body that was cut.
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                using var response = await client.Value.GetObjectAsync(location.Bucket, location.Path + name, limit);
                var content = new byte[ObjectSize.Check(name, response.ContentLength)];
                await response.ResponseStream.ReadExactlyAsync(content, limit);
                return content;
            }
            catch (AmazonS3Exception absent) when (absent.ErrorCode == "NoSuchKey")
            {
                return null;
            }
            catch (IOException) when (attempt < 3)
            {
                // The next attempt follows.
            }
        }
    });

    /// <remarks>A page is requested when the enumeration reaches it, so that is where failures are thrown.</remarks>
    public IEnumerable<string> List(string folder, string after = "")
    {
        var prefix = location.Path + folder;
        var request = new ListObjectsV2Request
        {
            BucketName = location.Bucket,
            Prefix = prefix,
            Delimiter = "/",
            StartAfter = after.Length == 0 ? null : prefix + after,
        };
        var lastKey = "";
        do
        {
            var page = Run("listed", folder, limit => client.Value.ListObjectsV2Async(request, limit));
            var keys = (page.S3Objects ?? []).Select(entry => entry.Key).Order(StringComparer.Ordinal).ToList();
            if (FindFlaw(page, keys, lastKey) is { } flaw)
            {
                throw new BackupException($"s3://{location.Bucket}/{prefix} cannot be listed: {flaw}");
            }

            lastKey = keys.LastOrDefault(key => Ascii.IsValid(key), lastKey);
            request.ContinuationToken = page.IsTruncated == true ? page.NextContinuationToken : null;
            var names = keys.Union(page.CommonPrefixes ?? []).Where(key => key.Length > prefix.Length).Select(key => key[prefix.Length..]);

            // S3 lists the folder in StartAfter again, because its objects sort behind it.
            foreach (var name in names.Where(name => string.CompareOrdinal(name, after) > 0).Order(StringComparer.Ordinal))
            {
                yield return name;
            }
        }
        while (request.ContinuationToken is not null);
    }

    public void Delete(string name) =>
        Run("deleted", name, limit => client.Value.DeleteObjectAsync(location.Bucket, location.Path + name, limit));

    public void Dispose()
    {
        if (client.IsValueCreated)
        {
            client.Value.Dispose();
        }

        transport.Dispose();
    }

    // The library takes any XML for an empty listing. A short or unordered one would pass for an archive that lacks objects.
    private static string? FindFlaw(ListObjectsV2Response page, List<string> keys, string lastKey) => page switch
    {
        { IsTruncated: null, Name: null } => "the answer is no listing. Check that the endpoint is that of S3, and not a web page.",
        { IsTruncated: true, NextContinuationToken: null or "" } => "the server names no next page. Use one that has ListObjectsV2.",
        _ when keys is [var first, ..] && string.CompareOrdinal(first, lastKey) <= 0 =>
            "the server does not list names in order. Use a general purpose bucket.",
        _ => null,
    };

    private TResult Run<TResult>(string verb, string name, Func<CancellationToken, Task<TResult>> call)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        try
        {
            credentials.Refresh();
            limit.CancelAfter(CallTimeout);
            return call(limit.Token).GetAwaiter().GetResult();
        }
        catch (Exception failure) when (failure is not (BackupException or OutOfMemoryException))
        {
            // Whatever the library or the other side does, it must not end a node.
            cancellationToken.ThrowIfCancellationRequested();
            throw new BackupException($"s3://{location.Bucket}/{location.Path}{name} cannot be {verb}: {Explain(failure)}", failure);
        }
    }

    private string Explain(Exception failure)
    {
        var (server, cause) = (endpoint ?? "Amazon S3", failure.GetBaseException());
        var words = cause.Message.Split('\n')[0].TrimEnd('.', '\r', ' ', ':');
        return (failure as AmazonServiceException, cause) switch
        {
            ({ ErrorCode: "NoSuchBucket" }, _) => $"{server} has no bucket {location.Bucket}. Create it, or correct its name.",
            ({ ErrorCode: "RequestTimeTooSkewed" }, _) => $"this machine's clock differs too much from that of {server}. Set the clock.",
            ({ ErrorCode: "InvalidAccessKeyId" or "SignatureDoesNotMatch" or "ExpiredToken" or "InvalidToken" } it, _) =>
                $"{server} does not accept the credentials ({it.ErrorCode}). Correct the access key and its secret.",
            ({ ErrorCode: "PermanentRedirect" or "AuthorizationHeaderMalformed" or "IllegalLocationConstraintException" }, _) =>
                $"the bucket is in another region ({words}). Add ?region=NAME to the URL.",
            ({ StatusCode: HttpStatusCode.Forbidden }, _) =>
                $"access is denied at {server}. Allow these credentials to list the bucket, and to get, put and delete its objects.",
            (_, AuthenticationException) =>
                $"the certificate of {server} is not trusted ({words}). Put its CA into a file, and name that by SSL_CERT_FILE.",
            (_, OperationCanceledException or TimeoutException) =>
                $"{server} has not answered within {CallTimeout.TotalSeconds} s. Check the network and the server's load.",
            (_, SocketException or HttpRequestException or IOException) =>
                $"{server} cannot be reached ({words}). Check the endpoint, its scheme and the network.",
            ({ StatusCode: >= HttpStatusCode.Ambiguous } it, _) =>
                $"{server} answers {(int)it.StatusCode} {it.ErrorCode}. Check that it is an S3 endpoint, and look at its log.",
            _ => $"{words}. Check the endpoint, and give credentials: AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or a file of them.",
        };
    }
}
