using System.CommandLine;
using System.Security.Cryptography;
using Grpc.Core;
using Paxos.Administration.Connections;
using Paxos.Administration.Reporting;
using Paxos.Api.Backups;
using Paxos.Api.Files;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Failures;
using Paxos.Cli.Output;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Etcdctl.Snapshots;

/// <summary>
/// <c>snapshot save</c>. A file is downloaded as <c>FILE.part</c>, which is renamed on success and deleted on failure. A pipe or a device
/// gets the bytes as they come.
/// </summary>
internal static class SnapshotSave
{
    public delegate AsyncServerStreamingCall<SnapshotResponse> OpenSnapshot(EndpointChannel channel);

    public static Command Create(CommandBinder binder)
    {
        var file = Operand.Create("FILE", "The file to write, or a pipe such as /dev/stdout.");
        return binder.Bind(new EtcdctlCommand("save", "Saves a snapshot.") { file }, async (parsed, context, printer, cancellationToken) =>
        {
            var path = parsed.GetValue(file) is { Length: > 0 } given
                ? given
                : throw EtcdctlFailure.BadArguments("snapshot save expects one argument");
            OpenSnapshot open = node => node.Etcd.Maintenance.Snapshot(new(), cancellationToken: cancellationToken);
            if (Directory.Exists(path))
            {
                throw new EtcdctlFailure(EtcdctlExitCode.Interrupted, $"'{path}' is a folder. Name a file in it.");
            }

            if (OutputPath.FindReplaceable(path) is { } replaceable)
            {
                var version = await SaveAsync(replaceable, context, open, cancellationToken);
                printer.Output.WriteLine($"Snapshot saved at {path}{(version.Length > 0 ? $"\nServer version {version}" : "")}");
                return;
            }

            // Standard output may be where the snapshot went.
            await PipeAsync(path, context, open, cancellationToken);
            context.WriteError($"Snapshot saved at {path}");
        });
    }

    /// <param name="path">A regular file, or a new name.</param>
    /// <param name="open">Begins the call that sends the snapshot.</param>
    /// <returns>The version of the server's storage; empty before etcd 3.6.</returns>
    public static async Task<string> SaveAsync(string path, CommandContext context, OpenSnapshot open, CancellationToken cancellationToken)
    {
        var partPath = $"{path}.part";
        try
        {
            TryDelete(partPath);
            var version = await context.RunAsync(Effect.None, (channel, _) => WritePartAsync(channel), cancellationToken);
            File.Move(partPath, path, overwrite: true);
            DiskSync.SyncName(path);
            return version;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new EtcdctlFailure(EtcdctlExitCode.Interrupted, $"could not write {partPath} ({exception.Message}); it was deleted");
        }
        finally
        {
            TryDelete(partPath);
        }

        async Task<string> WritePartAsync(EndpointChannel channel)
        {
            await using var output = SnapshotFile.CreatePrivate(partPath);
            var version = await FetchAsync(open(channel), part => output.WriteAsync(part, cancellationToken), context, cancellationToken);
            output.Sync();
            return version;
        }
    }

    private static async Task PipeAsync(string path, CommandContext context, OpenSnapshot open, CancellationToken cancellationToken)
    {
        var hasBegun = false;
        try
        {
            await using var output = OutputPath.OpenInPlace(path);
            await context.RunAsync(Effect.None, (channel, _) => WriteAsync(channel, output), cancellationToken);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new EtcdctlFailure(EtcdctlExitCode.Interrupted, $"could not write {path} ({exception.Message})");
        }

        async Task<bool> WriteAsync(EndpointChannel channel, FileStream output)
        {
            try
            {
                await FetchAsync(open(channel), WritePartAsync, context, cancellationToken);
            }
            catch (RpcException failure) when (hasBegun)
            {
                // Another endpoint would start again, and what was written cannot be taken back.
                throw new EtcdctlFailure(
                    EtcdctlExitCode.Interrupted, $"{path} got no whole snapshot ({failure.Status.Detail}). Discard it, and save again.");
            }

            if (OutputPath.IsRegularFile(path))
            {
                output.Sync();
            }

            return true;

            ValueTask WritePartAsync(ReadOnlyMemory<byte> part)
            {
                hasBegun = true;
                return output.WriteAsync(part, cancellationToken);
            }
        }
    }

    // The last 32 bytes are held back until they prove to be the hash of the others, so that no reader takes a wrong file for whole.
    private static async Task<string> FetchAsync(
        AsyncServerStreamingCall<SnapshotResponse> opened,
        Func<ReadOnlyMemory<byte>, ValueTask> write,
        CommandContext context,
        CancellationToken cancellationToken)
    {
        using var call = opened;
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        var (held, bytes, version) = (ReadOnlyMemory<byte>.Empty, 0L, "");
        using var progress = new SlowProgress(context.Environment, () => $"{GoText.Size(bytes)} so far");
        await foreach (var response in call.ResponseStream.ReadAllAsync(cancellationToken))
        {
            byte[] received = [.. held.Span, .. response.Blob.Span];
            var content = received.AsMemory(0, Math.Max(0, received.Length - SHA256.HashSizeInBytes));
            held = received.AsMemory(content.Length);
            bytes += response.Blob.Length;
            version = response.Version;
            hash.AppendData(content.Span);
            await write(content);
            progress.Update();
        }

        if (!SnapshotTrailer.Fits(bytes) || !held.Span.SequenceEqual(hash.GetHashAndReset()))
        {
            throw new RpcException(new Status(StatusCode.DataLoss, "the snapshot's hash does not match the data received"));
        }

        await write(held);
        return version;
    }

    private static void TryDelete(string partPath)
    {
        try
        {
            File.Delete(partPath);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            // There is no such file, or it cannot be deleted. The earlier failure is the one to report.
        }
    }
}
