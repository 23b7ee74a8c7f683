using System.Text.Json.Nodes;
using Paxos.Cli.Output;
using Paxos.Operator.Api;
using Paxos.Operator.Api.Certificates;

namespace Paxos.Cli.Tls;

/// <summary>A certificate in a file, and whether it can be used.</summary>
/// <param name="Problem">Why not; null if it can.</param>
internal sealed record ShownCertificate(string File, CertificateFacts Facts, string? Problem)
{
    public IEnumerable<string> Names => Facts.Profile.Hosts.Concat(Facts.Profile.Uris).DefaultIfEmpty(Facts.Profile.CommonName);

    public string StateAt(DateTimeOffset now) => Problem ?? (now >= TlsFolder.RenewalTime(Facts) ? "due for renewal" : "valid");
}

/// <summary>Prints certificates and next steps for the <c>tls</c> commands.</summary>
internal static class TlsOutput
{
    public static void Print(Printer printer, IReadOnlyList<ShownCertificate> all, DateTimeOffset now)
    {
        string[] titles = ["FILE", "STATE", "EXPIRES", "NAMES", "ISSUER", "SERIAL", "SHA-256"];
        var columns = printer.Wide ? titles.Length : 4;
        printer.Print(
            new JsonObject { ["certificates"] = new JsonArray([.. all.Select(one => ToJson(one, now))]) },
            output => Table.Write(output, titles[..columns], all.Select(one => ToRow(one, now)[..columns])));
    }

    /// <summary>What must happen after a step of a CA's replacement, and the command that follows.</summary>
    public static string DescribeReplacement(AuthorityFiles authority)
    {
        var who = authority.Name == "nodes" ? "every node" : "every node and every application";
        var file = Path.GetFileName(authority.TrustFile);
        return authority.DueStep switch
        {
            ReplacementStep.Issue => $"Step 1 of 3 is done: {file} has the old and the new CA. Copy it to {who}. When /status.json of "
                + $"each node lists {authority.Trusted[^1].Fingerprint} as trusted:\n  {authority.CommandFor(ReplacementStep.Issue)}",
            ReplacementStep.Drop => $"Step 2 of 3 is done: the new CA has issued the certificates. When {who} uses its new one "
                + $"(/status.json has a node's serial):\n  {authority.CommandFor(ReplacementStep.Drop)}",
            _ => $"Step 3 of 3 is done: {file} has only the new CA. Copy it to {who}; the old certificates are then rejected.",
        };
    }

    public static string DescribeUse(TlsFolder folder)
    {
        var name = folder.NodeNames.Count > 0 ? folder.NodeNames[0] : "NAME";
        var options = folder.NodeOptions(name).Select(option => $"\n  {string.Join(' ', option.Select(ShellWord.Quote))}");
        return $"""

            Start {name} with these options, and each other node with its own peer pair:{string.Join(" \\", options)}
            Connect as root:
              paxosctl{folder.FilesOfRoot.ToOptions()} status
            Copy to a machine only the files that its options name. {Path.Combine(folder.Root, "private")} can sign anything: keep it safe.
            """;
    }

    private static string[] ToRow(ShownCertificate one, DateTimeOffset now) =>
    [
        PrintableText.FromText(one.File), one.StateAt(now), $"{one.Facts.Validity.NotAfter:u}",
        PrintableText.FromText(string.Join(',', one.Names)), PrintableText.FromText(one.Facts.Issuer),
        one.Facts.Serial, one.Facts.Fingerprint,
    ];

    private static JsonObject ToJson(ShownCertificate one, DateTimeOffset now) => new()
    {
        ["file"] = one.File,
        ["state"] = one.StateAt(now),
        ["subject"] = one.Facts.Subject,
        ["issuer"] = one.Facts.Issuer,
        ["names"] = one.Names.ToJsonArray(),
        ["notBefore"] = $"{one.Facts.Validity.NotBefore:s}Z",
        ["notAfter"] = $"{one.Facts.Validity.NotAfter:s}Z",
        ["serial"] = one.Facts.Serial,
        ["fingerprint"] = one.Facts.Fingerprint,
    };
}
