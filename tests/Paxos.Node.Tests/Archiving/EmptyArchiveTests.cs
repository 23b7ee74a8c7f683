using Microsoft.AspNetCore.Http;
using Paxos.Api.Files;
using Paxos.Backup.Origins;
using Paxos.Backup.Reading;
using Paxos.Backup.Storage;
using Paxos.Consensus.Log;
using Paxos.Node.Tests.Disk;
using Paxos.Serving.Messages;

namespace Paxos.Node.Tests.Archiving;

/// <summary>What counts as the first day.</summary>
public sealed class EmptyArchiveTests : IDisposable
{
    private const string Marker = EmptyArchive.Marker;

    private readonly ScratchFolder folder = new();

    public void Dispose() => folder.Dispose();

    [Fact]
    public void A_marked_folder_with_nothing_of_another_cluster_is_empty()
    {
        Create(Marker, "lost+found/1", ".snapshot/1", "cluster-00000000000000aa/log/1", "cluster-00000000000000aa-0000000b/log/1");

        Assert.Equal(Origin.Empty, Load(folder.Path));
    }

    [Fact]
    public void A_cluster_that_was_lost_before_its_first_write_leaves_nothing_to_restore()
    {
        Create(Marker, "cluster-00000000000000bb/credentials/1");

        Assert.Equal(Origin.Empty, Load(folder.Path));
    }

    [Theory]
    [InlineData("", "no volume is mounted there")]
    [InlineData("/absent", "does not exist")]
    [InlineData("#revision=7", "has no backup", Marker)]
    [InlineData("", "has no backup", Marker, "cluster-00000000000000bb/log/1")]
    [InlineData("", "has no backup", Marker, "orders/cluster-00000000000000bb/log/1")]
    public void A_folder_that_leaves_a_doubt_begins_nothing(string suffix, string words, params string[] files)
    {
        Create(files);

        Assert.Contains(words, Assert.Throws<BackupException>(() => Load(folder.Path + suffix)).Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_bucket_is_empty_only_by_a_listing()
    {
        await using var s3 = new FaultyGateway(context =>
            context.Response.WriteAsync("<ListBucketResult><IsTruncated>false</IsTruncated></ListBucketResult>"));
        var url = $"s3://bucket/orders?endpoint={s3.Endpoint}";
        Assert.Equal(Origin.Empty, Load(url));

        foreach (var prefix in new[] { "orders ", " orders", "orders\r", "team /orders", "orders/ " })
        {
            var refusal = Assert.Throws<BackupException>(() => Load($"s3://bucket/{prefix}?endpoint={s3.Endpoint}"));
            Assert.Contains($"'{prefix}/'", refusal.Message, StringComparison.Ordinal);
        }

        foreach (var fault in new[] { FaultyGateway.Refuse(404, "NoSuchBucket"), FaultyGateway.Refuse(403, "No"), _ => Task.CompletedTask })
        {
            s3.Always = fault;
            Assert.Throws<BackupException>(() => Load(url));
        }
    }

    [Theory]
    [InlineData(true, @"2 1 0:50 / /srv/my\040backups rw")]
    [InlineData(true, @"2 1 8:1 /@/volumes/7 /srv/my\040backups rw")]
    [InlineData(true, @"2 1 0:50 / /srv/my\040backups ro", @"3 2 0:50 / /srv/my\040backups rw")]
    [InlineData(false, @"2 1 8:1 /@/srv/my\040backups /srv/my\040backups rw")]
    [InlineData(false, "2 1 8:2 / /srv rw")]
    public void A_folder_that_is_mounted_on_itself_has_no_volume(bool hasVolume, params string[] mounts)
    {
        var table = MountTable.Parse(mounts.Prepend("1 0 8:1 /@ / rw").Select(line => $"{line} - btrfs /dev/sda1 rw"));

        Assert.Equal(hasVolume, MountTable.HasVolume(table, "/srv/my backups"));
    }

    private static Origin Load(string text)
    {
        var (location, point) = OriginSource.Parse(text);
        var source = new OriginSource(new(location), point, Bump: 0) { AllowsEmpty = true };
        var request = new LoadOrigin(Decided: null) { ClusterId = 0xaa };
        return source.Load(request, ReadVariable, new WorkProgress(_ => { }), _ => { }, default).Command.Origin;

        static string? ReadVariable(string name) => name is "AWS_ACCESS_KEY_ID" or "AWS_SECRET_ACCESS_KEY" or "HOME" ? "none" : null;
    }

    private void Create(params string[] files)
    {
        foreach (var path in files.Select(file => folder.Sub(file)))
        {
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            File.WriteAllText(path, "");
        }
    }
}
