using Paxos.Backup.Reading;
using Paxos.Backup.Writing;
using Paxos.Primitives;
using Paxos.Simulator.Running;

namespace Paxos.Simulator.Archiving;

/// <summary>An archive lives through some <see cref="ArchiveEpisodes"/>. After each it must become healthy by itself.</summary>
internal sealed class ArchiveRun : ISeededRun
{
    private const long SettleSecondsMax = 600;

    private readonly ArchiveWorld world;
    private readonly RunOptions options;

    public ArchiveRun(ulong seed, RunOptions options, Trace trace)
    {
        this.options = options;
        world = new ArchiveWorld(new Prng(seed), trace);
        Judge = new RestoreJudge(world);
        Cluster = new ModelCluster(world);
        world.Clusters.Add(Cluster);
        world.AfterStep = () =>
        {
            if (world.Random.Chance(0.02))
            {
                Judge.CheckSample();
            }
        };
    }

    public RestoreJudge Judge { get; }

    /// <summary>The one that the episodes strike.</summary>
    public ModelCluster Cluster { get; private set; }

    /// <summary>Of a settled cluster.</summary>
    public ModelLearner Uploader => Cluster.Learners.Single(learner => learner.Archiver!.Progress.IsUploader);

    public Counters Counters => world.Counters;

    public string Layout => $"{Cluster.Learners.Count} learners, {(world.Objects.IsFolder ? "a folder" : "a bucket")}, {world.Options}";

    /// <summary>Here these are episodes.</summary>
    public int Operations { get; private set; }

    public void Run()
    {
        var episodes = new ArchiveEpisodes(world, this).All;
        world.Noise = ArchiveNoise.Draw(world.Random);
        world.Run(world.Random.Next(5, 40));
        Settle(mayHaveGap: true);
        var count = Math.Min(world.Random.Next(2, 4), options.OperationsMax);
        while (Operations < count)
        {
            Operations++;
            var episode = episodes[(int)world.Random.Next(0, episodes.Count - 1)];
            Cluster.WriteRate = world.Random.Chance(0.2) ? 0.03 : 0.6;
            world.Note("judge", $"episode {episode.Method.Name}");
            episode();
            Judge.CheckSettled(Cluster);
        }

        if (world.Clusters.Count > 1)
        {
            AbandonOtherHistories();
        }
        else if (Cluster.Learners.Count > 1)
        {
            OvertakeUploader();
        }
    }

    /// <summary>Ends the cluster, and starts another one after a while.</summary>
    public void Replace(Func<ModelCluster> create, bool continuesIt)
    {
        Cluster.EndedAt = world.Now;
        Cluster.IsReplaced = continuesIt;
        world.Run(world.Random.Next(1, 90));
        Cluster = create();
        world.Clusters.Add(Cluster);
    }

    /// <summary>Ends the background faults. Each cluster must get one uploader, and an archive that has all that is chosen now.</summary>
    /// <param name="mayHaveGap">Whether the episode excuses times that cannot be restored.</param>
    public void Settle(bool mayHaveGap = false)
    {
        world.Noise = ArchiveNoise.None;
        world.Note("judge", "settling");
        foreach (var cluster in world.Clusters.Where(cluster => cluster.EndedAt is null))
        {
            var chosen = cluster.ChosenTo;
            RunUntil($"an archive beyond slot {chosen}", () =>
                cluster.Learners.TrueForAll(it => it.CurrentSince < world.Now && it.Archiver?.Progress.Tail is { Base: not null } tail
                    && tail.End > chosen && it.ReportsCurrent)
                && cluster.Learners.Count(it => it.Archiver!.Progress.IsUploader) == 1);
        }

        Judge.WholeSince = mayHaveGap ? world.Now : Judge.WholeSince;
    }

    public void AwaitAudit() => world.Run((long)(world.Options.RefreshInterval + (2 * world.Options.Interval)).TotalSeconds);

    public void RunUntil(string what, Func<bool> condition)
    {
        for (var limit = world.Now + (SettleSecondsMax * 1_000); !condition(); world.Run(1))
        {
            if (world.Now > limit)
            {
                var states = world.Clusters.Where(cluster => cluster.EndedAt is null).SelectMany(cluster => cluster.Learners)
                    .Select(it => $"{it.Title} follows {it.Archiver?.Progress.Record.Uploader}: {it.Archiver?.EvaluateHealth().Sentence}");
                throw new ViolationException("archive-progress", $"waited {SettleSecondsMax} s for {what}. {string.Join(' ', states)}");
            }
        }
    }

    // A learner that stops uploads what the lagging uploader has not applied yet. Random faults rarely line up like this.
    private void OvertakeUploader()
    {
        Settle();
        var uploader = Uploader;
        var history = RestoreJudge.HistoryOf(Cluster, uploader);
        uploader.Lag(seconds: 10);
        world.Run(4);
        Cluster.Learners.First(learner => learner != uploader).Stop(seconds: 10);
        uploader.Crash(seconds: 0);
        world.Run(15);
        Settle();
        if (RestoreJudge.HistoryOf(Cluster, Uploader) != history)
        {
            throw new ViolationException("archive-window", $"H2: {uploader.Title} has begun a timeline, although it only lagged");
        }
    }

    private void AbandonOtherHistories()
    {
        AwaitAudit();
        RunUntil("a healthy archive after its advice was followed", () =>
        {
            var health = Cluster.Learners[0].Archiver!.EvaluateHealth();
            if (health.Verdict is { Advice: ArchiveAdvice.AbandonOther, Other: { } other, History: var own })
            {
                using var archive = world.Open();
                Abandonment.Abandon(archive, other, own, isForced: false);
            }

            return health.IsHealthy;
        });
        Judge.CheckAutomaticRecovery(Cluster);
    }
}
