using Paxos.Api.Files;
using Paxos.Node.Hosting;

namespace Paxos.Node.Tests.Hosting;

public sealed class UnusedVolumeTests
{
    private const string Layer = "1 0 0:40 / / rw,relatime - overlay overlay rw,lowerdir=/l";
    private const string Named = "/var/lib/docker/volumes/store/_data";

    [Theory]
    [InlineData("/default.etcd", "default.etcd", "/default.etcd")]
    [InlineData("/data.etcd", "data.etcd", "/data.etcd")]
    [InlineData("/state", "state/one", "/state/one")]
    [InlineData("/bitnami/etcd", "default.etcd", "/bitnami/etcd")]
    [InlineData("/bitnami", "/tmp/store", "/bitnami")]
    [InlineData("/bitnami/etcd/data", "default.etcd", "/bitnami/etcd/data")]
    [InlineData("/var/lib/etcd", "/default.etcd", "/var/lib/etcd")]
    [InlineData("/bitnami/postgresql", "default.etcd", null)]
    [InlineData("/var/lib/postgresql/data", "default.etcd", null)]
    [InlineData("/home/paxos/cache", "default.etcd", null)]
    [InlineData("/data", "/tmp/store", null)]
    [InlineData("/var/lib/etcd", "default.etcd", null)]
    [InlineData("/etcd-data", "/etcd-data/one", null)]
    [InlineData("/etcd-backups", "default.etcd", null)]
    [InlineData("/etc/etcd", "default.etcd", null)]
    [InlineData("/opt/bitnami/etcd/conf", "default.etcd", null)]
    [InlineData("/workspace", "default.etcd", null)]
    public void A_store_on_the_layer_is_refused_beside_a_volume_for_data(string point, string data, string? meant) =>
        Assert.Equal(meant, Find(data, $"2 1 8:1 {Named} {point} rw,relatime master:1 - ext4 /dev/sda1 rw"));

    [Theory]
    [InlineData($"2 1 8:1 {Named} /bitnami ro - ext4 /dev/sda1 rw")]
    [InlineData("2 1 0:50 / /bitnami rw - tmpfs tmpfs rw")]
    [InlineData("2 1 8:1 /volumes/0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef/_data /bitnami rw - ext4 /dev/sda1 rw")]
    [InlineData($"2 1 8:1 {Named} /bitnami rw - ext4 /dev/sda1 rw", "3 1 0:50 / /var/lib/etcd rw - tmpfs tmpfs rw")]
    public void Other_mounts_are_no_obstacle(params string[] lines) => Assert.Null(Find("default.etcd", lines));

    [Fact]
    public void A_container_without_a_volume_starts() => Assert.Null(Find("default.etcd"));

    [Fact]
    public void Outside_the_image_a_relative_folder_is_where_etcd_has_it() => Assert.Null(UnusedVolume.Find(
        MountTable.Parse([Layer, $"2 1 8:1 {Named} /data rw - ext4 /dev/sda1 rw"]), "data", "/builds/app/data"));

    private static string? Find(string data, params string[] lines) => UnusedVolume.Find(
        MountTable.Parse([Layer, .. lines]), data, Path.GetFullPath(data, "/var/lib/etcd"));
}
