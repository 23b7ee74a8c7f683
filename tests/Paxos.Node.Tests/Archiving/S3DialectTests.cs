using System.Security.Cryptography;
using Microsoft.AspNetCore.Http;
using Paxos.Backup.Storage;

namespace Paxos.Node.Tests.Archiving;

/// <summary>How gateways and other providers differ from the S3 servers that the tests can run.</summary>
public sealed class S3DialectTests
{
    [Theory]
    [InlineData(0)]
    [InlineData(200_000)]
    public async Task An_object_without_a_length_is_read_whole(int bytes)
    {
        var content = RandomNumberGenerator.GetBytes(bytes);
        await using var s3 = new FaultyGateway(context => context.Response.Body.WriteAsync(content).AsTask());
        using var store = Open(s3.Endpoint);

        Assert.Equal(content, store.Read("object"));
    }

    [Theory]
    [InlineData("0123456789abcdef0123456789abcdef")]
    [InlineData("0x8DC1234567890AB")]
    public async Task An_ETag_is_not_taken_for_a_checksum(string tag)
    {
        var content = "abc"u8.ToArray();
        await using var s3 = new FaultyGateway(async context =>
        {
            await context.Request.Body.CopyToAsync(Stream.Null);
            var body = HttpMethods.IsGet(context.Request.Method) ? content : [];
            context.Response.Headers.ETag = $"\"{tag}\"";
            context.Response.ContentLength = body.Length;
            await context.Response.Body.WriteAsync(body);
        });
        using var store = Open(s3.Endpoint);

        store.Write("object", content);

        Assert.Equal(content, store.Read("object"));
    }

    [Fact]
    public async Task An_endless_object_is_refused_at_the_limit()
    {
        await using var s3 = new FaultyGateway(async context =>
        {
            while (true)
            {
                await context.Response.Body.WriteAsync(new byte[1 << 20], context.RequestAborted);
            }
        });
        using var store = Open(s3.Endpoint);

        var refusal = Assert.Throws<DamagedArchiveException>(() => store.Read("object"));

        Assert.Contains($"{ObjectSize.BytesMax}", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Deleting_what_is_gone_succeeds_unless_the_bucket_is()
    {
        await using var s3 = new FaultyGateway(FaultyGateway.Refuse(StatusCodes.Status404NotFound, "NoSuchBucket"));
        s3.Next.Enqueue(FaultyGateway.Refuse(StatusCodes.Status404NotFound, "NoSuchKey"));
        using var store = Open(s3.Endpoint);

        store.Delete("object");

        Assert.Throws<BackupException>(() => store.Delete("object"));
    }

    [Theory]
    [Trait("Area", "slow")]
    [InlineData("http", "rate limits")]
    [InlineData("https", "http://")]
    public async Task A_busy_server_and_one_without_tls_get_their_own_advice(string scheme, string advice)
    {
        await using var s3 = new FaultyGateway(FaultyGateway.Refuse(StatusCodes.Status503ServiceUnavailable, "SlowDown"));
        using var store = Open(s3.Endpoint.Replace("http", scheme, StringComparison.Ordinal));

        Assert.Contains(advice, Assert.Throws<BackupException>(() => store.Read("object")).Message, StringComparison.Ordinal);
    }

    private static S3Store Open(string endpoint) => new(new("bucket", "", endpoint), S3Server.SettingsOf("id"), default);
}
