using System.Globalization;
using Grpc.Core;

namespace Paxos.Api.Backups;

/// <summary>
/// Tells a client the limits that it needs to predict whether data, such as the writes of an undo, fits into the store. They are sent as
/// gRPC trailers of etcd's <c>Status</c> when a replica's (learner's) memory would fill up before the configured quota is reached.
/// </summary>
/// <remarks>
/// Small values stay in memory, while large ones can move to disk, so the capacity depends on the sizes of the values. The response's
/// <c>dbSizeQuota</c> is then only an estimate from the values already stored, which says little about an empty store.
/// </remarks>
/// <param name="QuotaBytes">The quota on the store's total size, in memory and on disk; 0 for no quota.</param>
/// <param name="SmallValueBytes">The size of the largest value that is kept in memory.</param>
public sealed record MemoryBound(long QuotaBytes, long SmallValueBytes)
{
    private const string QuotaTrailer = "paxos-quota-bytes";
    private const string SmallValueTrailer = "paxos-small-value-bytes";

    /// <summary>Reads the limits. Null if the server is etcd, or is limited by its quota, not by memory.</summary>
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
