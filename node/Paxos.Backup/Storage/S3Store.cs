using System.Security.Cryptography;
using System.Text;
using Amazon.Runtime;
using Amazon.S3;
using Amazon.S3.Model;

namespace Paxos.Backup.Storage;

/// <summary>An object store in a bucket of S3 or an S3-compatible service.</summary>
internal sealed class S3Store : IObjectStore
{
    /// <summary>The timeout of one call, including retries. An 8 MiB object then needs at least 140 KiB/s.</summary>
    internal static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(60);

    private const string DirectoryBucketSuffix = "--x-s3";

    private readonly ArchiveLocation location;
    private readonly string server;
    private readonly CancellationToken cancellationToken;
    private readonly S3Credentials credentials;
    private readonly S3Transport transport;
    private readonly Lazy<AmazonS3Client> client;

    /// <exception cref="BackupException">A setting cannot be used.</exception>
    public S3Store(ArchiveLocation location, AwsSettings settings, CancellationToken cancellationToken)
    {
        if (location.Bucket!.EndsWith(DirectoryBucketSuffix, StringComparison.Ordinal))
        {
            throw new BackupException(
                $"{location.Bucket} is a directory bucket, whose listings are not sorted. Use a general purpose bucket.");
        }

        this.location = location;
        this.cancellationToken = cancellationToken;
        var endpoint = location.Endpoint ?? settings.FindEndpoint("s3");
        server = endpoint ?? "Amazon S3";
        transport = new S3Transport(CallTimeout, S3Trust.Create(settings));
        var tokens = new TokenService(settings, settings.Region ?? location.Region, transport, cancellationToken);
        credentials = new S3Credentials(new CredentialChain(settings, tokens).Find);

        // Several S3-compatible services reject the SDK's newer checksums, and every archive object contains its own checksum.
        var config = new AmazonS3Config
        {
            RequestChecksumCalculation = RequestChecksumCalculation.WHEN_REQUIRED,
            ResponseChecksumValidation = ResponseChecksumValidation.WHEN_REQUIRED,
            ForcePathStyle = (location.Addressing ?? settings.Addressing) switch
            {
                "path" => true,
                "virtual" => false,
                _ => endpoint is not null,
            },
        };
        transport.Configure(config, endpoint, location.Region ?? settings.Region);
        client = new(() => new AmazonS3Client(credentials, config));
    }

    public void Write(string name, ArraySegment<byte> content) => Run("written", name, timeout => client.Value.PutObjectAsync(
        new PutObjectRequest
        {
            BucketName = location.Bucket,
            Key = location.Path + name,
            InputStream = new MemoryStream(content.Array!, content.Offset, content.Count, writable: false),
            UseChunkEncoding = false,
#pragma warning disable CA5351 // A bucket with Object Lock demands a checksum, and this is the one that every store takes.
            MD5Digest = Convert.ToBase64String(MD5.HashData(content)),
#pragma warning restore CA5351
        },
        timeout));

    public byte[]? Read(string name) => Run("read", name, async timeout =>
    {
        // The SDK retries a request, but not the reading of a truncated body.
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                using var response = await client.Value.GetObjectAsync(location.Bucket, location.Path + name, timeout);
                return await ReadBodyAsync(name, response, timeout);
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

    public IEnumerable<string> List(string folder, string after = "") => ListWithSizes(folder, after).Select(entry => entry.Name);

    /// <remarks>A page is requested when the enumeration reaches it, so that is where failures are thrown.</remarks>
    public IEnumerable<(string Name, long? Bytes)> ListWithSizes(string folder, string after = "")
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
            var page = Run("listed", folder, timeout => client.Value.ListObjectsV2Async(request, timeout));
            var keys = (page.S3Objects ?? []).Select(entry => entry.Key).Order(StringComparer.Ordinal).ToList();
            if (FindListingError(page, keys, lastKey) is { } error)
            {
                throw new BackupException($"s3://{location.Bucket}/{prefix} cannot be listed: {error}");
            }

            lastKey = keys.LastOrDefault(key => Ascii.IsValid(key), lastKey);
            request.ContinuationToken = page.IsTruncated == true ? page.NextContinuationToken : null;

            // The token has the position, and some servers refuse a request with both.
            request.StartAfter = null;
            var names = keys.Union(page.CommonPrefixes ?? []).Where(key => key.Length > prefix.Length).Select(key => key[prefix.Length..]);
            var sizes = (page.S3Objects ?? []).ToLookup(entry => entry.Key, entry => entry.Size);

            // If StartAfter names a subfolder, S3 lists it again, because the objects in it sort after its name.
            foreach (var name in names.Where(name => string.CompareOrdinal(name, after) > 0).Order(StringComparer.Ordinal))
            {
                yield return (name, sizes[prefix + name].FirstOrDefault());
            }
        }
        while (request.ContinuationToken is not null);
    }

    public void Delete(string name) => Run("deleted", name, async timeout =>
    {
        try
        {
            return await client.Value.DeleteObjectAsync(location.Bucket, location.Path + name, timeout);
        }
        catch (AmazonS3Exception absent) when (absent.ErrorCode == "NoSuchKey")
        {
            // Amazon reports success for an object that is gone, but Google Cloud Storage does not.
            return null;
        }
    });

    public void Dispose()
    {
        if (client.IsValueCreated)
        {
            client.Value.Dispose();
        }

        transport.Dispose();
    }

    private static async Task<byte[]> ReadBodyAsync(string name, GetObjectResponse response, CancellationToken timeout)
    {
        if (response.ContentLength > 0)
        {
            var content = new byte[ObjectSize.Check(name, response.ContentLength)];
            await response.ResponseStream.ReadExactlyAsync(content, timeout);
            return content;
        }

        // A gateway may send an object in chunks, without its length.
        using var received = new MemoryStream();
        var buffer = new byte[64 << 10];
        while (await response.ResponseStream.ReadAsync(buffer, timeout) is > 0 and var count)
        {
            ObjectSize.Check(name, received.Length + count);
            received.Write(buffer, 0, count);
        }

        return received.ToArray();
    }

    // The SDK parses any XML as an empty listing. A truncated or unordered listing would look like an archive with missing objects.
    private static string? FindListingError(ListObjectsV2Response page, List<string> keys, string lastKey) => page switch
    {
        { IsTruncated: null, Name: null } => "the response is not a bucket listing. "
            + "Check that the endpoint is that of S3, and not a web page.",
        { IsTruncated: true, NextContinuationToken: null or "" } => "the server sent no continuation token. "
            + "Use a server that supports ListObjectsV2.",
        _ when keys is [var first, ..] && string.CompareOrdinal(first, lastKey) <= 0 =>
            "the server does not list names in order. Use a general purpose bucket.",
        _ => null,
    };

    private TResult Run<TResult>(string action, string name, Func<CancellationToken, Task<TResult>> call)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        try
        {
            credentials.Refresh();
            timeout.CancelAfter(CallTimeout);
            return call(timeout.Token).GetAwaiter().GetResult();
        }
        catch (Exception failure) when (failure is not (BackupException or OutOfMemoryException))
        {
            // No failure of the SDK or the server may crash a node.
            cancellationToken.ThrowIfCancellationRequested();
            var reason = S3Failures.Explain(failure, server, location.Bucket!);
            throw new BackupException($"s3://{location.Bucket}/{location.Path}{name} cannot be {action}: {reason}", failure);
        }
    }
}
