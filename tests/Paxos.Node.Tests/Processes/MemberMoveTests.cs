using System.Net;
using System.Net.Sockets;
using Paxos.Node.Tests.Cli;
using Paxos.Node.Tests.Disk;
using Paxos.Processes;

namespace Paxos.Node.Tests.Processes;

/// <summary>Three members that move to other addresses, while their settings still have the first ones.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class MemberMoveTests : IDisposable
{
    private readonly ScratchFolder folder = new();
    private readonly List<EtcdMember> all = [];
    private readonly EtcdMember[] first;
    private readonly EtcdMember[] moved;

    public MemberMoveTests() => (first, moved) = (Place(""), Place(""));

    public void Dispose()
    {
        all.ForEach(member => member.Dispose());
        folder.Dispose();
    }

    [Fact]
    public async Task Members_that_moved_one_by_one_serve_after_a_restart_of_all()
    {
        await FormAsync();
        for (var index = 0; index < 3; index++)
        {
            await UpdateAsync(first[index], index, moved[index]);
            await first[index].KillAsync();
            moved[index].StartIn(first);
            await UntilServingAsync(moved[index]);
        }

        await KillAllAsync();
        Array.ForEach(moved, member => member.StartIn(first));

        await UntilServingAsync(moved);
    }

    // As in etcd, only the listen URL must change. Each member goes on advertising its first address.
    [Fact]
    public async Task An_update_beats_every_initial_flag_also_for_a_member_that_was_down()
    {
        await FormAsync();
        await first[2].KillAsync();
        for (var index = 0; index < 3; index++)
        {
            await UpdateAsync(first[0], index, moved[index]);
        }

        await KillAllAsync();
        for (var round = 0; round < 2; round++)
        {
            Array.ForEach([0, 1, 2], index => moved[index].Start(first[index].MembershipFlags(first)));
            await UntilServingAsync(moved);
            await UntilListedAsync(moved, moved);
            await KillAllAsync();
        }
    }

    [Fact]
    public async Task An_update_without_a_move_keeps_the_cluster_serving()
    {
        await FormAsync();
        await UpdateAsync(first[0], 1, moved[1]);
        await UpdateAsync(first[0], 2, moved[2]);

        await KillAllAsync();
        Array.ForEach(first, member => member.StartIn(first));

        await UntilServingAsync(first);
        await UntilListedAsync(first, [first[0], moved[1], moved[2]]);
    }

    [Fact]
    public async Task A_copy_with_edited_flags_serves_by_itself_and_never_calls_the_original()
    {
        await FormAsync();
        await UpdateAsync(first[0], 1, first[1]);
        await KillAllAsync();
        var copy = Place("copy");
        foreach (var file in first.SelectMany(member => Directory.GetFiles(member.DataFolder, "*", SearchOption.AllDirectories)))
        {
            var target = folder.Sub("copy" + Path.GetRelativePath(Path.GetDirectoryName(first[0].DataFolder)!, file));
            Directory.CreateDirectory(Path.GetDirectoryName(target)!);
            File.Copy(file, target);
        }

        using var original = new TcpListener(IPAddress.Loopback, first[1].PeerPort);
        original.Start();

        // The copy of the second member stays down, so that the others keep looking for it.
        for (var round = 0; round < 2; round++)
        {
            Array.ForEach([copy[0], copy[2]], member => member.StartIn(copy));
            await UntilServingAsync(copy[0], copy[2]);
            await UntilSavedAsync(copy[0], copy[2]);
            await KillAllAsync();
        }

        Assert.False(original.Pending());
    }

    private static Task<CommandLine.Outcome> RunAsync(EtcdMember member, params string[] arguments) =>
        CommandLine.RunAsync([$"--endpoints={member.Endpoint}", "--timeout", "10s", .. arguments]);

    private async Task FormAsync()
    {
        Array.ForEach(first, member => member.StartIn(first));
        await UntilServingAsync(first);
        await UntilSavedAsync(first);
    }

    private Task UntilSavedAsync(params EtcdMember[] members) => UntilAsync("the members are saved", () => Task.FromResult(members.All(
        member => new FileInfo($"{member.DataFolder}/member/members.txt") is { Exists: true } file
            && File.ReadAllText(file.FullName).Contains($":{member.PeerPort}", StringComparison.Ordinal))));

    private static async Task UpdateAsync(EtcdMember asked, int index, EtcdMember place)
    {
        var id = (await RunAsync(asked, "member", "list")).Lines[index].Split(',')[0];

        var update = await RunAsync(asked, "member", "update", id, $"--peer-urls={place.PeerUrl}");

        Assert.Equal((0, ""), (update.ExitCode, update.Error));
        var listed = (await RunAsync(asked, "member", "list")).Lines[index];
        Assert.StartsWith($"{id}, started, {place.Name}, {place.PeerUrl},", listed, StringComparison.Ordinal);
    }

    private async Task UntilServingAsync(params EtcdMember[] members)
    {
        foreach (var member in members)
        {
            await UntilAsync($"{member.Name} serves", async () => (await RunAsync(member, "put", "a", "1")).ExitCode == 0);
        }
    }

    private async Task UntilListedAsync(EtcdMember[] members, EtcdMember[] places)
    {
        foreach (var member in members)
        {
            await UntilAsync($"{member.Name} lists the updated URLs", async () => (await RunAsync(member, "member", "list")).Lines
                .Select(line => line.Split(", ").ElementAtOrDefault(3)).SequenceEqual(places.Select(other => other.PeerUrl)));
        }
    }

    private Task KillAllAsync() => Task.WhenAll(all.Select(member => member.KillAsync()));

    private Task UntilAsync(string what, Func<Task<bool>> holds) => Wait.UntilAsync(
        what,
        holds,
        interval: TimeSpan.FromMilliseconds(200),
        evidence: () => Task.FromResult(string.Concat(all.Where(member => member.IsRunning).Select(member => member.Evidence))));

    private EtcdMember[] Place(string prefix)
    {
        all.AddRange(Enumerable.Range(1, 3).Select(n => new EtcdMember($"m{n}", folder.Sub($"{prefix}m{n}"), EtcdMember.NodeCommand)));
        return [.. all[^3..]];
    }
}
