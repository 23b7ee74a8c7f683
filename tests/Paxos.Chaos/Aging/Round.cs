using Paxos.Processes.Load;
using Paxos.Store;

namespace Paxos.Chaos.Aging;

/// <summary>The recorded workload beside one event. Each round has its own history and keys, which bounds both.</summary>
internal static class Round
{
    private const int Loops = 3;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(20);

    /// <returns>What the workload has done.</returns>
    /// <exception cref="InvalidOperationException">The checker rejects the history.</exception>
    public static async Task<string> RunAsync(string prefix, IRoute route, ulong seed, Func<ClientLoad, Task> happen)
    {
        await using var load = ClientLoad.Start(prefix, [route], Loops, Loops, Pause, seed);
        await load.UntilAcknowledgedAsync(Loops, TimeSpan.Zero);
        await happen(load);
        var verdict = await Audit.CheckAsync(load, route);
        if (!verdict.IsLinearizable)
        {
            throw new InvalidOperationException($"The history of {prefix}: {verdict}");
        }

        await CallAsync(route, new DeleteRangeOperation(load.Keys.Key, load.Keys.RangeEnd));
        return Audit.Describe(load);
    }

    /// <summary>Makes a call that may be repeated, until it is answered.</summary>
    public static async Task<OperationResult> CallAsync(IRoute route, Operation operation)
    {
        var recorder = new CallRecorder();
        OperationResult? result = null;
        await Wait.UntilAsync(
            "the store answers",
            async () => (result = (await recorder.CallAsync("owner", route, operation)).Result) is not null,
            evidence: () => Task.FromResult($"Failures: {string.Join(", ", recorder.Failures)}"));
        return result!;
    }
}
