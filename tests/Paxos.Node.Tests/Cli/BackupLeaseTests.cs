using Google.Protobuf;
using Paxos.Api.Backups;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Node.Tests.Cli;

public sealed class BackupLeaseTests
{
    [Fact]
    public void A_key_whose_lease_is_missing_is_kept_and_one_whose_lease_has_ended_is_not()
    {
        using var file = File.OpenHandle(Path.GetTempFileName(), FileMode.Open, FileAccess.ReadWrite, options: FileOptions.DeleteOnClose);
        RandomAccess.Write(file, [1, 2, 3], 0);
        var index = new BackupIndex(bytes => new KeyValue { Key = ByteString.CopyFrom(bytes), Lease = bytes[0] })
        {
            Bytes = 3,
            KeepsOrphans = true,
        };
        foreach (var lease in new byte[] { 1, 2, 3 })
        {
            index.Keys[ByteString.CopyFrom(lease)] = new SavedKey(new FileRegion(file, lease - 1, 1), lease);
        }

        index.AddLease(new() { Id = 1, GrantedSeconds = 60 });
        index.AddLease(new() { Id = 2, GrantedSeconds = 0 });

        Assert.Equal([(1, 1), (3, 0)], index.ReadPairs().Select(pair => ((int)pair.Key[0], pair.Lease)));
        Assert.Equal(2, index.DescribeOmissions().Count());
    }
}
