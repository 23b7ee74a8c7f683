using Google.Protobuf;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Etcd.Tests.Differential;

/// <summary>Takes out of an answer what two servers cannot agree on: who they are, and what the time has done meanwhile.</summary>
internal static class Comparable
{
    /// <summary>The answer to compare.</summary>
    public static Answer ToAnswer(IMessage response)
    {
        var header = (ResponseHeader?)response.Descriptor.FindFieldByName("header").Accessor.GetValue(response);
        var revision = header?.Revision ?? 0;
        Strip(header);
        switch (response)
        {
            case LeaseTimeToLiveResponse lease:
                // The rest depends on the time, but is positive for an existing lease and at most its TTL.
                lease.TTL = lease.TTL > 0 && lease.TTL <= lease.GrantedTTL ? lease.GrantedTTL : lease.TTL;
                Sort(lease.Keys, key => Convert.ToHexString(key.Span));
                break;
            case LeaseLeasesResponse list:
                // etcd sorts by the time of expiry.
                Sort(list.Leases, lease => lease.ID);
                break;
        }

        return new Answer(MessageText.Format(response), IsError: false, revision);
    }

    /// <summary>Takes the ids out of a header.</summary>
    public static void Strip(ResponseHeader? header)
    {
        if (header is not null)
        {
            header.ClusterId = 0;
            header.MemberId = 0;
            header.RaftTerm = 0;
        }
    }

    private static void Sort<T, TKey>(Google.Protobuf.Collections.RepeatedField<T> field, Func<T, TKey> key)
    {
        var sorted = field.OrderBy(key).ToArray();
        field.Clear();
        field.AddRange(sorted);
    }
}
