using Microsoft.AspNetCore.Http;
using Paxos.Backup.Storage;

namespace Paxos.Node.Tests.Archiving;

/// <summary>Listings from a server that responds with given pages.</summary>
public sealed class S3ListingTests
{
    private const string More = "<IsTruncated>true</IsTruncated><NextContinuationToken>next</NextContinuationToken>";
    private const string Last = "<IsTruncated>false</IsTruncated>";

    [Fact]
    public async Task A_page_is_requested_only_when_the_enumeration_reaches_it()
    {
        await using var s3 = Serve(Page(More, "c", "a/", "b/"), Page(More), Page(More, "d"), Page(Last, "e"));
        using var store = Open(s3);

        var names = store.List("", after: "a/");

        Assert.Equal(4, s3.Next.Count);
        Assert.Equal(["b/", "c", "d"], names.Take(3).ToList());
        Assert.Single(s3.Next);
    }

    [Fact]
    public async Task A_later_page_is_requested_by_its_token_alone()
    {
        await using var s3 = Serve(Page(More, "b"));
        s3.Next.Enqueue(context => context.Request.Query.ContainsKey("start-after")
            ? FaultyGateway.Refuse(400, "InvalidArgument")(context)
            : context.Response.WriteAsync(Page(Last, "c")));
        using var store = Open(s3);

        Assert.Equal(["b", "c"], store.List("", after: "a"));
    }

    [Theory]
    [InlineData("<html><body>Welcome</body></html>", "the response is not a bucket listing")]
    [InlineData("<ListBucketResult><IsTruncated>true</IsTruncated></ListBucketResult>", "sent no continuation token")]
    [InlineData($"<ListBucketResult>{Last}<Contents><Key>a</Key></Contents></ListBucketResult>", "does not list names in order")]
    public async Task A_listing_that_may_lack_names_is_refused(string second, string words)
    {
        await using var s3 = Serve(Page(More, "b"), second);
        using var store = Open(s3);

        var refusal = Assert.Throws<BackupException>(() => store.List("").ToList());

        Assert.Contains(words, refusal.Message, StringComparison.Ordinal);
    }

    private static string Page(string end, params string[] names)
    {
        var entries = names.Select(name =>
            name.EndsWith('/') ? $"<CommonPrefixes><Prefix>{name}</Prefix></CommonPrefixes>" : $"<Contents><Key>{name}</Key></Contents>");
        return $"<ListBucketResult>{end}{string.Concat(entries)}</ListBucketResult>";
    }

    private static FaultyGateway Serve(params string[] pages)
    {
        var s3 = new FaultyGateway(FaultyGateway.Refuse(400, "NoMorePages"));
        Array.ForEach(pages, page => s3.Next.Enqueue(context => context.Response.WriteAsync(page)));
        return s3;
    }

    private static S3Store Open(FaultyGateway s3) => new(new("bucket", "", s3.Endpoint), S3Server.SettingsOf("id"), default);
}
