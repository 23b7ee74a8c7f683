using System.Diagnostics;
using Grpc.Core;
using Paxos.Bench.Systems;
using Paxos.Cli.Bench;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Bench.Overload;

/// <summary>What happens while a process that holds the store is away.</summary>
/// <param name="Megabytes">What was written; less than was asked for if the store stopped.</param>
/// <param name="Ended">The processes that ended meanwhile.</param>
/// <param name="VoterPeak">The most MiB that a process with votes had, its restart included.</param>
/// <param name="OtherPeak">The same of any process.</param>
/// <param name="RestartSeconds">Of each process with votes, after a kill; null where it did not become ready.</param>
/// <param name="CatchUpSeconds">From the return of the absent one until it has everything; null if it never has.</param>
internal sealed record AbsenceResult(
    double Megabytes,
    double Seconds,
    long FailedWrites,
    IReadOnlyList<string> Ended,
    double VoterPeak,
    double OtherPeak,
    IReadOnlyList<double?> RestartSeconds,
    double? CatchUpSeconds);

/// <summary>Measures an <see cref="AbsenceResult"/>. The store stays small: few keys are overwritten, and history is compacted.</summary>
internal sealed class Absence(OverloadOptions options, TextWriter progress)
{
    public const int QuotaMebibytes = 1_024;

    private const int ValueBytes = 64_000;
    private const int Keys = 200;
    private const int WriterCount = 16;
    private const int PutsBetweenCompactions = 500;

    /// <summary>A member of etcd does the work of an acceptor and of a learner, and has the memory of both.</summary>
    public static int LimitOf(string roles) => roles switch
    {
        "acceptor" => OverloadOptions.AcceptorMebibytes,
        "" => OverloadOptions.AcceptorMebibytes + OverloadOptions.OtherRolesMebibytes,
        _ => OverloadOptions.OtherRolesMebibytes,
    };

    public async Task<AbsenceResult> MeasureAsync(LimitedCluster cluster)
    {
        var absent = cluster.Members.Last(member => member.Stores);
        await absent.KillAsync();
        using var memory = new MemoryWatch(cluster.Members);
        using Connection first = new(cluster.Endpoints[0].Uri), second = new(cluster.Endpoints[1].Uri);
        var keys = new BenchKeys(Keys, BenchKeys.Folder);
        var value = BenchKeys.RandomValue(ValueBytes);

        // The absent member may have led, and the election is no part of this.
        await new Writers([first, second]) { Repeats = true }.RunAsync(2, number => number < 2 ? new() { Key = keys[0] } : null);

        var writers = new Writers([first, second]);
        var clock = Stopwatch.StartNew();
        var puts = options.AbsentMegabytes * 1_000_000L / ValueBytes;
        var writing = writers.RunAsync(
            WriterCount, number => number < puts ? new() { Key = keys[(int)(number % Keys)], Value = value } : null);
        await CompactAsync(first, writers, writing);
        var seconds = clock.Elapsed.TotalSeconds;
        var ended = cluster.Ended.Except([absent.Name]).ToArray();

        var restarts = await RestartAsync(cluster.Members.Where(member => member.Votes && member != absent).ToArray());
        await progress.WriteLineAsync($"{absent.Name} returns");
        var catchUp = await LimitedCluster.StartAsync(absent);
        var voterPeak = memory.PeakOf(member => member.Votes);
        var otherPeak = memory.PeakOf(_ => true);
        return new(writers.Done * ValueBytes / 1e6, seconds, writers.Failed, ended, voterPeak, otherPeak, restarts, catchUp);
    }

    // Those that have ended start together, because none of them may become ready without the others.
    private async Task<IReadOnlyList<double?>> RestartAsync(IMember[] voters)
    {
        var running = voters.Where(member => member.ProcessId is not null).ToArray();
        var seconds = (await Task.WhenAll(voters.Except(running).Select(LimitedCluster.StartAsync))).ToList();
        foreach (var member in running)
        {
            await progress.WriteLineAsync($"{member.Name} restarts");
            await member.KillAsync();
            seconds.Add(await LimitedCluster.StartAsync(member));
        }

        return seconds;
    }

    private async Task CompactAsync(Connection connection, Writers writers, Task writing)
    {
        var compacted = 0L;
        var told = 0L;
        while (await Task.WhenAny(writing, Task.Delay(TimeSpan.FromMilliseconds(100))) != writing)
        {
            if (writers.Revision >= compacted + PutsBetweenCompactions)
            {
                compacted = writers.Revision;
                try
                {
                    await connection.Etcd.Keys.CompactAsync(new CompactionRequest { Revision = compacted }, deadline: Connection.Deadline);
                }
                catch (RpcException failure)
                {
                    await progress.WriteLineAsync($"A compaction failed: {failure.Status.Detail}");
                }
            }

            if (writers.Done * ValueBytes / 1_000_000 is var megabytes && megabytes >= told + 500)
            {
                told = megabytes;
                await progress.WriteLineAsync($"{megabytes} MB written, {writers.Failed} writes failed");
            }
        }

        await writing;
    }
}
