using Paxos.Backup.Storage;
using Paxos.Backup.Writing;
using Paxos.Consensus.Log;

namespace Paxos.Node.Tests.Archiving;

/// <summary>A stale survivor watches the archive of <see cref="majority"/>.</summary>
public sealed class ArchiveWatchTests : IDisposable
{
    private readonly MemoryObjects objects = new();
    private readonly ScriptedLearner majority = new();
    private readonly Archiver uploader;
    private readonly ArchiveWatch watch;
    private Slot appliedTo;
    private bool isReachable = true;

    public ArchiveWatchTests()
    {
        uploader = majority.NewArchiver(() => objects.Open());
        majority.Write(15, uploader);
        appliedTo = majority.AppliedTo;
        watch = new ArchiveWatch(
            () => isReachable ? objects.Open() : throw new BackupException("No route."),
            majority.ClusterId,
            majority.Options.Interval,
            majority.Clock);
    }

    public void Dispose()
    {
        uploader.Dispose();
        objects.Dispose();
    }

    [Fact]
    public void An_archive_grows_until_a_serving_cluster_would_have_uploaded_again()
    {
        Assert.Equal([ArchiveMotion.Watched, ArchiveMotion.Growing], Pass(120, writes: true));
        Assert.Equal([ArchiveMotion.Growing], Pass(25, writes: false));
        Assert.Equal([ArchiveMotion.Growing, ArchiveMotion.Still], Pass(25, writes: false));
        Assert.Equal(uploader.ArchivedTo.Number, watch.End.Slot);
    }

    [Fact]
    public void What_the_survivor_uploads_itself_is_no_sign_of_a_majority()
    {
        appliedTo = new Slot(1_000_000);

        Assert.Equal([ArchiveMotion.Watched], Pass(30, writes: true));
        Assert.Equal([ArchiveMotion.Watched, ArchiveMotion.Still], Pass(50, writes: false));
    }

    [Fact]
    public void A_short_outage_of_the_archive_hides_no_growth_and_a_long_one_blocks_no_recovery()
    {
        Pass(30, writes: true);
        isReachable = false;

        Assert.Equal([ArchiveMotion.Growing], Pass(20, writes: true));
        Assert.Equal([ArchiveMotion.Growing, ArchiveMotion.Unknown], Pass(30, writes: true));
        Assert.Equal("No route.", watch.End.Failure);

        isReachable = true;
        Assert.Equal(ArchiveMotion.Growing, Pass(4, writes: true)[^1]);
    }

    private List<ArchiveMotion> Pass(int seconds, bool writes)
    {
        List<ArchiveMotion> seen = [];
        for (var second = 0; second < seconds; second++)
        {
            if (writes)
            {
                majority.Write(1, uploader);
            }
            else
            {
                majority.Wait(TimeSpan.FromSeconds(1));
            }

            watch.Step(appliedTo);
            if (seen.Count == 0 || seen[^1] != watch.End.Motion)
            {
                seen.Add(watch.End.Motion);
            }
        }

        return seen;
    }
}
