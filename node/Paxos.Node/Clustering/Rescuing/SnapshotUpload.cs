using Grpc.Core;
using Paxos.Api.Backups;
using Paxos.Api.Files;
using Paxos.Api.Network;
using Paxos.Disk;
using Paxos.Node.Backup.Restore;
using Paxos.Node.ClientApi;
using Paxos.Node.Disk.Linux;
using Paxos.Node.EventLoop;
using Paxos.Node.Protos;
using Paxos.Node.Settings;
using Paxos.Serving.Roles;

namespace Paxos.Node.Clustering.Rescuing;

/// <summary>
/// Receives the snapshot file that a new cluster's learner waits for, where nobody can put it on the learner's disk, as on Swarm. Other
/// nodes forward the call. The file gets its name only when it is whole and durable, so an interrupted upload leaves the learner waiting.
/// </summary>
internal sealed class SnapshotUpload(AdminRelay relay, RoleReader reader, NodeOptions options)
{
    /// <summary>A sender that has hung must not keep the next one out for ever.</summary>
    private static readonly TimeSpan SilenceMax = TimeSpan.FromSeconds(30);

    private int runningUploads;

    public async Task<UploadResponse> ReceiveAsync(IAsyncStreamReader<UploadRequest> parts, ServerCallContext context)
    {
        var token = context.CancellationToken;
        if (!await MoveNextAsync(parts, token) || !SettingRule.Name.IsValid(parts.Current.Learner))
        {
            throw Failure(StatusCode.InvalidArgument, $"The first message must name a learner: {SettingRule.Name.Requirement}.");
        }

        if (parts.Current.Learner != options.Name)
        {
            return await ForwardAsync(parts, context);
        }

        if (UploadedFile.FindPath(options) is not { } path || Path.GetFileName(path) != parts.Current.File)
        {
            throw Failure(StatusCode.FailedPrecondition, $"{options.Name} waits for no such file. Its restore-from must name the upload.");
        }

        try
        {
            if (Interlocked.Increment(ref runningUploads) > 1)
            {
                throw Failure(StatusCode.Aborted, $"Another upload to {options.Name} is in progress. Wait for it.");
            }

            if (!File.Exists(path) && await reader.ReadAsync(roles => roles.OfType<Learner>().Single().IsRestorePending, token))
            {
                await WriteAsync(parts, path, token);
            }

            return new();
        }
        finally
        {
            Interlocked.Decrement(ref runningUploads);
        }
    }

    private static RpcException Failure(StatusCode code, string message) => new(new Status(code, message));

    private static async Task<bool> MoveNextAsync(IAsyncStreamReader<UploadRequest> parts, CancellationToken cancellationToken)
    {
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        patience.CancelAfter(SilenceMax);
        try
        {
            return await parts.MoveNext(patience.Token);
        }
        catch (Exception failure) when (failure is OperationCanceledException or IOException)
        {
            throw Failure(StatusCode.Aborted, $"The upload broke off, or sent nothing for {SilenceMax.TotalSeconds} s. Send it again.");
        }
    }

    // Calls run on the threads of the sockets, which must not wait for a disk.
    private static Task<bool> TryFinishAsync(FileStream file, string path) => Task.Factory.StartNew(
        () =>
        {
            file.Flush();
            if (UploadName.Of(file) != UploadName.FromPath(path) || !SnapshotTrailer.Matches(file, _ => { }))
            {
                return false;
            }

            file.Sync();
            File.Move(file.Name, path);
            LinuxDisk.SyncFolder(Path.GetDirectoryName(path)!);
            return true;
        },
        CancellationToken.None,
        TaskCreationOptions.LongRunning,
        TaskScheduler.Default);

    private async Task WriteAsync(IAsyncStreamReader<UploadRequest> parts, string path, CancellationToken cancellationToken)
    {
        var bytesLeft = UploadName.FromPath(path)!.Bytes;
        try
        {
            await using var file = SnapshotFile.CreatePrivate(UploadedFile.PartOf(path));
            while (await MoveNextAsync(parts, cancellationToken) && (bytesLeft -= parts.Current.Part.Length) >= 0)
            {
                await file.WriteAsync(parts.Current.Part.Memory, cancellationToken);
            }

            if (bytesLeft != 0 || !await TryFinishAsync(file, path))
            {
                throw Failure(StatusCode.DataLoss, $"The upload lacks the size or the hash of {Path.GetFileName(path)}. Send that file.");
            }
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or DiskException)
        {
            throw Failure(
                StatusCode.FailedPrecondition,
                $"{options.Name} cannot write the file: {failure.Message.TrimEnd('.')}. It needs space for the file and for the store.");
        }
        finally
        {
            UploadedFile.TryDelete(UploadedFile.PartOf(path));
        }
    }

    private async Task<UploadResponse> ForwardAsync(IAsyncStreamReader<UploadRequest> parts, ServerCallContext context)
    {
        var (learner, token) = (parts.Current.Learner, context.CancellationToken);
        if (context.RequestHeaders.Get(AdminRelay.ForwardedHeader) is not null)
        {
            throw Failure(StatusCode.Unavailable, $"The address of {learner} points to a different node, {options.Name}.");
        }

        using var connection = await relay.ConnectAsync(learner, token);
        using var call = new Rescue.RescueClient(connection.Channel)
            .Upload(new Metadata { { AdminRelay.ForwardedHeader, options.Name } }, cancellationToken: token);
        try
        {
            return await call.SendAllAsync(ReadAllAsync());
        }
        catch (RpcException failure)
        {
            // A new exception drops the trailers, which include the other node's HTTP headers.
            throw new RpcException(failure.Status);
        }

        async IAsyncEnumerable<UploadRequest> ReadAllAsync()
        {
            do
            {
                yield return parts.Current;
            }
            while (await MoveNextAsync(parts, token));
        }
    }
}
