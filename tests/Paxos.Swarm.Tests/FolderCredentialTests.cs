using Paxos.Administration.Tls;
using Paxos.Deployment.Resource;
using Paxos.Swarm.Rollout;

namespace Paxos.Swarm.Tests;

/// <summary>What a new TLS folder gets of a lost one.</summary>
public sealed class FolderCredentialTests : IDisposable
{
    private static readonly TlsRequest Request = new("orders", [("learner1", ["learner"])], Hosts: [], Users: []);
    private static readonly AuthSpec Auth = new() { Enabled = true, Users = [new() { Name = "app" }] };

    private readonly DirectoryInfo scratch = Directory.CreateTempSubdirectory("paxos-folders-");

    public void Dispose() => scratch.Delete(recursive: true);

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    public void The_clients_CA_comes_back_at_each_step_of_its_rotation_and_the_nodes_CA_does_not(int steps)
    {
        var (lost, fresh) = (Create("lost"), Create("fresh"));
        for (var step = 0; step < steps; step++)
        {
            lost.Replace(lost.ClientsAuthority, lost.ClientsAuthority.NextRotationStep, TlsFolder.DefaultLifetime);
        }

        var archived = new FolderCredentials(lost, Auth).Read();
        new FolderCredentials(fresh, Auth).Write(archived, DateTimeOffset.UtcNow);
        fresh.Ensure(Request);

        Assert.Equal(archived, new FolderCredentials(fresh, Auth).Read());
        Assert.Equal("lost", archived.Passwords["app"]);
        Assert.Equal(File.ReadAllText(lost.ClientsAuthority.TrustFile), File.ReadAllText(fresh.ClientsAuthority.TrustFile));
        Assert.Equal(lost.ClientsAuthority.NextRotationStep, fresh.ClientsAuthority.NextRotationStep);
        Assert.Equal(lost.Server.Facts.Issuer, fresh.Server.Facts.Issuer);
        Assert.NotEqual(lost.Operator.Facts.Issuer, fresh.Operator.Facts.Issuer);
        Assert.Empty(new FolderCredentials(fresh, Auth).ListNew(archived));
    }

    [Fact]
    public void Without_archived_credentials_all_are_named_as_new() => Assert.Equal(
        ["clients-ca.crt", "web-password", "root-password", "user_app"],
        new FolderCredentials(Create("fresh"), Auth).ListNew(archived: null).Select(Path.GetFileName));

    private TlsFolder Create(string name)
    {
        var folder = new TlsFolder(Path.Combine(scratch.FullName, name), TimeProvider.System);
        folder.Ensure(Request);
        Directory.CreateDirectory(Path.Combine(folder.Root, StackUsers.Folder));
        StackUsers.ListPasswordFiles(Auth, folder.Root).ToList().ForEach(it => File.WriteAllText(it.File, $"{name}\n"));
        return folder;
    }
}
