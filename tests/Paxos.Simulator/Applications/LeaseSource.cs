using Paxos.Primitives;
using Paxos.Store;

namespace Paxos.Simulator.Applications;

/// <summary>Makes operations on leases. Each lease is renewed, revoked and asked about once at most, so that no two are alike.</summary>
internal sealed class LeaseSource(Prng random)
{
    private readonly List<long> granted = [];
    private readonly HashSet<(Type Operation, long Lease)> made = [];

    /// <summary>A lease to put a key with, perhaps one that has ended; 0 while there is none.</summary>
    public long Draw() => granted.Count == 0 ? 0 : granted[(int)random.Next(Math.Max(0, granted.Count - 4), granted.Count - 1)];

    /// <summary>The next operation; null where a key is to be put with a lease.</summary>
    /// <param name="number">The request's: it names the lease that it grants.</param>
    public Operation? Next(int number)
    {
        var lease = Draw();
        Operation? next = random.Next(1, 10) switch
        {
            1 or 2 or 3 => new GrantLeaseOperation(number, random.Next(1, 4)),
            4 or 5 => new RenewLeaseOperation(lease),
            6 => new RevokeLeaseOperation(lease),
            7 => new TimeToLiveOperation(lease, HasKeys: true),
            _ => null,
        };
        if (lease == 0)
        {
            return new GrantLeaseOperation(number, random.Next(1, 4));
        }

        if (next is null or GrantLeaseOperation || made.Add((next.GetType(), lease)))
        {
            return next;
        }

        return null;
    }

    /// <summary>Takes note of what was granted.</summary>
    public void Learn(Operation operation, OperationResult result)
    {
        if (operation is GrantLeaseOperation grant && result is LeaseResult)
        {
            granted.Add(grant.Lease);
        }
    }
}
