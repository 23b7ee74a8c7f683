using Paxos.Administration.Failures;
using Paxos.Administration.Reporting;
using Paxos.Api.Files;
using Paxos.Cli.Commands;
using Paxos.Cli.Etcdctl.Snapshots;
using Paxos.Node.Protos;

namespace Paxos.Cli.Replicas;

/// <summary>The file of <c>replica retire</c>. Only the last state gets its name, because etcd will start from it.</summary>
internal sealed class LastStateFile
{
    private readonly CommandContext context;
    private readonly string path;

    /// <exception cref="CommandFailure">The name is not that of a new regular file, or of one that may be replaced.</exception>
    public LastStateFile(CommandContext context, string name, bool mayExist)
    {
        this.context = context;
        path = OutputPath.FindReplaceable(name)
            ?? throw CommandFailure.Usage($"'{PrintableText.FromText(name)}' is a folder, a pipe or a device. Name a regular file.");
        if (!mayExist && File.Exists(path))
        {
            throw CommandFailure.Rejected(
                $"'{PrintableText.FromText(name)}' exists, and could be taken for the last state. Delete it, or name another file.");
        }
    }

    private string DraftPath => $"{path}.draft";

    /// <summary>Saves the whole store and discards that, so that a lack of space or rights shows before writes stop.</summary>
    public Task RehearseAsync(CancellationToken cancellationToken) => SaveDraftAsync(() => Task.CompletedTask, cancellationToken);

    public Task SaveAsync(ReplicaInfo retired, CancellationToken cancellationToken) => SaveDraftAsync(
        async () =>
        {
            // The endpoints may lead to several clusters, and somebody may have taken the retirement back.
            var now = await new ReplicaConnection(context).ReadAsync(cancellationToken);
            var saved = ReadHead(cancellationToken);
            if (!now.Retired || now.Revision != retired.Revision || (saved.ClusterId, saved.Revision) != (retired.ClusterId, now.Revision))
            {
                throw CommandFailure.Rejected(
                    $"The snapshot is not known to be the last state of cluster {retired.ClusterId:x16}: check --endpoints, and that "
                    + "nobody has taken the retirement back");
            }

            File.Move(DraftPath, path, overwrite: true);
            DiskSync.SyncName(path);
        },
        cancellationToken);

    private SnapshotHead ReadHead(CancellationToken cancellationToken)
    {
        using var file = File.OpenRead(DraftPath);
        return SavedSnapshot.Read(file, checksHash: true, context, cancellationToken).Head;
    }

    private async Task SaveDraftAsync(Func<Task> use, CancellationToken cancellationToken)
    {
        await SnapshotSave.SaveAsync(
            DraftPath, context, node => node.Etcd.Maintenance.Snapshot(new(), cancellationToken: cancellationToken), cancellationToken);
        try
        {
            await use();
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw CommandFailure.Rejected($"'{PrintableText.FromText(path)}' could not be written: {failure.Message}");
        }
        finally
        {
            File.Delete(DraftPath);
        }
    }
}
