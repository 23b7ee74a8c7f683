using Google.Protobuf;
using Paxos.Administration.Failures;
using Paxos.Backup.Format;
using Paxos.Backup.Origins;
using Paxos.Backup.Reading;
using Paxos.Cli.Commands;
using Paxos.Cli.Streams;
using Paxos.Consensus.Log;
using Paxos.Node.Protos.Etcd;
using Paxos.Store.Engine;

namespace Paxos.Cli.Archives;

/// <summary>An earlier state of a running cluster, rebuilt from the backup archive.</summary>
/// <param name="ClusterId">The cluster that had the state, which may be one from which the running one was restored.</param>
internal sealed record ArchivedKeys(ulong? ClusterId, StoreView State)
{
    /// <summary>The longest expected archiving lag. Even an idle cluster archives a log entry within this time.</summary>
    private static readonly TimeSpan ArchiveDelayMax = TimeSpan.FromSeconds(45);

    /// <param name="point">A time or a revision, and the history in which to start looking.</param>
    public static async Task<ArchivedKeys> ReadAsync(
        Archive archive, RestorePoint point, CommandContext context, CancellationToken cancellationToken)
    {
        var owner = await ArchiveArguments.RunAsync(context, _ => FindOwner(new HistoryCatalog(archive), point), cancellationToken);
        if (owner is not null && owner.Id.ClusterId != point.ClusterId)
        {
            var moment = point.At is { } at ? Moment.Format(at) : $"Revision {point.Revision}";
            point = point with { ClusterId = owner.Id.ClusterId, Timeline = null, Running = owner.Id };
            context.WriteWarning($"{moment} is before this cluster was restored, so the keys are those of cluster {point.ClusterId:x16}.");
        }

        return new(point.ClusterId, await ReplayAsync(archive, point, context, cancellationToken));
    }

    public IAsyncEnumerable<KeyValue> Select(KeySelection keys) => State.ListNewest()
        .Where(entry => entry.ReadWithoutValue() is { IsTombstone: false } key && keys.Contains(key.Key.Span))
        .Select(entry => entry.Read())
        .Select(key => new KeyValue
        {
            Key = UnsafeByteOperations.UnsafeWrap(key.Key),
            Value = UnsafeByteOperations.UnsafeWrap(key.Value),
            CreateRevision = key.CreateRevision,
            Lease = key.Lease,
        })
        .ToAsyncEnumerable();

    // A time or a revision before a restore belongs to the cluster from which this one was restored. Returns that cluster's newest
    // timeline among the ancestors.
    private static History? FindOwner(HistoryCatalog catalog, RestorePoint point)
    {
        var clusters = Ancestor.ListAll(catalog, catalog.Choose(point)).GroupBy(it => it.History.Id.ClusterId).ToList();
        return clusters.Where((cluster, index) => point.At is { } at
            ? cluster.Any(it => it.History.Marker?.Date <= at || it.History.Bases.Any(name => name.Date <= at))
            : cluster.Any(it => it.History.Bases.Any(name => name.Revision <= point.Revision))
                || !Precedes(point.Revision, clusters.ElementAtOrDefault(index + 1)?.First().RestoredAt))
            .FirstOrDefault()?.First().History;
    }

    // After a restore without a jump, both clusters have used the later revisions, for different writes.
    private static bool Precedes(long? revision, Origin? restore) => revision <= restore?.Revision || revision < restore?.NextRevision;

    private static async Task<StoreView> ReplayAsync(
        Archive archive, RestorePoint point, CommandContext context, CancellationToken cancellationToken)
    {
        // Wait until the archive reaches the target time. Otherwise writes just before that time would be missing, and be reverted too.
        var time = context.Environment.Time;
        var waiting = new ProgressLine(context.Environment);
        RestorePlan plan;
        while ((plan = await RunAsync(_ => RestorePlan.Make(archive, point, time.GetUtcNow()))).IsBeyondEnd)
        {
            if (time.GetUtcNow() - point.At > ArchiveDelayMax)
            {
                var end = Moment.Format(plan.History.LastWrite!.Value);
                throw CommandFailure.Rejected($"The archive ends at {end}, before the time given with --to. "
                    + "Give an earlier time, or use --to-revision.");
            }

            waiting.Show("Waiting until the archive reaches the time given with --to.");
            await Task.Delay(CommandContext.PauseAfterFailure, time, cancellationToken);
        }

        waiting.End();
        return await RunAsync(progress => Replay.Run(plan, progress, context.WriteWarning).State.Store.Snapshot());

        Task<TResult> RunAsync<TResult>(Func<WorkProgress, TResult> work) => ArchiveArguments.RunAsync(context, work, cancellationToken);
    }
}
