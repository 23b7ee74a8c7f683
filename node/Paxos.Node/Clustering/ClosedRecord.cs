using Paxos.Api.Files;
using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Disk;
using Paxos.Node.Backup.Restore;
using Paxos.Node.EventLoop;
using Paxos.Node.Network.Peers;
using Paxos.Node.Settings;
using Paxos.Primitives;

namespace Paxos.Node.Clustering;

/// <summary>
/// Records in the data folder that the cluster is closed, so that no lost setting opens it. A cluster is closed if it was founded without
/// <c>insecure</c> and without etcd's flags, also on loopback, from where it may move to a network.
/// </summary>
internal sealed class ClosedRecord(NodeOptions options, ClosedMark mark, ClusterIdFilter cluster, NodeFailure failure)
    : IRoleEventObserver, ITickObserver
{
    public const string FileName = "closed";

    private bool isRecorded;

    private string FilePath => $"{options.Data}/{FileName}";

    /// <summary>Called before the data folder is opened.</summary>
    /// <returns>Why the node must not start; null if it may.</returns>
    /// <exception cref="DataFolderException">The record cannot be removed.</exception>
    public string? Open(bool isFolderUsed)
    {
        if (options.Data is not null && File.Exists(FilePath))
        {
            if (isFolderUsed && !options.IsInsecure)
            {
                isRecorded = true;
                mark.Set();
                return FindRefusal();
            }

            Change(() => File.Delete(FilePath));
        }

        // One of several acceptors may have lost its disk, and then joins its cluster as that is.
        return !isFolderUsed && options is { Acceptors.Count: 1, Protocol.FoundingObstacle: { } obstacle }
            ? $"This node founds no cluster, because {obstacle}"
            : null;
    }

    // The loop reports events before it writes the records that go with them, so no crash leaves a founder without the file.
    public void OnEvent(NodeId role, Event roleEvent)
    {
        if (roleEvent is DiskStateChanged { State: DiskState.Recorded } && options is { IsInsecure: false, IsEtcd: false })
        {
            mark.Set();
            Record();
        }
    }

    public void AfterTick(HostedRoles roles, Instant now)
    {
        if (isRecorded || !cluster.HasCluster || !mark.IsSet)
        {
            return;
        }

        if (FindRefusal() is { } refusal)
        {
            failure.ExitForSettings(refusal);
        }

        Record();
    }

    private string? FindRefusal() => Exposure.Of(options).PeerGap is { } gap
        ? $"This node's cluster is closed, and {gap}. {Exposure.Advise(options)}"
        : null;

    private void Record()
    {
        isRecorded = true;
        if (options.Data is not { } data)
        {
            return;
        }

        try
        {
            Change(() => MarkerFiles.Write(
                data, FileName, "The cluster is closed: on a network it admits no strangers. The setting insecure opens it."));
        }
        catch (DataFolderException unwritable)
        {
            failure.ExitForSettings(unwritable.Message);
        }
    }

    private void Change(Action change)
    {
        try
        {
            change();
            DiskSync.SyncName(FilePath);
        }
        catch (Exception unwritable) when (unwritable is IOException or UnauthorizedAccessException)
        {
            throw new DataFolderException(
                $"{FilePath} cannot be changed: {unwritable.Message} Let the node's user write there.", unwritable);
        }
    }
}
