namespace Paxos.Protocol.Store.Engine;

/// <summary>Turns the state of an earlier store into the first one of a new cluster, the same on every learner.</summary>
public static class OriginStep
{
    // Nobody can renew a lease until a learner's first snapshot is durable. So leases get a second more for each 10 MB.
    private const long BytesPerMillisecond = 10_000;

    /// <summary>
    /// The part that takes long, for any thread. Alarms end, because they name the earlier cluster's members, and cluster time starts at 0.
    /// </summary>
    /// <param name="nextRevision">If it is above the store's revision, the store moves there and gives up its history.</param>
    /// <param name="keepsTimeLeft">Whether leases keep what they have left; otherwise each has its whole time again.</param>
    public static void Prepare(KeyValueStore store, long nextRevision, bool keepsTimeLeft)
    {
        var before = store.Current();
        store.Restore(before.Metadata with { ClusterTime = 0, Alarms = [] });
        foreach (var lease in before.Leases)
        {
            var left = keepsTimeLeft ? lease.EndsAt - before.Metadata.ClusterTime : lease.TimeToLiveSeconds * 1_000;
            store.Restore(lease with { EndsAt = left });
        }

        // Even an empty store must not stay blank, or a repeated command would begin it again.
        if (nextRevision > store.Revision || store.IsBlank)
        {
            store.KeySpace.Advance(Math.Max(nextRevision, store.Revision));
        }

        while (store.IsSweeping)
        {
            store.Sweep();
        }

        // By the content alone, because learners may have come to it from different backups.
        store.KeepsValuesApart = store.Values.Bytes > ValueLimits.ApartBytesDefault;
    }

    /// <summary>The part that depends on the batch which names the origin.</summary>
    internal static void Begin(KeyValueStore store, long clusterTime, ReadOnlyMemory<byte> tokenKey)
    {
        var prepared = store.Current();
        var state = store.Access.State;
        var access = store.Access with { State = state.IsEnabled ? state with { TokenKey = tokenKey } : state };
        store.Restore(prepared.Metadata with { ClusterTime = clusterTime, Access = access });
        var start = clusterTime + (store.Bytes / BytesPerMillisecond);
        foreach (var lease in prepared.Leases)
        {
            store.Restore(lease with { EndsAt = start + lease.EndsAt });
        }
    }
}
