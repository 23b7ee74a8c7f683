using System.Text.Json.Nodes;
using Paxos.Administration.Connections;
using Paxos.Administration.Reporting;
using Paxos.Administration.Tls;
using Paxos.Cli.Output;
using Paxos.Deployment;
using Paxos.Deployment.Certificates;

namespace Paxos.Cli.Issuing;

/// <summary>A certificate in a file, and whether it can be used.</summary>
/// <param name="Facts">The certificate's parsed fields.</param>
/// <param name="Problem">Why the certificate cannot be used; null if it can.</param>
internal sealed record ShownCertificate(string File, CertificateFacts Facts, string? Problem)
{
    public IEnumerable<string> Names => Facts.Profile.Hosts.Concat(Facts.Profile.Uris).DefaultIfEmpty(Facts.Profile.CommonName);

    public string StateAt(DateTimeOffset now) => Problem ?? (now >= TlsFolder.RenewalTime(Facts) ? "due for renewal" : "valid");
}

/// <summary>Prints certificates and next steps for the <c>tls</c> commands.</summary>
internal static class TlsOutput
{
    public static void Print(Printer printer, IReadOnlyList<ShownCertificate> certificates, DateTimeOffset now)
    {
        string[] titles = ["FILE", "STATE", "EXPIRES", "NAMES", "ISSUER", "SERIAL", "SHA-256"];
        var columns = printer.Wide ? titles.Length : 4;
        printer.Print(
            new JsonObject { ["certificates"] = new JsonArray([.. certificates.Select(certificate => ToJson(certificate, now))]) },
            output => Table.Write(output, titles[..columns], certificates.Select(certificate => ToRow(certificate, now)[..columns])));
    }

    /// <summary>What must happen after a step of a CA's replacement, and the command that follows.</summary>
    public static string DescribeReplacement(AuthorityFiles authority)
    {
        var targets = authority.Name == "nodes" ? "every node" : "every node and every application";
        var file = Path.GetFileName(authority.TrustFile);

        return authority.NextRotationStep switch
        {
            ReplacementStep.Issue => $"Step 1 of 3 is done: {file} has the old and the new CA. Copy it to {targets}. When /status.json of "
                + $"each node lists {authority.Trusted[^1].Fingerprint} as trusted:\n  {authority.CommandFor(ReplacementStep.Issue)}",
            ReplacementStep.Drop => $"Step 2 of 3 is done: the new CA has issued the certificates. When {targets} uses its new one "
                + $"(/status.json has a node's serial):\n  {authority.CommandFor(ReplacementStep.Drop)}",
            _ => $"Step 3 of 3 is done: {file} has only the new CA. Copy it to {targets}; the old certificates are then rejected.",
        };
    }

    public static string DescribeUse(TlsFolder folder, IReadOnlyList<string> hosts)
    {
        var host = hosts.FirstOrDefault(host => !host.StartsWith('*'));
        var endpoints = host is null ? "" : $" --endpoints {ShellWord.Quote($"{Endpoint.Defaults[0] with { Host = host }}")}";
        var cluster = folder.Cluster == TlsFolder.DefaultCluster ? "" : $" --cluster-name {folder.Cluster}";
        var root = ShellWord.Quote(folder.Root);
        return $"""

            Start each node with:
              --tls-folder {root}{cluster}
            Connect as root:
              paxosctl{endpoints} --tls-folder {root} status
            A node's machine needs only nodes-ca.crt, clients-ca.crt, server.*, web-password and its own pair in nodes/.
            {Path.Combine(folder.Root, "private")} can sign anything: keep it safe.
            """;
    }

    private static string[] ToRow(ShownCertificate certificate, DateTimeOffset now) =>
    [
        PrintableText.FromText(certificate.File), certificate.StateAt(now), $"{certificate.Facts.Validity.NotAfter:u}",
        PrintableText.FromText(string.Join(',', certificate.Names)), PrintableText.FromText(certificate.Facts.Issuer),
        certificate.Facts.Serial, certificate.Facts.Fingerprint,
    ];

    private static JsonObject ToJson(ShownCertificate certificate, DateTimeOffset now) => new()
    {
        ["file"] = certificate.File,
        ["state"] = certificate.StateAt(now),
        ["subject"] = certificate.Facts.Subject,
        ["issuer"] = certificate.Facts.Issuer,
        ["names"] = certificate.Names.ToJsonArray(),
        ["notBefore"] = $"{certificate.Facts.Validity.NotBefore:s}Z",
        ["notAfter"] = $"{certificate.Facts.Validity.NotAfter:s}Z",
        ["serial"] = certificate.Facts.Serial,
        ["fingerprint"] = certificate.Facts.Fingerprint,
    };
}
