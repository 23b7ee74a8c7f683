using System.Security.Cryptography;
using System.Text;

namespace Paxos.Node.Observability.Pages;

/// <summary>
/// A self-contained HTML page of the web UI, built from the embedded files in <c>Assets/</c>. Its Content-Security-Policy allows only its
/// own script and styles, by hash, so that a log line or a value that got past the escaping would still not run.
/// </summary>
internal sealed class EmbeddedPage
{
    private readonly byte[] body;
    private readonly string policy;

    /// <param name="name">The HTML file. Its style and script elements each contain only a comment that lists the files to inline.</param>
    private EmbeddedPage(string name)
    {
        var html = Read(name);
        var style = InlineAssets("style");
        var script = InlineAssets("script");
        body = Encoding.UTF8.GetBytes(html);
        policy = string.Join(
            "; ",
            "default-src 'none'",
            $"script-src '{HashOf(script)}'",
            $"style-src '{HashOf(style)}'",
            "connect-src 'self'",
            "img-src data:",
            "base-uri 'none'",
            "form-action 'none'",
            "frame-ancestors 'none'");

        string InlineAssets(string element)
        {
            var start = html.IndexOf($"<{element}>/* ", StringComparison.Ordinal) + element.Length + 2;
            var end = html.IndexOf($"</{element}>", start, StringComparison.Ordinal);
            var content = string.Concat(html[(start + 3)..(end - 3)].Split(", ").Select(Read));
            html = html[..start] + content + html[end..];
            return content;
        }
    }

    /// <summary>The page at <c>/view-logs</c>.</summary>
    public static EmbeddedPage Node => field ??= new("page.html");

    /// <summary>The page at <c>/</c>.</summary>
    public static EmbeddedPage Cluster => field ??= new("cluster.html");

    public async Task WriteAsync(HttpContext context)
    {
        context.Response.ContentType = "text/html; charset=utf-8";
        context.Response.ContentLength = body.Length;
        context.Response.Headers.ContentSecurityPolicy = policy;
        await context.Response.Body.WriteAsync(body, context.RequestAborted);
    }

    private static string Read(string name)
    {
        using var stream = typeof(EmbeddedPage).Assembly.GetManifestResourceStream($"page/{name}")
            ?? throw new InvalidOperationException($"The program was built without its resource page/{name}.");
        using var reader = new StreamReader(stream, Encoding.UTF8);

        // A browser hashes what it has parsed, and parsing turns every line end into a line feed.
        return reader.ReadToEnd().ReplaceLineEndings("\n");
    }

    private static string HashOf(string content) =>
        $"sha256-{Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(content)))}";
}
