using Paxos.Api.Files;

namespace Paxos.Node.Tests.Disk;

public sealed class MountTableTests
{
    private static readonly string[] Mounts =
    [
        "22 1 8:1 / / rw,relatime shared:1 - ext4 /dev/sda1 rw,errors=remount-ro",
        "40 22 8:17 /vol /data ro,relatime - ext4 /dev/sdb1 rw",
        "41 22 8:33 / /failed ro,relatime - ext4 /dev/sdc1 ro,errors=remount-ro",
        "42 22 8:17 /x /with\\040space ro,relatime master:3 - ext4 /dev/sdb1 rw",
        "43 40 8:49 / /data/inner rw,relatime - ext4 /dev/sdd1 rw",
    ];

    [Theory]
    [InlineData("/data", true)]
    [InlineData("/data/acceptor1", true)]
    [InlineData("/with space/x", true)]
    [InlineData("/data/inner/x", false)]
    [InlineData("/data2", false)]
    [InlineData("/failed/x", false)]
    [InlineData("/home", false)]
    public void A_mount_for_reading_is_not_taken_for_a_disk_that_became_read_only(string path, bool isSet) =>
        Assert.Equal(isSet, MountTable.IsMountedReadOnly(MountTable.Parse(Mounts), path));
}
