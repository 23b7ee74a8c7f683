using System.Runtime.Versioning;
using Paxos.Disk;
using Paxos.Node.Disk.Linux;
using Paxos.Node.Settings.Etcd;

namespace Paxos.Node.Tests.Disk;

[SupportedOSPlatform("linux")]
public sealed class MemberFolderTests : IDisposable
{
    private static readonly string[] Older =
    [
        "acceptor/lock", "acceptor/superblock", "learner/lock", "learner/superblock", "member-urls.json", "member.loaded-1/snap/db",
        "members.txt", "unconfirmed",
    ];

    // Not the node's, or at the same place in etcd.
    private static readonly string[] Staying = ["etcd.yaml", "fixtures/peer/cert.pem"];

    private readonly ScratchFolder scratch = new();
    private int count;

    public void Dispose() => scratch.Dispose();

    [Theory]
    [InlineData("member", "member/snap")]
    [InlineData("", "member/snap")]
    [InlineData("member/loading member/snap/db member/restore.txt", "member/loading member/snap/db member/restore.txt")]
    public void An_older_folder_is_moved_whole_after_a_crash_at_any_step(string before, string after)
    {
        string[] files = [.. Older, .. Staying, .. Split(before)];
        var steps = Create(files).PrepareSteps().Count();
        Assert.InRange(steps, 6, 10);
        for (var taken = 0; taken <= steps; taken++)
        {
            var member = Create(files);
            File.WriteAllText($"{member.Parent}/members.txt", "a=a:1\n");

            Assert.Equal(taken, member.PrepareSteps().Take(taken).Count());

            // etcd fails where member/snap cannot be a folder. Version 0.8 refuses any member/snap, and otherwise needs its data in place.
            Assert.True(before != "member" || File.Exists(member.Folder) || File.Exists($"{member.Folder}/snap"), $"etcd, step {taken}");
            Assert.True(Path.Exists($"{member.Folder}/snap") || Older.All(file => File.Exists($"{member.Parent}/{file}")), $"step {taken}");
            Assert.Equal("a", Assert.Single(MembersFile.Read(member, [])).Name);
            member.Prepare();
            AssertHas(member, [.. Older.Select(file => $"member/{file}"), .. Staying, .. Split(after)]);
            Assert.Equal("learner/superblock", File.ReadAllText($"{member.Folder}/learner/superblock"));
        }
    }

    [Fact]
    public void A_crash_between_the_two_renames_of_a_file_system_without_an_exchange_is_mended()
    {
        var member = Create([.. Older, "member.old", "member.new/snap"]);

        member.Prepare();

        AssertHas(member, [.. Older.Select(file => $"member/{file}"), "member/snap"]);
    }

    [Theory]
    [InlineData("snap/db restore.txt")]
    [InlineData("snap/db snap/0000000000000001-0000000000000001.snap wal/0.wal")]
    public void An_imported_restore_is_set_aside_after_a_crash_at_any_step(string output)
    {
        string[] restored = [.. Split(output), "loading"];
        string[] files = [.. restored.Append("learner/superblock").Select(file => $"member/{file}")];
        var steps = Create(files).ImportSteps().Count();
        Assert.Equal(6, steps);
        for (var taken = 1; taken <= steps; taken++)
        {
            var member = Create(files);

            Assert.Equal(taken, member.ImportSteps().Take(taken).Count());

            Assert.True(File.Exists($"{member.Folder}/snap") || File.Exists($"{member.Folder}/snap/db"), $"etcd, step {taken}");
            Assert.Null(EtcdFolder.ReadMembers(member.Folder));
            member.Prepare();
            AssertHas(member, [.. restored.Select(file => $"member/loaded-1/{file}"), "member/learner/superblock", "member/snap"]);
        }
    }

    [Theory]
    [InlineData("acceptor/superblock member/wal/0.wal", "move member/ away")]
    [InlineData("acceptor/superblock member/snap/db member/restore.txt", "move member/ away")]
    [InlineData("acceptor/superblock member/snap member/acceptor/superblock", "twice")]
    [InlineData("member", "data is missing")]
    public void Two_stores_or_a_marker_without_its_data_are_refused_and_left_alone(string files, string reason)
    {
        var member = Create(Split(files));

        Assert.Contains(reason, Assert.Throws<DataFolderException>(member.Prepare).Message, StringComparison.Ordinal);
        AssertHas(member, Split(files));
    }

    [Fact]
    public void Nothing_moves_while_an_older_node_runs_on_the_folder()
    {
        var member = Create([.. Older, "member"]);
        using var running = DataFolder.Open($"{member.Parent}/acceptor");

        Assert.Contains("another process", Assert.Throws<DataFolderException>(member.Prepare).Message, StringComparison.Ordinal);
        AssertHas(member, [.. Older, "member"]);
    }

    [Fact]
    public void A_relative_link_is_not_broken_by_a_move()
    {
        var member = Create(["learner/superblock", "member", "ssd/superblock"]);
        Directory.CreateSymbolicLink($"{member.Parent}/acceptor", "ssd");

        Assert.Contains("/acceptor is a", Assert.Throws<DataFolderException>(member.Prepare).Message, StringComparison.Ordinal);
        Assert.True(File.Exists(member.Folder));
    }

    private static string[] Split(string files) => files.Split(' ', StringSplitOptions.RemoveEmptyEntries);

    private static void AssertHas(MemberFolder member, string[] files) => Assert.Equal(
        files.Order(StringComparer.Ordinal),
        Directory.GetFiles(member.Parent, "*", SearchOption.AllDirectories)
            .Select(file => Path.GetRelativePath(member.Parent, file)).Order(StringComparer.Ordinal));

    private MemberFolder Create(string[] files)
    {
        var parent = scratch.Sub($"{++count}");
        foreach (var file in files)
        {
            Directory.CreateDirectory(Path.GetDirectoryName($"{parent}/{file}")!);
            File.WriteAllText($"{parent}/{file}", file);
        }

        return new MemberFolder(parent);
    }
}
