using System.Globalization;
using Paxos.Bench.Systems;

namespace Paxos.Bench.Overload;

/// <summary>
/// Samples the anonymous resident memory of processes. Pages of files do not count: the kernel takes them back before it ends a process,
/// and etcd maps its whole database.
/// </summary>
internal sealed class MemoryWatch : IDisposable
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(20);

    private readonly IReadOnlyList<IMember> members;
    private readonly double[] first;
    private readonly double[] peaks;
    private readonly Thread thread;
    private volatile bool isDisposed;

    public MemoryWatch(IReadOnlyList<IMember> members)
    {
        this.members = members;
        first = [.. members.Select(MebibytesOf)];
        peaks = [.. first];

        // The thread pool is busy with the load.
        thread = new Thread(Sample) { IsBackground = true };
        thread.Start();
    }

    /// <summary>The most MiB that any process has gained.</summary>
    public double LargestGain => peaks.Zip(first, (peak, before) => peak - before).Max();

    /// <summary>The most MiB that any of these processes has had.</summary>
    public double PeakOf(Func<IMember, bool> counts) => peaks.Where((_, index) => counts(members[index])).Max();

    public void Dispose()
    {
        isDisposed = true;
        thread.Join();
    }

    public static double MebibytesOf(IMember member)
    {
        try
        {
            var line = member.ProcessId is { } id
                ? File.ReadLines($"/proc/{id}/status").FirstOrDefault(text => text.StartsWith("RssAnon:", StringComparison.Ordinal))
                : null;
            return line is null ? 0 : long.Parse(line["RssAnon:".Length..^"kB".Length], CultureInfo.InvariantCulture) / 1024.0;
        }
        catch (Exception ended) when (ended is IOException or InvalidOperationException)
        {
            return 0;
        }
    }

    private void Sample()
    {
        while (!isDisposed)
        {
            for (var index = 0; index < peaks.Length; index++)
            {
                peaks[index] = Math.Max(peaks[index], MebibytesOf(members[index]));
            }

            Thread.Sleep(Interval);
        }
    }
}
