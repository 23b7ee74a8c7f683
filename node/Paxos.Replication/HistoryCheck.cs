using Paxos.Primitives.Modes;
using Paxos.Store;

namespace Paxos.Replication;

/// <summary>Reads those of a few keys that exist, in their order.</summary>
/// <param name="Revision">0 for the newest. Only that read is linearizable, so a replica serves the others without its source.</param>
public sealed record ReadSourceKeys(IReadOnlyList<ReadOnlyMemory<byte>> Keys, long Revision) : SourceCall<SourcePage>;

/// <summary>
/// Checks that the source's history continues the replica's, and stops the replication if it does not (rule Y10 in protocol.md). A restore
/// loses the newest writes, so the keys that changed last are compared. The last revision alone may be a heartbeat that both have.
/// </summary>
internal sealed class HistoryCheck(FeederContext context, FeederWorker worker)
{
    /// <summary>After the check: whether anything may be taken from the source.</summary>
    public bool HasPassed { get; private set; }

    /// <summary>After the check: whether the source still had the replica's revision or the next, and the keys agreed there.</summary>
    public bool IsConclusive { get; private set; }

    /// <summary>The check between reading the users and writing them, because the source may have been restored unnoticed.</summary>
    /// <param name="version">The result of <see cref="ReadUsersVersion"/>.</param>
    public IEnumerable<FeederCall> RunForUsers((ulong Version, bool IsExact) version)
    {
        // A larger version is a hash from etcd 3.4. The lowest bit says whether authentication is enabled.
        var own = context.State.Users.Version;
        var hasGoneBack = version.IsExact && own <= uint.MaxValue && version.Version / 2 < own / 2;
        return hasGoneBack && worker.Tenure.Report.Kind == SourceKind.Etcd
            ? [worker.Stop(ReplicaCondition.SourceRestored, context.Revision)]
            : Run();
    }

    public IEnumerable<FeederCall> Run()
    {
        HasPassed = context.State.Stage == ReplicaStage.Copying;
        if (HasPassed)
        {
            yield break;
        }

        var own = new StoreCall(new ReadRecentKeys());
        yield return own;
        var revision = own.Result.Revision;
        var recent = own.Result.Summaries!.Keys;
        foreach (var readAt in new[] { revision, revision + 1, 0 })
        {
            var read = new ReadSourceKeys([.. recent.Select(it => it.Entry.Key)], readAt);
            yield return read;
            if (read.Result.IsCompacted)
            {
                continue;
            }

            if (KeyPair.Join(recent, read.Result.Keys).Any(pair => pair.Conflicts(revision, isSourceLater: readAt != revision)))
            {
                yield return worker.Stop(ReplicaCondition.SourceRestored, revision);
                yield break;
            }

            // Across a gap, a few keys prove little. But a resynchronization has compared all, and a locked standby serves nobody, not
            // even its administrator, until it has the users.
            IsConclusive = readAt != 0;
            HasPassed = IsConclusive || context.State.Fault is not null || context.State.IsLocked;
            yield break;
        }
    }
}
