using System.Security.Cryptography;
using Grpc.Core;
using Paxos.Node.ClientApi.Etcd.Backups;
using Paxos.Node.Protos.Etcd;
using Paxos.Store;

namespace Paxos.Node.Tests.ClientApi.Etcd;

public sealed class SnapshotSenderTests
{
    private static readonly Operation[] Writes =
    [
        new DeleteRangeOperation("k4"u8.ToArray(), "k9"u8.ToArray()), new PutOperation("k5"u8.ToArray(), "changed"u8.ToArray()),
    ];

    [Fact]
    public async Task Parts_have_32_KiB_count_down_and_end_with_the_hash()
    {
        await using var port = await StartFilledAsync();

        var parts = await SaveAsync(port);

        using var file = new MemoryStream();
        parts[..^1].ForEach(part => part.Blob.WriteTo(file));
        var remaining = file.Length;
        Assert.InRange(file.Length, 6_000_000, 6_100_000);
        Assert.All(parts[..^2], part => Assert.Equal(32 * 1024, part.Blob.Length));
        Assert.All(parts[..^1], part => Assert.Equal(remaining -= part.Blob.Length, (long)part.RemainingBytes));
        Assert.All(parts, part => Assert.Equal("3.6.0", part.Version));
        Assert.Equal(SHA256.HashData(file.ToArray()), parts[^1].Blob.ToByteArray());
    }

    [Fact]
    public async Task Later_writes_and_a_compaction_beyond_its_revision_do_not_change_a_snapshot()
    {
        await using var port = await StartFilledAsync();
        var undisturbed = await SaveAsync(port);
        port.Role.ApplyBefore<LeasesOperation>([.. Writes, new CompactOperation(port.Role.Revision + Writes.Length)]);

        var disturbed = await SaveAsync(port);

        Assert.Equal((9, 9), (port.Role.Revision, port.Role.CompactRevision));
        Assert.Equal(undisturbed[^1], disturbed[^1]);
    }

    [Fact]
    public async Task A_compaction_before_its_view_is_open_gives_a_newer_snapshot()
    {
        await using var port = await StartFilledAsync();
        port.Role.ApplyBefore<OpenViewOperation>([.. Writes, new CompactOperation(port.Role.Revision + Writes.Length)]);

        var disturbed = await SaveAsync(port);

        Assert.Equal((await SaveAsync(port))[^1], disturbed[^1]);
    }

    [Fact]
    public async Task Snapshots_at_the_same_moment_take_turns_and_all_are_whole()
    {
        await using var port = await StartFilledAsync();
        var alone = await SaveAsync(port);
        var slices = port.Role.SlicesRead;
        var readAtOpening = new List<int>();
        port.Role.Instead = (_, operation) =>
        {
            if (Caller.Unwrap(operation).Inner is OpenViewOperation)
            {
                readAtOpening.Add(port.Role.SlicesRead - slices);
            }

            return null;
        };

        var saved = await Task.WhenAll(Enumerable.Range(0, 6).Select(_ => SaveAsync(port)));

        // A snapshot reads its slices twice, and the first time within its turn.
        Assert.Equal(saved.Length, readAtOpening.Count);
        Assert.All(readAtOpening, (read, index) => Assert.True(read >= (index + 1 - SnapshotTurns.Count) * (slices / 2)));
        Assert.All(saved, parts => Assert.Equal(alone[^1], parts[^1]));
    }

    [Fact]
    public async Task A_snapshot_without_a_turn_is_refused_until_one_ends()
    {
        using var turns = new SnapshotTurns();
        Task BeginAsync() => turns.BeginAsync(TimeSpan.Zero, CancellationToken.None);
        await Task.WhenAll(Enumerable.Range(0, SnapshotTurns.Count).Select(_ => BeginAsync()));

        var refusal = await Assert.ThrowsAsync<RpcException>(BeginAsync);
        turns.End();

        Assert.Equal(StatusCode.ResourceExhausted, refusal.StatusCode);
        await BeginAsync();
    }

    private static async Task<EtcdPort> StartFilledAsync()
    {
        var port = await EtcdPort.StartAsync();
        for (var number = 0; number < 6; number++)
        {
            await port.PutAsync($"k{number}", new string((char)('a' + number), 1_000_000));
        }

        return port;
    }

    private static async Task<List<SnapshotResponse>> SaveAsync(EtcdPort port)
    {
        using var call = port.Maintenance.Snapshot(new SnapshotRequest());
        return await call.ResponseStream.ReadAllAsync().ToListAsync();
    }
}
