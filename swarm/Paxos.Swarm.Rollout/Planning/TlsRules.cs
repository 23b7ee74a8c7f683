using Paxos.Administration.Failures;
using Paxos.Administration.Reporting;
using Paxos.Deployment.Nodes;
using Paxos.Swarm.Rollout.Docker;

namespace Paxos.Swarm.Rollout.Planning;

/// <summary>Refuses certificates and passwords that would lock out applications or nodes, or let a revoked one in again.</summary>
internal static class TlsRules
{
    /// <summary>The file in a TLS folder with the generation that was last deployed from it.</summary>
    public const string GenerationFile = "generation";

    private const string OverrideHint = "No service was changed. To proceed although applications will fail, pass --allow-downtime.";

    /// <param name="resource">The resource's file; "-" if it has no name.</param>
    /// <param name="last">Where the folder was at the last deployment.</param>
    public static CommandFailure DescribeMissingFolder(string stack, string root, string resource, string? last)
    {
        var folder = ShellWord.Quote(root);
        var whereabouts = last is null || last == root ? "" : $" It was last deployed from '{PrintableText.FromText(last)}'.";
        return CommandFailure.Rejected($"""
            The stack '{stack}' has TLS, and its certificates are not in '{root}'.{whereabouts} Nothing was changed.
            Name their folder with --tls-folder, or copy it there. If it is lost, make a new one. The data stays, all nodes restart at once,
            and applications need the new CA and passwords:
              paxosctl tls create {folder} --cluster-name {stack}
              paxosctl swarm deploy -f {(resource == "-" ? "FILE" : ShellWord.Quote(resource))} --tls-folder {folder} --allow-downtime
            """);
    }

    /// <summary>An edit and an outdated copy both differ from what was deployed. Only the edit has the last generation.</summary>
    /// <exception cref="CommandFailure">The folder is missing, or a copy from before the last change.</exception>
    public static void CheckGeneration(string stack, FolderObservation folder, StackRecord? known)
    {
        if (known?.Credentials is not { } recorded)
        {
            return;
        }

        var found = folder.Credentials ?? throw DescribeMissingFolder(stack, folder.Root, folder.Resource, known.Folder);
        var isNew = found.Generation == 0 && !found.Authorities.Any(recorded.Authorities.Contains);
        if (found.Generation < recorded.Generation && found.Digest != recorded.Digest && !isNew)
        {
            throw CommandFailure.Rejected($"'{folder.Root}' has generation {found.Generation} of the certificates and passwords, and the "
                + $"stack '{stack}' has {recorded.Generation}. An older copy would bring back what was revoked since. Nothing was changed. "
                + "Use the folder that was deployed last. If this one has all its changes, confirm that: "
                + $"echo {recorded.Generation} > {ShellWord.Quote(Path.Combine(folder.Root, GenerationFile))}");
        }
    }

    /// <exception cref="CommandFailure">The change skips the stage that accepts both, or plaintext may still be in use.</exception>
    public static void CheckApplications(StackObservation observed, TlsStage desired)
    {
        var clients = observed.Services.Where(service => service.Roles.Contains(NodeNames.Client)).ToList();
        var currentStages = clients.Select(service => service.Tls).ToList();
        if ((desired == TlsStage.Required && currentStages.Contains(TlsStage.Off))
            || (desired == TlsStage.Off && currentStages.Contains(TlsStage.Required)))
        {
            var (from, to) = desired == TlsStage.Off ? ("TLS", "plaintext") : ("plaintext", "TLS");
            throw CommandFailure.Rejected($"The stack accepts only {from} and the resource allows only {to}, so applications would have no "
                + $"time to switch. Deploy spec.tls: {{source: Operator, clients: Optional}} first. {OverrideHint}");
        }

        foreach (var client in clients.Where(client => desired == TlsStage.Required && client.Tls != desired && client.Task.Runs))
        {
            if (!observed.PlainConnections.TryGetValue(client.Node, out var count))
            {
                throw CommandFailure.Rejected($"spec.tls.clients is Required, and {client.Node} does not report whether applications "
                    + $"still use plaintext. Try again when it responds, from a host that reaches it. {OverrideHint}");
            }

            if (count > 0)
            {
                throw CommandFailure.Rejected($"spec.tls.clients is Required, and applications still use plaintext (connections at "
                    + $"{client.Node}: {count}). Change them to https:// first. {OverrideHint}");
            }
        }
    }

    /// <summary>Checks that a rolling update is possible: nodes with old and new certificates must trust each other.</summary>
    /// <exception cref="CommandFailure">A running node's certificate has expired, or the CAs do not match.</exception>
    public static void CheckRollable(FolderObservation folder, IReadOnlyList<StackService> services, DateTimeOffset now)
    {
        const string DowntimeHint = "restart all nodes at once with --allow-downtime.";
        var desired = folder.Secured.Services.Select(CertificateLabels.Of).OfType<CertificateLabels>().ToList();
        foreach (var (node, running) in services.Select(service => (service.Node, CertificateLabels.Of(service))))
        {
            if (running?.End < now)
            {
                throw CommandFailure.Rejected($"A certificate of {node} expired at {running.End:u}, so a restarted node could not reach "
                    + $"it. No service was changed. To proceed, {DowntimeHint}");
            }

            if (running is not null && !desired.All(running.CanTalkTo))
            {
                throw CommandFailure.Rejected($"{node} and a node with the certificates in '{folder.Root}' would not trust each other: "
                    + "the folder has other CAs, or a step of a CA's replacement was not deployed. No service was changed. Name the "
                    + $"right folder with --tls-folder, or {DowntimeHint}");
            }
        }
    }
}
