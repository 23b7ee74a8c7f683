using Paxos.Backup.Format;
using Paxos.Backup.Storage;
using Paxos.Backup.Writing;
using Paxos.Primitives;
using Paxos.Serving.Roles;

namespace Paxos.Simulator.Lifecycle;

/// <summary>Runs the real archiver beside a real learner, for one incarnation.</summary>
internal sealed class ArchivingNode
{
    private const int StepsPerTickMax = 6;

    private readonly Region region;
    private readonly ClusterSite site;
    private readonly SimulatedProcess process;
    private readonly Learner learner;
    private bool hasSeenOthers;
    private long retryAt;

    public ArchivingNode(Region region, ClusterSite site, SimulatedProcess process, LearnerDisk disk)
    {
        this.region = region;
        this.site = site;
        this.process = process;
        learner = (Learner)process.NodeOf(Role.Learner)!;
        var manifest = site.Manifest;
        var host = new ArchiverHost(disk, manifest.Archive!, Open, region, new Prng(region.Random.NextBits()), region.Note)
        {
            RestorePoint = manifest.Restore is { } restore && restore.Archive == manifest.Archive ? Restores.PointOf(restore) : new(),
        };
        Archiver = new Archiver(host, Options with { BaseLogBytesMin = region.Pick([8 << 10, 1 << 20]) });
        region.Agenda.After(0, Tick);
    }

    /// <summary>Short times, because each simulated second costs processor time.</summary>
    public static ArchiveOptions Options { get; } =
        new() { Interval = TimeSpan.FromSeconds(1.5), RefreshInterval = TimeSpan.FromSeconds(8) };

    public Archiver Archiver { get; }

    public SimulatedProcess Process => process;

    public bool IsUp => process.NodeOf(Role.Learner) == learner;

    /// <param name="isLast">Whether the node shuts down, and uploads the rest of its log.</param>
    public void Work(bool isLast)
    {
        var learners = process.Membership!.AliveWith(Role.Learner);
        hasSeenOthers |= learners.Count > 1;
        var position = LearnerPosition.Of(learner, learners, hasSeenOthers, site.World.ReadDate!());
        foreach (var note in Archiver.Tick(position, learner.ArchiveFeed.TakeNotes()))
        {
            learner.Propose(note);
        }

        learner.KeepLogAfter(Archiver.ArchivedTo);
        try
        {
            var steps = 0;
            while (region.Agenda.Now >= retryAt && steps < StepsPerTickMax && Archiver.Step(isLast))
            {
                steps++;
            }
        }
        catch (BackupException)
        {
            retryAt = region.Agenda.Now + region.Random.Next(250, 1_500);
        }
    }

    private Archive Open() => region.Bucket.Open(site.Manifest.Archive!, site.Manifest.Keys, isNode: true);

    private void Tick()
    {
        if (!IsUp)
        {
            Archiver.Dispose();
            return;
        }

        Work(isLast: false);
        region.Agenda.After(region.Random.Next(100, 300), Tick);
    }
}
