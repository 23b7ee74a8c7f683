using Grpc.Core;
using Grpc.Net.Client;
using Paxos.Administration.Security;
using Paxos.Node.Protos;
using Paxos.Node.Tests.Cli;
using Paxos.Node.Tests.Disk;
using Paxos.Node.Tests.Processes;
using Paxos.Processes;

namespace Paxos.Node.Tests.Archiving;

/// <summary>Who gets the archive's CA and passwords from real nodes.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class CredentialProcessTests : IDisposable
{
    private static readonly ClusterCredentials Saved = new() { WebPassword = "the password of the web port" };

    private readonly ScratchFolder folder = new();

    private static DateTime Deadline => DateTime.UtcNow + ProcessCluster.Timeout;

    public void Dispose() => folder.Dispose();

    [Fact]
    public async Task Only_the_operator_gets_them_and_only_with_TLS_at_a_peer_port()
    {
        var (archive, key) = (Directory.CreateDirectory(folder.Sub("archive")).FullName, folder.Sub("key"));
        await File.WriteAllTextAsync(key, new string('7', 64));
        string[] settings = [$"archive: {archive}", $"archiveKeyFile: {key}", "allowPlain: peer"];
        await using var cluster = new ProcessCluster(NodeUnderTest.Path, new ClusterShape(1, 1, 1, 1), hasTls: true, settings);
        cluster.StartMissing();
        await cluster.UntilReadyAsync();
        var (learner, files) = (cluster["learner1"].PeerAddress, cluster.Tls!.Files);
        var asOperator = files.ConnectAsOperator($"paxos://{ClusterTls.ClusterName}/learner/learner1");
        using (var channel = Connect(learner, asOperator))
        {
            Assert.True((await new ArchivedCredentials.ArchivedCredentialsClient(channel).SaveAsync(Saved, deadline: Deadline)).Saved);
        }

        Assert.Equal(Saved, await ReadAsync(learner, asOperator));
        Assert.Equal(StatusCode.PermissionDenied, await RefusalAsync(learner, tls: null));
        Assert.Equal(StatusCode.Unimplemented, await RefusalAsync(cluster.Clients[0].Endpoint, cluster.Tls.As("root")));
        await Assert.ThrowsAsync<RpcException>(() => ReadAsync(cluster["acceptor1"].PeerAddress, asOperator));

        await cluster.Clients[0].PutAsync("colour", "red");
        await cluster.UntilAsync("the archive verifies", async () =>
            (await CommandLine.RunAsync("backup", "verify", "--archive", archive, "--archive-key-file", key)).ExitCode == 0);
        Assert.All(
            Directory.EnumerateFiles(archive, "*", SearchOption.AllDirectories),
            file => Assert.DoesNotContain(Saved.WebPassword, File.ReadAllText(file), StringComparison.Ordinal));
    }

    private static GrpcChannel Connect(string address, ClientTls? tls) =>
        GrpcChannel.ForAddress($"http://{address}", new() { HttpHandler = TestHandler.Create(tls), DisposeHttpClient = true });

    private static async Task<ClusterCredentials> ReadAsync(string address, ClientTls? tls)
    {
        using var channel = Connect(address, tls);
        return (await new ArchivedCredentials.ArchivedCredentialsClient(channel).ReadAsync(new(), deadline: Deadline)).Credentials;
    }

    private static async Task<StatusCode> RefusalAsync(string address, ClientTls? tls) =>
        (await Assert.ThrowsAsync<RpcException>(() => ReadAsync(address, tls))).StatusCode;
}
