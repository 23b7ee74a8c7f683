using Paxos.Administration.Failures;
using Paxos.Administration.Reporting;

namespace Paxos.Cli.Commands;

/// <summary>The URLs at which one cluster reaches another.</summary>
internal static class ClientUrls
{
    /// <exception cref="CommandFailure">Usage: an entry is not a URL with a scheme and a port.</exception>
    public static string[] Parse(string option, string text)
    {
        string[] urls = [.. text.Split(',', StringSplitOptions.TrimEntries).Select(url => url.TrimEnd('/'))];
        return Array.Find(urls, url => !IsUrl(url)) is not { } invalid ? urls : throw CommandFailure.Usage(
            $"{option} must be URLs of the form http://HOST:PORT or https://HOST:PORT, separated by commas. "
            + $"One is '{PrintableText.FromText(invalid)}'.");
    }

    private static bool IsUrl(string text) =>
        Uri.TryCreate(text, UriKind.Absolute, out var url)
        && url is { Scheme: "http" or "https", UserInfo: "", PathAndQuery: "/", Fragment: "", Port: > 0 }
        && text.EndsWith($":{url.Port}", StringComparison.Ordinal);
}
