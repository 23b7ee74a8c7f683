using Paxos.Operator.EndToEnd.Tests.Pods;
using Paxos.Processes.Isolation;

namespace Paxos.Operator.EndToEnd.Tests.Testbeds;

/// <summary>
/// The node's program, copied to where the pods' user may read it: a checkout in somebody's home is closed to others, and what lies in /tmp
/// is hidden in a pod by its own. This machine's C library and loader stand for those of the image.
/// </summary>
internal static class NodeFiles
{
    /// <summary>Makes them in a folder.</summary>
    /// <returns>The image.</returns>
    public static async Task<PodImage> MakeAsync(string folder)
    {
        Directory.CreateDirectory(folder);
        await Shell.RunAsync("cp", await Programs.NodeAsync(), Path.Combine(folder, "paxos-node"));
        await Shell.RunAsync("chmod", "-R", "a+rX", folder);
        return new PodImage("/", [Path.Combine(folder, "paxos-node")]);
    }
}
