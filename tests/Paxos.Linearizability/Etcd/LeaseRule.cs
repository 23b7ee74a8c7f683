using Paxos.Linearizability.Models;
using Paxos.Store;

namespace Paxos.Linearizability.Etcd;

/// <summary>A lease that nobody revokes lives for its time, counted from the call of each grant or renewal that was acknowledged.</summary>
internal static class LeaseRule
{
    // A leader counts time in ticks, and on a busy machine it stamps a renewal while it still owes some.
    private const long SlackMicroseconds = 200_000;

    /// <param name="keysGone">The leases whose keys were seen to go, and when.</param>
    /// <returns>Null when none ended early.</returns>
    public static Verdict? Check(IReadOnlyList<StoreCall> calls, IEnumerable<(long Lease, long At)> keysGone)
    {
        var byLease = calls.ToLookup(LeaseOf);
        var denials = calls
            .Where(call => call.Result is FailedResult { Error: StoreError.LeaseNotFound } or LeaseResult { TimeToLiveSeconds: <= 0 })
            .Select(call => (Lease: LeaseOf(call), At: call.ReturnedAt));
        foreach (var (lease, at) in keysGone.Concat(denials))
        {
            var mayBeRevoked = byLease[lease].Any(call => call.InvokedAt <= at
                && call is { Operation: RevokeLeaseOperation, Outcome: not Outcome.Refused, Result: not FailedResult });
            if (!mayBeRevoked && byLease[lease].FirstOrDefault(call => Outlasts(call, at)) is { } promise)
            {
                return Verdict.Violation(Rule.LeaseTime, $"lease {lease} was gone at {at}, in spite of {promise}");
            }
        }

        return null;
    }

    private static bool Outlasts(StoreCall call, long time) => call.Result is LeaseResult { TimeToLiveSeconds: > 0 and var seconds }
        && call.InvokedAt + (seconds * 1_000_000) - SlackMicroseconds > time;

    private static long LeaseOf(StoreCall call) => call.Operation switch
    {
        GrantLeaseOperation grant => grant.Lease,
        RenewLeaseOperation renew => renew.Lease,
        RevokeLeaseOperation revoke => revoke.Lease,
        PutOperation put => put.Lease,
        _ => 0,
    };
}
