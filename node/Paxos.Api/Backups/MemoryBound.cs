using System.Globalization;
using Grpc.Core;

namespace Paxos.Api.Backups;

/// <summary>
/// What the trailers of etcd's <c>Status</c> add where its <c>dbSizeQuota</c> comes from a learner's memory. That size assumes values like
/// those that the store has, so it says too little about a store that is still empty.
/// </summary>
/// <param name="QuotaBytes">The limit for all bytes; 0 for none.</param>
/// <param name="SmallValueBytes">The longest value that takes memory.</param>
public sealed record MemoryBound(long QuotaBytes, long SmallValueBytes)
{
    private const string QuotaTrailer = "paxos-quota-bytes";
    private const string SmallValueTrailer = "paxos-small-value-bytes";

    /// <summary>Null from etcd, from a node before 0.5.0, and where the quota is the limit.</summary>
    public static MemoryBound? From(Metadata trailers) =>
        (Read(trailers, QuotaTrailer), Read(trailers, SmallValueTrailer)) is ({ } quota, { } small) ? new(quota, small) : null;

    /// <summary>Writes it.</summary>
    public void AddTo(Metadata trailers)
    {
        trailers.Add(QuotaTrailer, QuotaBytes.ToString(CultureInfo.InvariantCulture));
        trailers.Add(SmallValueTrailer, SmallValueBytes.ToString(CultureInfo.InvariantCulture));
    }

    private static long? Read(Metadata trailers, string name) =>
        long.TryParse(trailers.GetValue(name), NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;
}
