using System.Diagnostics;
using Paxos.Administration.Connections;
using Paxos.Administration.Failures;
using Paxos.Cli.Commands;
using Paxos.Node.Protos;

namespace Paxos.Cli.Local;

/// <summary>
/// Waits for gossip to converge after a start. Gossip lags by a second or two, so <c>status</c> would otherwise report a cluster of ready
/// nodes as unavailable.
/// </summary>
internal static class GossipWait
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Waits up to ten seconds until every client node reports that the cluster tolerates a node failure, as a healthy local cluster does.
    /// </summary>
    /// <returns>A note for the user if not all of them do; otherwise null.</returns>
    public static async Task<string?> WaitAsync(IReadOnlyList<Endpoint> endpoints, CancellationToken cancellationToken)
    {
        try
        {
            return await UntilClientsKnowAsync(endpoints, cancellationToken)
                ? null
                : $"Not every node knows yet that the others are ready, so '{ShellCommands.Program} status' may lag behind.";
        }
        catch (CommandFailure failure) when (failure.ExitCode == PaxosctlExitCode.Unreachable)
        {
            // A replica that waits for its source has started, but refuses this call, and says why.
            return $"The nodes run, but do not serve yet: {failure.Message}";
        }
    }

    private static async Task<bool> UntilClientsKnowAsync(IReadOnlyList<Endpoint> endpoints, CancellationToken cancellationToken)
    {
        var clock = Stopwatch.StartNew();
        foreach (var endpoint in endpoints)
        {
            using var connection = new StoreConnection([endpoint], Timeout);
            while (await ReadNodesAsync(connection, cancellationToken) is { Service.MayFail: 0 })
            {
                if (clock.Elapsed >= Timeout)
                {
                    return false;
                }

                await Task.Delay(Interval, cancellationToken);
            }
        }

        return true;
    }

    private static async Task<NodesResponse?> ReadNodesAsync(StoreConnection connection, CancellationToken cancellationToken)
    {
        try
        {
            return await connection.CallAsync(Effect.None, (channel, call) => channel.Node.NodesAsync(new(), call), cancellationToken);
        }
        catch (CommandFailure failure) when (failure.ExitCode == PaxosctlExitCode.Rejected)
        {
            // With authentication enabled this call requires a login. Starting a cluster must work without one, so skip the wait.
            return null;
        }
    }
}
