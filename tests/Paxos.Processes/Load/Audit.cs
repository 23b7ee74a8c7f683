using System.Diagnostics;
using Paxos.Linearizability;
using Paxos.Linearizability.Etcd;
using Paxos.Store;

namespace Paxos.Processes.Load;

/// <summary>Checks what a load recorded.</summary>
internal static class Audit
{
    private const int PageKeys = 500;
    private static readonly TimeSpan StreamTime = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan PauseAfterFailure = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// Finishes the load, revokes its leases, lists its keys, lets the witness catch up, and judges the history. A call that fails is
    /// recorded as a failure and made again, because connections may still be broken from the last fault.
    /// </summary>
    /// <exception cref="TimeoutException">The store does not answer within <see cref="ProcessCluster.Timeout"/>.</exception>
    public static async Task<Verdict> CheckAsync(ClientLoad load, IRoute route, WatchPromise promise = WatchPromise.Basic)
    {
        await load.FinishAsync();

        // A lease that ran out later would make a revision in the middle of the next test.
        var grants = load.Recorder.Calls.Where(call => call.IsAnswered).Select(call => call.Operation).OfType<GrantLeaseOperation>();
        foreach (var grant in grants.ToArray())
        {
            await UntilAnsweredAsync(load, route, () => new RevokeLeaseOperation(grant.Lease));
        }

        var range = load.Keys with { Limit = PageKeys };
        while (await UntilAnsweredAsync(load, route, () => range) is RangeResult page && StoreCalls.After(range, page) is { } next)
        {
            range = next;
        }

        // This write comes after all that any call has seen.
        var last = ((WrittenResult)await UntilAnsweredAsync(load, route, load.Requests.Record)).Revision;
        for (var waited = Stopwatch.StartNew(); load.Witness.Next <= last; await Task.Delay(PauseAfterFailure))
        {
            if (waited.Elapsed > ProcessCluster.Timeout)
            {
                return Verdict.Violation(Rule.NoGap, $"a watch from revision {load.Witness.Next} does not get to {last}");
            }

            await load.Witness.WatchAsync(route, StreamTime, until: last, CancellationToken.None);
        }

        return EtcdCheck.Check(load.Recorder.History, promise);
    }

    /// <summary>What a load has done, on one line.</summary>
    public static string Describe(ClientLoad load)
    {
        var history = load.Recorder.History;
        var calls = load.Recorder.Calls.CountBy(call => call.Outcome).ToDictionary();
        var watches = history.OfType<WatchCall>().ToArray();
        var answers = watches.SelectMany(watch => watch.Answers).ToArray();
        return $"{calls.GetValueOrDefault(Outcome.Answered)} calls answered, {calls.GetValueOrDefault(Outcome.Unknown)} unknown, "
            + $"{calls.GetValueOrDefault(Outcome.Refused)} refused; {watches.Length} watches got "
            + $"{answers.Sum(answer => answer.Events.Count)} events and {answers.Count(answer => answer.Progress > 0)} reports of "
            + $"progress, {answers.Count(answer => answer.CompactRevision > 0)} were compacted";
    }

    /// <summary>The longest time without an acknowledged write, from one moment to another.</summary>
    public static TimeSpan LongestGap(ClientLoad load, TimeSpan from, TimeSpan to)
    {
        var moments = load.Writes
            .Where(write => write.IsAcknowledged && write.AnsweredAt > from && write.AnsweredAt < to)
            .Select(write => write.AnsweredAt!.Value)
            .Order()
            .Append(to);
        var longest = TimeSpan.Zero;
        var last = from;
        foreach (var moment in moments)
        {
            longest = moment - last > longest ? moment - last : longest;
            last = moment;
        }

        return longest;
    }

    private static async Task<OperationResult> UntilAnsweredAsync(ClientLoad load, IRoute route, Func<Operation> next)
    {
        OperationResult? result = null;
        await Wait.UntilAsync(
            "the store answers the audit",
            async () => (result = (await load.Recorder.CallAsync("auditor", route, next())).Result) is not null,
            interval: PauseAfterFailure,
            evidence: () => Task.FromResult($"Failures: {string.Join(", ", load.Recorder.Failures)}"));
        return result!;
    }
}
