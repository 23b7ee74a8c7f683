using System.Diagnostics;
using Paxos.Administration.Connections;
using Paxos.Administration.Failures;
using Paxos.Deployment.Quotas;
using Paxos.Deployment.Resource;
using Paxos.Swarm.Rollout.Docker;

namespace Paxos.Swarm.Rollout;

/// <summary>
/// Sends a deployment's administrative requests to a cluster on Docker Swarm: those that make its users and key-prefix quotas match the
/// PaxosCluster file (the resource). It retries while the nodes start.
/// </summary>
public sealed class StackCalls(RolloutContext context, StackAccess access, SwarmHosts hosts, TimeSpan timeout)
{
    private static readonly TimeSpan PauseAfterFailure = TimeSpan.FromMilliseconds(250);

    /// <summary>
    /// Retries a change until the cluster is available. Each attempt must read the state again, because a response may be lost.
    /// </summary>
    /// <param name="what">The subject for messages, such as "users".</param>
    /// <param name="field">The field of the resource.</param>
    /// <param name="removal">
    /// For a field that was removed, the command that does the same. A replica is not changed, and later deployments no longer know of it.
    /// </param>
    /// <param name="change">Gets a connection, and a function that prints a step.</param>
    /// <exception cref="CommandFailure">A change is rejected, or the cluster does not become available in time.</exception>
    public async Task RunAsync(
        IReadOnlyList<StackService> services,
        string what,
        string field,
        string? removal,
        Func<EndpointChannel, Action<string>, Task<bool>> change,
        CancellationToken cancellationToken)
    {
        using var members = new StackMembers(context, services, hosts, access);
        var clock = Stopwatch.StartNew();
        var progress = context.Reporter.StartProgress();
        while (true)
        {
            try
            {
                if (await StackReplica.IsReadOnlyAsync(members, services, cancellationToken))
                {
                    progress.End();
                    context.Reporter.Warn($"{field} is not applied, because a replica has its source's {what}. After a promotion, run: "
                        + (removal ?? "paxosctl swarm deploy -f FILE"));
                    return;
                }

                // Effect.None marks the call as safe to retry on another endpoint.
                await members.OwnConnection.RunAsync(Effect.None, (channel, _) => change(channel, PrintStep), cancellationToken);
                progress.End();
                return;
            }
            catch (CommandFailure failure) when (failure.ExitCode == PaxosctlExitCode.Unreachable && clock.Elapsed < timeout)
            {
                progress.Show($"Waiting to set the {what}: {failure.Message}");
                await Task.Delay(PauseAfterFailure, cancellationToken);
            }
            catch (CommandFailure failure)
            {
                progress.End();
                throw new CommandFailure(
                    failure.ExitCode, $"The {what} in {field} could not be applied: {failure.Message} Fix that and run the command again.");
            }
        }

        void PrintStep(string line)
        {
            progress.End();
            context.Reporter.Note(line);
        }
    }

    /// <inheritdoc cref="RunAsync" path="/exception"/>
    public Task SetQuotasAsync(IReadOnlyList<StackService> services, IReadOnlyList<QuotaSpec> quotas, CancellationToken cancellationToken)
    {
        var removal = quotas.Count == 0 ? "paxosctl quota remove PREFIX" : null;
        return RunAsync(services, "quotas", "spec.quotas", removal, ChangeAsync, cancellationToken);

        async Task<bool> ChangeAsync(EndpointChannel channel, Action<string> printStep)
        {
            var client = new QuotaClient(channel.Invoker);
            foreach (var change in QuotaChange.Between(await client.ReadAsync(cancellationToken), quotas))
            {
                printStep(string.Join(' ', [$"Quotas: {change.Text}.", .. await client.ApplyAsync(change, cancellationToken)]));
            }

            return true;
        }
    }
}
