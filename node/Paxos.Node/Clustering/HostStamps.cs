using Paxos.Disk;
using Paxos.Node.EventLoop;
using Paxos.Node.Network.Peers;
using Paxos.Node.Settings;
using Paxos.Node.Settings.Etcd;
using Paxos.Primitives;

namespace Paxos.Node.Clustering;

/// <summary>
/// Keeps the <see cref="VolumeStamp"/> of each node of this host in a file of its name. With them a deployment that has lost its own
/// records can neither bring back a replaced store nor start an empty one beside the present.
/// </summary>
internal sealed class HostStamps(NodeOptions options, ClusterIdFilter cluster, NodeFailure failure) : ITickObserver
{
    private const string Suffix = ".stamp";

    private bool isWritten = options.Stamps is null;

    /// <summary>Returns the options of an acceptor that only joins, if its store has run on this host without it.</summary>
    public static NodeOptions KeepFromFounding(NodeOptions options)
    {
        try
        {
            if (options.Protocol.JoinOnly || !options.Roles.Contains(Role.Acceptor) || options.Stamps is not var (folder, own)
                || Read(folder) is var host && !own.IsStranger(options.Name, host))
            {
                return options;
            }

            var obstacle = $"its store has run on this host with {string.Join(", ", host.Keys)}, and never with {options.Name}. Put each "
                + $"node on the host that has its volume. If all the store's volumes are deleted, delete that of {folder} too.";
            return options with { Protocol = options.Protocol with { JoinOnly = true, FoundingObstacle = obstacle } };
        }
        catch (DataFolderException)
        {
            // Check says so, once there is a log.
            return options;
        }
    }

    /// <exception cref="DataFolderException">The node's volume is retired, or the stamps cannot be read.</exception>
    public static void Check(NodeOptions options)
    {
        if (options.Stamps is var (folder, own) && own.FindSuccessor(options.Name, Read(folder)) is { } successor)
        {
            throw new DataFolderException($"{own.DescribeRefusal(successor)} Nothing was changed. 'paxosctl swarm deploy' goes on with "
                + "the later volumes, and 'paxosctl swarm recover --volumes' goes back to earlier ones.");
        }
    }

    // A volume whose store never formed has replaced nothing.
    public void AfterTick(HostedRoles roles, Instant now)
    {
        if (isWritten || !cluster.HasCluster)
        {
            return;
        }

        isWritten = true;
        var (folder, own) = options.Stamps!;
        try
        {
            MembersFile.Replace(Path.Combine(folder, options.Name + Suffix), $"{own}\n");
        }
        catch (Exception unwritable) when (unwritable is IOException or UnauthorizedAccessException)
        {
            failure.ExitForSettings($"The stamp in {folder} cannot be written: {unwritable.Message} Let the node's user write there.");
        }
    }

    private static SortedDictionary<string, VolumeStamp> Read(string folder)
    {
        try
        {
            return new(Directory.GetFiles(folder, $"*{Suffix}").ToDictionary(file => Path.GetFileName(file)[..^Suffix.Length], ReadFile));
        }
        catch (Exception unreadable) when (unreadable is IOException or UnauthorizedAccessException)
        {
            throw new DataFolderException(
                $"The stamps in {folder} cannot be read: {unreadable.Message} Mount a folder there that the node's user owns.", unreadable);
        }
    }

    private static VolumeStamp ReadFile(string file) => VolumeStamp.Parse(File.ReadAllText(file).Trim())
        ?? throw new DataFolderException($"{file} must have a stamp, such as acceptor1@0.0, so it is unknown which volume this host has "
            + "used last. Make sure that the node has the right volume, and delete that file.");
}
