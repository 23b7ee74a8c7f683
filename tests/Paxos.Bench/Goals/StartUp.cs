using System.Diagnostics;
using Paxos.Processes;

namespace Paxos.Bench.Goals;

/// <summary>How long <c>./run.sh</c> takes until ten nodes are ready: on the documented ports, in a folder of its own.</summary>
internal static class StartUp
{
    /// <summary>Measures, once the programs are built; the nodes are stopped again.</summary>
    public static async Task<Figure> MeasureAsync()
    {
        var root = (await Programs.BuildAsync(Programs.FindRoot())).Root;
        var script = Path.Combine(root, "run.sh");
        var folder = Directory.CreateTempSubdirectory("paxos-start-").FullName;
        try
        {
            var clock = Stopwatch.StartNew();
            await Command.RunAsync(root, script, "--directory", folder);
            return new("`./run.sh` until ten nodes are ready, programs present", clock.Elapsed.TotalSeconds, "s", AtMost: 10);
        }
        finally
        {
            await Command.RunAsync(root, script, "stop", "--directory", folder);
            Directory.Delete(folder, recursive: true);
        }
    }
}
