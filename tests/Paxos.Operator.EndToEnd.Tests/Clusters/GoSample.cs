using System.Diagnostics;
using Paxos.Processes;

namespace Paxos.Operator.EndToEnd.Tests.Clusters;

/// <summary>The Go sample <c>election</c> with a user's Secret. It writes five times a second, and a second copy watches that.</summary>
internal sealed class GoSample(Process writer, Process watcher) : IDisposable
{
    private volatile GapClock? gaps;

    public TimeSpan LongestGap => gaps!.Longest;

    /// <summary>Returns when it writes.</summary>
    /// <param name="key">The Secret's key with the addresses.</param>
    /// <param name="witness">A pod that stays, at which the writes are watched.</param>
    public static async Task<GoSample> StartAsync(string folder, IReadOnlyDictionary<string, string> secret, string key, TestPod witness)
    {
        await Command.RunAsync(Repository.Root, "bash", "tests/samples/prepare.sh", "go");
        var authority = Path.Combine(folder, "ca.crt");
        await File.WriteAllTextAsync(authority, secret["ca.crt"]);
        var watched = $"https://{witness.Name}.{secret["host"].Replace("-client.", "-peers.", StringComparison.Ordinal)}:6001";
        var election = $"/{secret["username"]}/{key}";
        var sample = new GoSample(Start(secret[key], "election", election, "go"), Start(watched, "watch", $"{election}-work"));
        await sample.UntilWritingAsync();
        return sample;

        Process Start(string endpoints, params string[] arguments) => Process.Start(
            new ProcessStartInfo(Path.Combine(Repository.Root, "artifacts", "samples", "go"), arguments)
            {
                RedirectStandardOutput = true,
                Environment =
                {
                    ["ETCD_ENDPOINTS"] = endpoints,
                    ["ETCD_USER"] = secret["username"],
                    ["ETCD_PASSWORD"] = secret["password"],
                    ["ETCD_CACERT"] = authority,
                },
            })!;
    }

    public void Dispose()
    {
        foreach (var process in new[] { writer, watcher })
        {
            process.Kill();
            process.Dispose();
        }
    }

    private Task UntilWritingAsync()
    {
        watcher.OutputDataReceived += (_, line) =>
        {
            if (line.Data?.Contains("-work", StringComparison.Ordinal) == true)
            {
                gaps ??= new GapClock();
                gaps.Note();
            }
        };
        watcher.BeginOutputReadLine();
        return Wait.UntilAsync("the Go sample writes", () => gaps is not null);
    }
}
