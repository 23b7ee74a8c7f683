using System.Diagnostics;
using Paxos.Administration.Failures;
using Paxos.Administration.Reporting;

namespace Paxos.Swarm.Rollout;

/// <summary>Waits for a step of a deployment, and shows what it waits for.</summary>
/// <param name="timeout">The longest time for each step.</param>
internal sealed class StepWait(RolloutContext context, TimeSpan timeout)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);

    public IProgressLine Progress { get; } = context.Reporter.StartProgress();

    public TimeSpan Timeout => timeout;

    /// <param name="findObstacle">Returns null when the wait is over.</param>
    /// <exception cref="CommandFailure">It is not over in time.</exception>
    public async Task UntilAsync(Func<Task<string?>> findObstacle, CancellationToken cancellationToken)
    {
        var clock = Stopwatch.StartNew();
        while (await findObstacle() is { } obstacle)
        {
            if (clock.Elapsed > timeout)
            {
                Progress.End();
                throw CommandFailure.Unreachable($"Timed out after {timeout.TotalSeconds:0} s: {obstacle}. Fix that and run the same "
                    + "command again, or undo the change by deploying the previous PaxosCluster file.");
            }

            Progress.Show($"Waiting: {obstacle}.");
            await Task.Delay(PollInterval, cancellationToken);
        }

        Progress.End();
    }

    /// <summary>Waits until enough of these nodes have a complete copy of the store, and returns those that have one.</summary>
    public async Task<IReadOnlyList<string>> UntilCopiesAsync(
        StackMembers members, IReadOnlyList<string> nodes, int needed, CancellationToken cancellationToken)
    {
        var clock = Stopwatch.StartNew();
        IReadOnlyList<string> copies = [];
        await UntilAsync(
            async () =>
            {
                copies = await members.FindCopiesAsync(nodes, clock.Elapsed, cancellationToken);
                return copies.Count >= needed ? null
                    : $"there is no complete copy of the store on {string.Join(", ", nodes.Except(copies))}";
            },
            cancellationToken);
        return copies;
    }

    public void Report(string sentence)
    {
        Progress.Show(sentence);
        Progress.End();
    }
}
