using Grpc.Core;
using Paxos.Api.Files;
using Paxos.Api.Status;
using Paxos.Node.Disk.Linux;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry;

namespace Paxos.Node.Clustering.Rescuing;

/// <summary>
/// Saves a rescue's snapshot in the data folder, where a new cluster that mounts the volume can restore it. That may take minutes, so it
/// outlives the call that starts it, and the node's status has the outcome.
/// </summary>
internal sealed class RescueFile(NodeOptions options) : IStatusContributor
{
    public const string Name = "rescue.snapshot";

    private readonly System.Threading.Lock gate = new();
    private Task saving = Task.CompletedTask;
    private volatile RescueStatus? last;

    /// <param name="export">Sends the snapshot, and returns its revision.</param>
    public void Start(string request, Func<IServerStreamWriter<SnapshotResponse>, Task<long>> export)
    {
        lock (gate)
        {
            if (saving.IsCompleted && last?.Request != request)
            {
                last = new(request);
                saving = Task.Run(() => SaveAsync(request, export));
            }
        }
    }

    public NodeStatus AddTo(NodeStatus status) => last is { } rescue ? status with { Rescue = rescue } : status;

    private static async Task<long> WriteAsync(string folder, Func<IServerStreamWriter<SnapshotResponse>, Task<long>> export)
    {
        var partPath = $"{folder}/{Name}.part";
        try
        {
            await using var file = File.Create(partPath);
            if (OperatingSystem.IsLinux())
            {
                File.SetUnixFileMode(file.SafeFileHandle, UnixFileMode.UserRead | UnixFileMode.UserWrite);
            }

            var revision = await export(new FileTarget(file));
            file.Sync();
            File.Move(partPath, $"{folder}/{Name}", overwrite: true);
            LinuxDisk.SyncFolder(folder);
            return revision;
        }
        finally
        {
            File.Delete(partPath);
        }
    }

    private async Task SaveAsync(string request, Func<IServerStreamWriter<SnapshotResponse>, Task<long>> export)
    {
        try
        {
            last = options.Data is { } folder
                ? new(request, await WriteAsync(folder, export))
                : new(request, Failure: $"{options.Name} has no data folder.");
        }
        catch (Exception failure)
        {
            // Nobody awaits this task. Whatever ends it must reach the operator, which would otherwise wait forever.
            last = new(request, Failure: (failure as RpcException)?.Status.Detail ?? failure.Message);
        }
    }

    private sealed class FileTarget(FileStream file) : IServerStreamWriter<SnapshotResponse>
    {
        public WriteOptions? WriteOptions { get; set; }

        public Task WriteAsync(SnapshotResponse message) => WriteAsync(message, CancellationToken.None);

        public Task WriteAsync(SnapshotResponse message, CancellationToken cancellationToken) =>
            file.WriteAsync(message.Blob.Memory, cancellationToken).AsTask();
    }
}
