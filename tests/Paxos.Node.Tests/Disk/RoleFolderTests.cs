using Paxos.Consensus.Log;
using Paxos.Disk;
using Paxos.Disk.Storage;
using Paxos.Node.Disk.Linux;
using Paxos.Node.Settings;
using Paxos.Primitives;

namespace Paxos.Node.Tests.Disk;

/// <summary>A node whose roles changed must not begin blank beside the disk that it had.</summary>
public sealed class RoleFolderTests : IDisposable
{
    private readonly ScratchFolder scratch = new();

    public void Dispose() => scratch.Dispose();

    [Fact]
    public void A_fresh_folder_is_used_as_ever()
    {
        Assert.Equal(scratch.Path, RoleFolder.Find(scratch.Path, Role.Acceptor, isAlone: true));
        Assert.Equal(scratch.Sub("acceptor"), RoleFolder.Find(scratch.Path, Role.Acceptor, isAlone: false));
    }

    [Fact]
    public void An_acceptor_alone_does_not_start_on_the_folder_of_a_node_with_several_roles()
    {
        Make("acceptor", Role.Acceptor);
        Make("learner", Role.Learner);

        var failure = Assert.Throws<DataFolderException>(() => RoleFolder.Find(scratch.Path, Role.Acceptor, isAlone: true));

        Assert.Contains($"keeps its data in {scratch.Sub("acceptor")}", failure.Message, StringComparison.Ordinal);
        Assert.Equal(scratch.Sub("acceptor"), RoleFolder.Find(scratch.Path, Role.Acceptor, isAlone: false));
    }

    [Fact]
    public void A_node_with_several_roles_does_not_start_on_the_folder_of_an_acceptor_alone()
    {
        Make(string.Empty, Role.Acceptor);

        var failure = Assert.Throws<DataFolderException>(() => RoleFolder.Find(scratch.Path, Role.Acceptor, isAlone: false));

        Assert.Contains("belongs to an acceptor-only node", failure.Message, StringComparison.Ordinal);
        Assert.Equal(scratch.Path, RoleFolder.Find(scratch.Path, Role.Acceptor, isAlone: true));
    }

    [Theory]
    [InlineData("", false)]
    [InlineData("learner", true)]
    public void A_learner_continues_with_the_disk_that_it_has(string folder, bool isAlone)
    {
        Make(folder, Role.Learner);

        Assert.Equal(scratch.Sub(folder).TrimEnd('/'), RoleFolder.Find(scratch.Path, Role.Learner, isAlone));
    }

    [Fact]
    public void A_role_that_is_added_gets_a_folder_of_its_own()
    {
        Make(string.Empty, Role.Learner);

        Assert.Equal(scratch.Sub("acceptor"), RoleFolder.Find(scratch.Path, Role.Acceptor, isAlone: false));
    }

    // A node that went on blank beside its old disk, as it could with earlier versions, has votes in the new one by now.
    [Fact]
    public void Where_both_places_have_a_disk_the_usual_one_counts()
    {
        Make(string.Empty, Role.Acceptor);
        Make("acceptor", Role.Acceptor);

        Assert.Equal(scratch.Path, RoleFolder.Find(scratch.Path, Role.Acceptor, isAlone: true));
        Assert.Equal(scratch.Sub("acceptor"), RoleFolder.Find(scratch.Path, Role.Acceptor, isAlone: false));
    }

    private void Make(string folder, Role role)
    {
        var path = Directory.CreateDirectory(scratch.Sub(folder)).FullName;
        new SuperblockFile(new LinuxDisk(path)).Create(
            new Superblock { NodeName = "n1", RoleName = NodeOptions.NameOf(role), DiskId = new DiskId(1, 2), Salt = 3 });
    }
}
