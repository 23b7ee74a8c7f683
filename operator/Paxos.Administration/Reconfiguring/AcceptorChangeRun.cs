using System.Diagnostics;
using System.Text.Json;
using Paxos.Administration.Connections;
using Paxos.Administration.Failures;
using Paxos.Administration.Reporting;
using Paxos.Api.Status;
using Paxos.Api.Text;
using Paxos.Deployment;
using Paxos.Deployment.Changing;
using Paxos.Node.Protos;

namespace Paxos.Administration.Reconfiguring;

/// <summary>Carries out an <see cref="AcceptorChange"/> for a command that has started the joining acceptors.</summary>
/// <param name="clientNodes">The names of the cluster's client nodes.</param>
public sealed class AcceptorChangeRun(StoreConnection connection, IReporter reporter, IReadOnlyList<string> clientNodes)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(200);

    private readonly AcceptorsConnection leader = new(connection, reporter) { AwaitsAcceptors = true };

    /// <summary>Waits until the rules allow the change, requests it, and waits until no former disk is needed.</summary>
    /// <param name="timeout">The longest time for each of these steps.</param>
    /// <returns>The state afterwards; null if there was nothing to change.</returns>
    /// <exception cref="CommandFailure">The change is refused, or a step does not end in time.</exception>
    public async Task<AcceptorsState?> RunAsync(AcceptorChange wanted, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var clock = Stopwatch.StartNew();
        while (true)
        {
            var state = await leader.ReadCompleteAsync(timeout, cancellationToken);
            var report = AcceptorsReport.From(state);
            var change = wanted.WithoutVoters(report);
            if (change.IsDone(report))
            {
                return null;
            }

            var awaitsData = change.Shrinks(report) ? await ReadAwaitsDataAsync(cancellationToken) : Fact.Unknown;
            if (change.FindObstacle(report, awaitsData) is not { } obstacle)
            {
                var request = ChangeRequests.Set(state, change.Names);
                request.Replace.AddRange(change.ListReplaced(report));
                var decided = await leader.ChangeAsync(state, request, timeout, cancellationToken);
                return await leader.WaitAsync(decided.Epoch, AcceptorsPhase.Complete, timeout, cancellationToken);
            }

            if (clock.Elapsed >= timeout)
            {
                throw CommandFailure.Unreachable($"The change to the acceptors {string.Join(", ", change.Names)} has waited "
                    + $"{DurationText.FormatAge(timeout)} for {obstacle}. The acceptors were not changed. Fix that, and run the same "
                    + "command again.");
            }

            await Task.Delay(PollInterval, cancellationToken);
        }
    }

    private async Task<Fact> ReadAwaitsDataAsync(CancellationToken cancellationToken)
    {
        var reports = new List<NodeReport>();
        foreach (var name in clientNodes)
        {
            try
            {
                var response = await connection.CallAsync(
                    Effect.None, (channel, options) => channel.Node.MemberStatusAsync(new() { Name = name }, options), cancellationToken);
                reports.Add(NodeReport.Parse(response.Json));
            }
            catch (Exception failure) when (failure is CommandFailure or JsonException)
            {
                // Another client node may know. If none does, the change waits and says so.
            }
        }

        return AwaitedData.Of(reports);
    }
}
