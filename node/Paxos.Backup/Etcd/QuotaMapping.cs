using Google.Protobuf;
using Paxos.Node.Protos;
using Paxos.Store;

namespace Paxos.Backup.Etcd;

/// <summary>Converts prefix quotas to and from the protobuf message that the API and snapshot files use.</summary>
public static class QuotaMapping
{
    public static Quota ToWire(this PrefixQuota quota, long usedBytes = 0) => new()
    {
        Prefix = ByteString.CopyFrom(quota.Prefix.Span),
        LimitBytes = quota.BytesMax,
        UsedBytes = usedBytes,
        Managed = quota.IsManaged,
    };

    public static PrefixQuota FromWire(this Quota quota) => new(quota.Prefix.Memory, quota.LimitBytes) { IsManaged = quota.Managed };
}
