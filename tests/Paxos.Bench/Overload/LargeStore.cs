using System.Diagnostics;
using System.Globalization;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Bench.Goals;
using Paxos.Bench.Systems;
using Paxos.Cli.Local;
using Paxos.Processes;
using static Paxos.Bench.Output.Table;

namespace Paxos.Bench.Overload;

/// <summary>A store that is larger than its member's memory, beside a tenth of it that is all cached, and beside etcd.</summary>
internal sealed class LargeStore(BenchArguments arguments, TextWriter progress)
{
    private const int LimitMebibytes = 1_024;
    private const int Overwrites = 10;

    private static readonly TimeSpan Span = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(20);

    private readonly int mebibytes = arguments.Overload.StoreMebibytes;

    private string[] Settings => [$"quotaMebibytes: {4L * mebibytes + 8_192}", "trimCopies: 1"];

    /// <exception cref="NotSupportedException">No cgroup can be made.</exception>
    public async Task<IReadOnlyList<Figure>> MeasureAsync(bool withEtcd)
    {
        var program = Path.GetFullPath(await PaxosCluster.FindNodeAsync());
        var small = await MeasureAsync(program, mebibytes / 10, limit: mebibytes + 8_192);
        var large = await MeasureAsync(program, mebibytes, LimitMebibytes);
        List<Figure> figures =
        [
            new($"updates with watchers on {mebibytes:#,0} MiB within {LimitMebibytes:#,0} MiB ÷ those with all cached",
                large.Updates / small.Updates, "", AtLeast: 0.7, Details: Text($"{large.Updates:#,0} and {small.Updates:#,0} a second")),
            new("peak memory, without page cache", large.Peak, "MiB", AtMost: LimitMebibytes),
            new("restart time after a crash, until a read succeeds", large.Restart, "s", AtMost: 10,
                Details: Text($"{large.Restart / small.Restart:0.0} times as long as with a tenth of the data")),
            new("time to fill an empty learner", large.CatchUp, "s", Details: Text($"{large.CatchUp / small.CatchUp:0.0} times as long")),
            new("time to free half of the disk, after seven eighths were compacted", large.Reclaim, "s",
                Details: Text($"{large.Reclaim / small.Reclaim:0.0} times as long")),
            new("memory for each version, beyond key and cache", large.VersionBytes, "bytes", AtMost: 100),
            .. await MeasureDiskAsync(program),
        ];
        if (withEtcd && await MeasureEtcdAsync() is var (restart, updates, peak))
        {
            figures.Add(new("restart time after a crash ÷ etcd's restart time", large.Restart / restart, "", AtMost: 0.5,
                Details: Text($"etcd, without a limit: {restart:0.0} s, {updates:#,0} updates a second, {peak:#,0} MiB")));
        }

        return figures;
    }

    private static async Task<double> RestartAsync(IMember member, Uri address)
    {
        await member.KillAsync();
        var clock = Stopwatch.StartNew();
        member.Start();
        while (true)
        {
            // A channel that has failed would wait before it connects again.
            using var connection = new Connection(address);
            try
            {
                await connection.Etcd.Keys.RangeAsync(new() { Key = ByteString.CopyFromUtf8("any") }, deadline: Connection.Deadline);
                return clock.Elapsed.TotalSeconds;
            }
            catch (RpcException) when (member.ProcessId is not null)
            {
                await Task.Delay(LookInterval);
            }
        }
    }

    private static async Task<double> PackAsync(ProcessCluster cluster, ObjectLoad load)
    {
        await load.ThinOutAsync();
        var clock = Stopwatch.StartNew();
        while ((await cluster.LookAsync(cluster.Nodes[0])).Values!.FileBytes > load.Bytes / 2)
        {
            await Task.Delay(LookInterval);
        }

        return clock.Elapsed.TotalSeconds;
    }

    private static double MemoryOf(IMember member)
    {
        using var memory = new MemoryWatch([member]);
        return memory.PeakOf(_ => true);
    }

    private static long ReadWrittenBytes(ClusterNode node) => long.Parse(
        File.ReadLines($"/proc/{node.ProcessId}/io").Single(line => line.StartsWith("write_bytes:", StringComparison.Ordinal))[12..],
        CultureInfo.InvariantCulture);

    private async Task<Measured> MeasureAsync(string program, int size, int limit)
    {
        await progress.WriteLineAsync(Text($"{size:#,0} MiB within {limit:#,0} MiB"));
        using MemoryCgroup first = new(limit, program), second = new(limit, program);
        await using var system = await PaxosCluster.StartAsync("combined", [PaxosCluster.PlaceCombined()[0]], _ => first.Program, Settings);
        var member = system.Members[0];
        var address = system.Endpoints[0].Uri;
        using var load = new ObjectLoad(address, size, progress);
        using var memory = new MemoryWatch(system.Members);
        var empty = MemoryOf(member);
        await load.FillAsync();
        var updates = await load.MeasureUpdatesAsync(Span);
        var restart = await RestartAsync(member, address);
        var values = (await system.Cluster.LookAsync(system.Cluster.Nodes[0])).Values!;
        var bytes = ((((MemoryOf(member) - empty) * (1 << 20)) - values.CachedBytes) / values.Count) - ObjectLoad.KeyBytes;

        var learner = system.Cluster.Newcomer(
            new LocalNode("learner2", "learner", FreePorts.Take(), FreePorts.Take(), null, HasDisk: true));
        var clock = Stopwatch.StartNew();
        learner.Program = second.Program;
        learner.Start();
        while (await learner.LookAsync() is not { Condition: "Ready", Values.Missing: 0 } facts || facts.Values.Count < values.Count)
        {
            await Task.Delay(learner.IsRunning ? LookInterval : throw new InvalidOperationException(learner.LogTail(20)));
        }

        var catchUp = clock.Elapsed.TotalSeconds;
        await learner.KillAsync();
        var packing = await PackAsync(system.Cluster, load);
        var measured = new Measured(updates, memory.PeakOf(_ => true), restart, catchUp, packing, bytes);
        await progress.WriteLineAsync($"{measured}");
        return measured;
    }

    // The learner has a process of its own here, so that the kernel counts its writes apart from the acceptor's.
    private async Task<Figure[]> MeasureDiskAsync(string program)
    {
        using var limit = new MemoryCgroup(LimitMebibytes, program);
        await using var system = await PaxosCluster.StartAsync(
            "apart", new ClusterShape(1, 1, 1, 1).Place(), node => node.Roles == "learner" ? limit.Program : program, Settings);
        using var load = new ObjectLoad(system.Endpoints[0].Uri, mebibytes / 10, progress);
        var learner = system.Cluster.Of("learner")[0];
        await load.FillAsync();
        await load.OverwriteAsync(Overwrites / 2);
        var before = ReadWrittenBytes(learner);
        await load.OverwriteAsync(Overwrites / 2);
        var written = (ReadWrittenBytes(learner) - before) / (load.Bytes * Overwrites / 2);
        var busy = Sizing.MebibytesIn(learner.DataFolder) * (1 << 20) / load.Bytes;
        await Task.Delay(3 * Span);
        return
        [
            new("bytes that a learner writes for each byte put", written, "", AtMost: 2.5, Details: "random updates, with compactions"),
            new($"disk use after {mebibytes / 10:#,0} MiB were overwritten {Overwrites} times ÷ live data",
                Sizing.MebibytesIn(learner.DataFolder) * (1 << 20) / load.Bytes, "", AtMost: 2.5,
                Details: Text($"{3 * Span.TotalSeconds} s later; {busy:0.0} at the last write")),
        ];
    }

    private async Task<(double Restart, double Updates, double Peak)> MeasureEtcdAsync()
    {
        await using var system = await EtcdCluster.StartAsync(
            members: 1, () => arguments.Etcd ?? EtcdPrograms.Server, $"--quota-backend-bytes={(4L * mebibytes) << 20}");
        using var load = new ObjectLoad(system.Endpoints[0].Uri, mebibytes, progress);
        using var memory = new MemoryWatch(system.Members);
        await load.FillAsync();
        var updates = await load.MeasureUpdatesAsync(Span);
        return (await RestartAsync(system.Members[0], system.Endpoints[0].Uri), updates, memory.PeakOf(_ => true));
    }

    private sealed record Measured(double Updates, double Peak, double Restart, double CatchUp, double Reclaim, double VersionBytes);
}
