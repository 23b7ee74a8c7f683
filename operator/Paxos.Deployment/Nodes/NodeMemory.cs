using Paxos.Deployment.Resource;

namespace Paxos.Deployment.Nodes;

/// <summary>
/// Computes how large a store fits the memory limit of a learner (a node that holds the store in memory), to warn of a limit that is too
/// low for the quota. It repeats the node's own formula, and a test compares the two.
/// </summary>
public static class NodeMemory
{
    /// <summary>The text in a termination message that identifies an out-of-memory exit.</summary>
    public const string LastWords = "Out of memory";

    private const long Mebibyte = 1 << 20;

    /// <summary>
    /// The maximum store size in MiB, not counting large values, for a learner with this memory limit. Beyond it, writes are refused.
    /// </summary>
    /// <param name="spec">Adds the memory for the Combined layout's other roles and for backups; null if neither applies.</param>
    public static long StoreMebibytesWithin(long limitBytes, ClusterSpec? spec = null)
    {
        // The heap is the limit less native memory. Buffers, queues and cached log entries take shares of it, and the store may fill half
        // of what remains.
        var heap = Math.Max(limitBytes / 2, limitBytes - (48 * Mebibyte) - (limitBytes / 16));
        var bufferBudget = Math.Clamp(heap / 48, 8 * Mebibyte, 256 * Mebibyte);
        var logBytes = Math.Clamp(heap / 48, 4 * Mebibyte, 32 * Mebibyte);
        var queueBytes = Math.Min(bufferBudget, 64 * Mebibyte);
        var otherRolesBytes = spec?.IsCombined == true ? bufferBudget + queueBytes + logBytes : 0;
        var archiveBytes = spec?.Backup is null ? 0 : 32 * Mebibyte;
        var overheadBytes = (16 * Mebibyte) + (4 * queueBytes) + (3 * bufferBudget) + logBytes + otherRolesBytes + archiveBytes;
        return Math.Max(1, (heap - overheadBytes) / 2 / Mebibyte);
    }

    /// <summary>The smallest memory limit for a store of this size, in MiB, rounded up to a multiple of 64.</summary>
    public static long LimitMebibytesFor(long storeMebibytes, ClusterSpec? spec = null)
    {
        var limit = Math.Max(256, storeMebibytes / 32 * 64);
        while (StoreMebibytesWithin(limit * Mebibyte, spec) < storeMebibytes)
        {
            limit += 64;
        }

        return limit;
    }

    /// <summary>The spec path of a role's memory limit.</summary>
    public static string FieldOf(string role) => $"spec.{role}s.resources.limits.memory";

    /// <summary>Returns a warning if the learners' memory limit is too small for the quota; otherwise null.</summary>
    public static string? FindShortfall(long limitBytes, long quotaMebibytes, ClusterSpec? spec = null)
    {
        var capacity = StoreMebibytesWithin(limitBytes, spec);
        if (capacity >= quotaMebibytes)
        {
            return null;
        }

        var field = FieldOf(NodeNames.PodRoleOf(spec ?? new(), NodeNames.Learner));
        return $"writes are refused once the store reaches {capacity} MiB. Set {field} to {LimitMebibytesFor(quotaMebibytes, spec)}Mi, or "
            + $"spec.consensus.quotaMebibytes to {capacity}. Values of more than 256 bytes do not count: they are kept on disk.";
    }
}
