using System.Globalization;
using Grpc.Core;

namespace Paxos.Api.Backups;

/// <summary>
/// Extra limits, sent in the gRPC trailers of etcd's <c>Status</c> when <c>dbSizeQuota</c> is derived from a learner's memory. That figure
/// assumes values like those already stored, so it is not enough to tell what fits into an empty store.
/// </summary>
/// <param name="QuotaBytes">The quota on the store's total size, in memory and on disk; 0 for no quota.</param>
/// <param name="SmallValueBytes">The size of the largest value that is kept in memory.</param>
public sealed record MemoryBound(long QuotaBytes, long SmallValueBytes)
{
    private const string QuotaTrailer = "paxos-quota-bytes";
    private const string SmallValueTrailer = "paxos-small-value-bytes";

    /// <summary>Reads the limits. Null if the server is etcd or older than 0.5.0, or is limited by its quota, not by memory.</summary>
    public static MemoryBound? From(Metadata trailers) =>
        (Read(trailers, QuotaTrailer), Read(trailers, SmallValueTrailer)) is ({ } quota, { } small) ? new(quota, small) : null;

    /// <summary>Adds these limits to a response's trailers.</summary>
    public void AddTo(Metadata trailers)
    {
        trailers.Add(QuotaTrailer, QuotaBytes.ToString(CultureInfo.InvariantCulture));
        trailers.Add(SmallValueTrailer, SmallValueBytes.ToString(CultureInfo.InvariantCulture));
    }

    private static long? Read(Metadata trailers, string name) =>
        long.TryParse(trailers.GetValue(name), NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;
}
