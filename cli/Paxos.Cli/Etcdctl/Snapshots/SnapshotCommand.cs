using System.CommandLine;
using Grpc.Core;
using Paxos.Api.Files;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Connections;
using Paxos.Cli.Failures;
using Paxos.Cli.Output;
using Paxos.Cli.Streams;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Etcdctl.Snapshots;

/// <summary><c>snapshot save|restore|status</c>.</summary>
internal static class SnapshotCommand
{
    public static Command Create(CommandBinder binder) => new("snapshot", "Saves the store to a file, or restores it from one.")
    {
        SnapshotSave.Create(binder), SnapshotRestore.Create(binder), SnapshotStatus.Create(binder),
    };
}

/// <summary><c>snapshot save</c>. Downloads to <c>FILE.part</c>, which is renamed on success and deleted on failure.</summary>
internal static class SnapshotSave
{
    public delegate AsyncServerStreamingCall<SnapshotResponse> OpenSnapshot(EndpointChannel channel);

    public static Command Create(CommandBinder binder)
    {
        var file = Operand.Create("FILE", "The file to write.");
        return binder.Bind(new EtcdctlCommand("save", "Saves a snapshot.") { file }, async (parsed, context, printer, cancellationToken) =>
        {
            var path = parsed.GetValue(file) ?? throw EtcdctlFailure.BadArguments("snapshot save expects one argument");
            await SaveAsync(
                path, context, node => node.Etcd.Maintenance.Snapshot(new(), cancellationToken: cancellationToken), cancellationToken);
            printer.Output.WriteLine($"Snapshot saved at {path}");
        });
    }

    /// <param name="open">Begins the call that sends the snapshot.</param>
    public static async Task SaveAsync(string path, CommandContext context, OpenSnapshot open, CancellationToken cancellationToken)
    {
        var partPath = $"{path}.part";
        var progress = context.Environment.ErrorIsTerminal ? new ProgressLine(context.Environment) : null;
        try
        {
            TryDelete(partPath);
            var bytes = await context.RunAsync(
                Effect.None, (channel, _) => FetchAsync(channel, open, partPath, progress, cancellationToken), cancellationToken);
            File.Move(partPath, path, overwrite: true);
            DiskSync.SyncName(path);
            progress?.Show($"{GoText.Size(bytes)} saved");
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new EtcdctlFailure(EtcdctlExitCode.Interrupted, $"could not write {partPath} ({exception.Message}); it was deleted");
        }
        finally
        {
            progress?.End();
            TryDelete(partPath);
        }
    }

    /// <summary>A backup contains the whole store, so only its owner may read it.</summary>
    public static FileStream CreatePrivate(string path)
    {
        var options = new FileStreamOptions { Mode = FileMode.Create, Access = FileAccess.ReadWrite };
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        }

        return new FileStream(path, options);
    }

    private static async Task<long> FetchAsync(
        EndpointChannel channel, OpenSnapshot open, string partPath, ProgressLine? progress, CancellationToken cancellationToken)
    {
        await using var output = CreatePrivate(partPath);
        using var call = open(channel);
        while (await call.ResponseStream.MoveNext(cancellationToken))
        {
            await output.WriteAsync(call.ResponseStream.Current.Blob.Memory, cancellationToken);
            progress?.Show($"{GoText.Size(output.Length)} so far");
        }

        output.Sync();
        return SavedSnapshot.IsComplete(output)
            ? output.Length
            : throw new RpcException(new Status(StatusCode.DataLoss, "the snapshot's hash does not match the data received"));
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
