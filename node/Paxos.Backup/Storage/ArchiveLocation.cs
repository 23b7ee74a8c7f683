using System.Text.RegularExpressions;

namespace Paxos.Backup.Storage;

/// <summary>The URL of an archive: a folder, or <c>s3://BUCKET/PREFIX?endpoint=URL&amp;region=NAME&amp;addressing=STYLE</c>.</summary>
/// <param name="Bucket">Null for a folder.</param>
/// <param name="Path">The folder, or the prefix with its last slash.</param>
public sealed partial record ArchiveLocation(string? Bucket, string Path, string? Endpoint = null, string? Region = null)
{
    public const string Forms = "a folder, or s3://BUCKET/PREFIX with ?endpoint=URL&region=NAME&addressing=virtual where needed";

    /// <summary>The S3 addressing style, <c>path</c> or <c>virtual</c> (virtual-hosted); null if not given.</summary>
    public string? Addressing { get; init; }

    /// <returns>Null if the text is not a valid archive URL.</returns>
    public static ArchiveLocation? Parse(string text)
    {
        if (!text.Contains("://", StringComparison.Ordinal) || text.StartsWith("file:///", StringComparison.Ordinal))
        {
            var folder = text.StartsWith("file:///", StringComparison.Ordinal) ? Uri.UnescapeDataString(text["file://".Length..]) : text;
            var isMistyped = folder.Length == 0 || folder.Contains('\0') || folder.StartsWith("s3:", StringComparison.OrdinalIgnoreCase);
            return isMistyped ? null : new(null, System.IO.Path.TrimEndingDirectorySeparator(System.IO.Path.GetFullPath(folder)));
        }

        if (S3Url().Match(text) is not { Success: true, Groups: var parts })
        {
            return null;
        }

        var endpoint = ValueOf(parts["endpoint"]);
        var prefix = parts["prefix"].Value.Trim('/');
        return endpoint is null || IsEndpoint(endpoint)
            ? new ArchiveLocation(parts["bucket"].Value, prefix.Length == 0 ? "" : $"{prefix}/", endpoint, ValueOf(parts["region"]))
            {
                Addressing = ValueOf(parts["addressing"]),
            }
            : null;

        static string? ValueOf(Group group) => group.Success ? Uri.UnescapeDataString(group.Value) : null;
    }

    public static bool IsEndpoint(string text) =>
        Uri.TryCreate(text, UriKind.Absolute, out var url) && url is { Scheme: "http" or "https", UserInfo: "" };

    public override string ToString()
    {
        (string Name, string? Value)[] options = [("endpoint", Endpoint), ("region", Region), ("addressing", Addressing)];
        var given = options.Where(option => option.Value is not null).Select(option => $"{option.Name}={option.Value}");
        return Bucket is null ? Path : $"s3://{Bucket}/{Path}?{string.Join('&', given)}".TrimEnd('?');
    }

    [GeneratedRegex(@"^s3://(?<bucket>[A-Za-z0-9][-._A-Za-z0-9]*)(?<prefix>/[^?#&]*)?"
        + @"([?&](endpoint=(?<endpoint>[^&]+)|region=(?<region>[-\w]+)|addressing=(?<addressing>path|virtual)))*\z")]
    private static partial Regex S3Url();
}
