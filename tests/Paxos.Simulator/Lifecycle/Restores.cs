using Paxos.Backup.Origins;
using Paxos.Backup.Reading;
using Paxos.Serving.Messages;
using Paxos.Simulator.Lifecycle.Owning;

namespace Paxos.Simulator.Lifecycle;

/// <summary>Runs the real restore on the simulated object store.</summary>
internal static class Restores
{
    public static RestorePoint PointOf(RestoreSource restore) => new() { At = restore.At, ClusterId = restore.ClusterId };

    public static OriginSource SourceOf(RestoreSource restore) =>
        new(Bucket.AccessTo(restore.Archive), PointOf(restore), OriginSource.BumpDefault)
        {
            AllowsEmpty = restore.AllowsEmpty,
            JumpsByClock = true,
        };

    /// <exception cref="Backup.Storage.BackupException">The restore is refused.</exception>
    public static OriginLoaded Load(Region region, Manifest manifest, LoadOrigin request, bool isNode, Action<string> warn)
    {
        var source = SourceOf(manifest.Restore!);
        using var archive = region.Bucket.Open(manifest.Restore!.Archive, manifest.Keys, isNode);
        if (source.IsOptional && request.Decided is null && ArchiveStart.HasNothing(archive, source.Access.Location, request.ClusterId))
        {
            return OriginLoaded.CreateEmpty();
        }

        var (store, origin) = ArchiveStart.Load(archive, source, request, region.GetUtcNow(), WorkProgress.None, warn);
        var loaded = OriginSource.Offer(store, request.Decided ?? origin);
        request.Spill?.Finish();
        return loaded with { Command = loaded.Command with { TokenKey = region.DrawTokenKey() } };
    }
}
