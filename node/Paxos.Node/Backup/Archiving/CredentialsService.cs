using Grpc.Core;
using Paxos.Backup.Format;
using Paxos.Backup.Secrets;
using Paxos.Backup.Storage;
using Paxos.Node.Network.Tls;
using Paxos.Node.Protos;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry;

namespace Paxos.Node.Backup.Archiving;

/// <summary>
/// The gRPC service ArchivedCredentials (credentials.proto). Only learners can reach the archive and have its key, so they store and read
/// the CA and the passwords for the operator. They keep no copy.
/// </summary>
internal sealed class CredentialsService(NodeOptions options, INodeStatusSource status) : ArchivedCredentials.ArchivedCredentialsBase
{
    public override Task<SaveCredentialsResponse> Save(ClusterCredentials request, ServerCallContext context) =>
        RunAsync(context, clusterId =>
        {
            using var archive = Open(options.Archive?.Access ?? throw new BackupException($"{options.Name} has no archive."), context);
            return new SaveCredentialsResponse { Saved = new CredentialObjects(archive, clusterId).Save(request) };
        });

    public override Task<ReadCredentialsResponse> Read(ReadCredentialsRequest request, ServerCallContext context) =>
        RunAsync(context, id => new ReadCredentialsResponse { Credentials = ReadOwn(id, context) ?? ReadSource(id, context) });

    private static Archive Open(ArchiveAccess access, ServerCallContext context) =>
        access.Open(Environment.GetEnvironmentVariable, context.CancellationToken);

    // The volumes may have survived the loss of the Secrets.
    private ClusterCredentials? ReadOwn(ulong clusterId, ServerCallContext context)
    {
        using var archive = options.Archive is { Access: var access } ? Open(access, context) : null;
        return archive is null ? null : new CredentialObjects(archive, clusterId).Read();
    }

    private ClusterCredentials? ReadSource(ulong clusterId, ServerCallContext context)
    {
        if (options.RestoreFrom is not { } source || (source.Access.Location.Bucket is null && File.Exists(source.Access.Location.Path)))
        {
            return null;
        }

        using var archive = Open(source.Access, context);
        return CredentialObjects.ReadSource(archive, source.Point, clusterId);
    }

    private async Task<TResponse> RunAsync<TResponse>(ServerCallContext context, Func<ulong, TResponse> respond)
    {
        // The rules of the peer port admit plaintext where the settings allow it, and every member under etcd's flags.
        if (context.GetHttpContext().Features.Get<RemoteIdentity>() is not { IsOperator: true })
        {
            throw new RpcException(new Status(StatusCode.PermissionDenied, "This call needs TLS and the operator's certificate."));
        }

        try
        {
            return status.Current.ClusterNumber is not 0 and var clusterId
                ? await Task.Run(() => respond(clusterId), context.CancellationToken)
                : throw new BackupException($"{options.Name} does not belong to a cluster yet.");
        }
        catch (BackupException failure)
        {
            throw new RpcException(new Status(StatusCode.Unavailable, failure.Message));
        }
    }
}
