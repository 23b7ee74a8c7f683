using Paxos.Cli.Failures;
using Paxos.Operator.Api.Nodes;
using Paxos.Swarm.Rollout.Docker;

namespace Paxos.Swarm.Rollout;

/// <summary>Rejects a change of <c>spec.tls</c> on a Swarm stack that would lock out connected applications.</summary>
internal static class ClientTlsRules
{
    private const string OverrideHint = "No service was changed. To proceed although applications will fail, pass --allow-downtime.";

    /// <exception cref="CommandFailure">The change skips the stage that accepts both, or plaintext is still in use.</exception>
    public static async Task CheckAsync(
        StackMembers members, IReadOnlyList<StackService> services, TlsStage desired, CancellationToken cancellationToken)
    {
        var clients = services.Where(service => service.Roles.Contains(NodeNames.Client)).ToList();
        var currentStages = clients.Select(service => service.Tls).ToList();
        if ((desired == TlsStage.Required && currentStages.Contains(TlsStage.Off))
            || (desired == TlsStage.Off && currentStages.Contains(TlsStage.Required)))
        {
            var (from, to) = desired == TlsStage.Off ? ("TLS", "plaintext") : ("plaintext", "TLS");
            throw CommandFailure.Rejected($"The stack accepts only {from} and the resource allows only {to}, so applications would have no "
                + $"time to switch. Deploy spec.tls: {{source: Operator, clients: Optional}} first. {OverrideHint}");
        }

        foreach (var client in clients.Where(client => desired == TlsStage.Required && client.Tls != desired))
        {
            var status = await members.ReadStatusAsync(client.Node, cancellationToken);
            if ((int?)status?["tls"]?["plainConnections"]?["client"] is > 0 and var count)
            {
                throw CommandFailure.Rejected($"spec.tls.clients is Required, and applications still use plaintext (connections at "
                    + $"{client.Node}: {count}). Change them to https:// first. {OverrideHint}");
            }
        }
    }
}
