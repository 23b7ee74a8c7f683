using Paxos.Backup.Format;
using Paxos.Backup.Reading;
using Paxos.Consensus.Log;
using Paxos.Primitives;
using Paxos.Store.Engine;

namespace Paxos.Simulator.Archiving;

/// <summary>The bad days of a cluster with an archive. Each begins and ends with a settled cluster.</summary>
internal sealed class ArchiveEpisodes(ArchiveWorld world, ArchiveRun run)
{
    private const long Day = 86_400_000;

    public IReadOnlyList<Action> All =>
    [
        Quiet, Turmoil, Outage, LostQuorum, WrongClocks, ArchiveAway, NewLearner, DamagedValue, DamagedArchive, DisksPutBack, Clone,
        NewCluster, Months, KeyRolledBack,
    ];

    private Prng Random => world.Random;

    private ModelCluster Cluster => run.Cluster;

    private RestoreJudge Judge => run.Judge;

    private RestorePoint Own => new() { Running = RestoreJudge.HistoryOf(Cluster, run.Uploader) };

    private void RunNoisily(long secondsMin, long secondsMax)
    {
        world.Noise = ArchiveNoise.Draw(Random);
        world.Run(Random.Next(secondsMin, secondsMax));
    }

    private void RestartAll(long seconds)
    {
        var isGraceful = Random.Chance(0.3);
        Cluster.HasQuorum = false;
        Cluster.Learners.ForEach(isGraceful ? learner => learner.Stop(seconds) : learner => learner.Crash(seconds));
        world.Run(seconds);
        Cluster.HasQuorum = true;
    }

    // An audit must have passed before a healthy archive counts.
    private void SettleAfterDamage()
    {
        run.Settle();
        run.AwaitAudit();
        Judge.IsDamageFresh = false;
        run.Settle(mayHaveGap: true);
    }

    private void BackUpNow()
    {
        var wanted = Cluster.ChosenTo.Next;
        run.RunUntil($"a backup of slot {wanted}", () =>
        {
            var uploader = Cluster.Learners.Find(learner => learner.Archiver?.Progress.IsUploader == true)?.Archiver;
            uploader?.RequestBase(wanted);
            return uploader?.Progress.Bases.Any(name => name.Slot >= wanted) == true;
        });
    }

    private void Quiet()
    {
        world.Run(15);
        var others = Cluster.Learners.Except([run.Uploader]).ToList();
        var before = others.Sum(learner => learner.Requests);
        BackUpNow();
        world.Run(60);
        if (others.Contains(run.Uploader) || (!world.Objects.IsFolder && others.Sum(learner => learner.Requests) > before))
        {
            throw new ViolationException("archive-uploader", "H1: a learner that the log does not name has turned to the archive");
        }
    }

    private void Turmoil()
    {
        var skipsLog = Cluster.Learners.Count > 1 && Random.Chance(0.5);
        world.Noise = ArchiveNoise.Draw(Random) with { SlowCall = 0.05, SkippedLog = skipsLog ? 0.5 : 0 };
        for (var count = Random.Next(3, 12); count > 0; count--)
        {
            Cluster.Learners.ForEach(learner => learner.Archiver?.RequestBase(Random.Chance(0.5) ? Cluster.ChosenTo : Slot.None));
            world.Run(15);
        }

        run.Settle(mayHaveGap: skipsLog);
    }

    private void Outage()
    {
        RunNoisily(1, 20);
        RestartAll(Random.Next(3, 90));
        RunNoisily(1, 20);
        run.Settle();
    }

    private void LostQuorum()
    {
        world.Run(Random.Next(1, 10));
        var own = Own;
        Cluster.HasQuorum = false;
        if (Cluster.Learners.Count > 1 && Random.Chance(0.5))
        {
            run.Uploader.Crash(seconds: 60);
        }

        world.Run(50);
        if (Judge.Restore(own)?.State.Store.Revision != Cluster.Log[^1].Revision)
        {
            throw new ViolationException("archive-progress", "without a quorum, the learners do not upload what they have applied");
        }

        Cluster.HasQuorum = true;
        run.Settle();
    }

    private void WrongClocks()
    {
        world.Counters.WrongClocks++;
        var clocks = Random.Chance(0.5) ? Cluster.Clocks : [Cluster.Clocks[0]];
        Judge.AreDatesWrong = clocks.Count == Cluster.Clocks.Count;
        Judge.MayRefuseDates |= Judge.AreDatesWrong;
        long[] sizes = [40_000, 3_600_000, Day, 30 * Day];
        foreach (var error in new[] { sizes[Random.Next(0, sizes.Length - 1)] * (Random.Chance(0.5) ? 1 : -1), 0 })
        {
            clocks.ForEach(clock => clock.ErrorMilliseconds = error);
            if (Random.Chance(0.4))
            {
                RestartAll(Random.Next(1, 5));
            }

            world.Run(Random.Next(3, Random.Chance(0.5) ? 10 : 80));
        }

        run.Settle();
        Judge.AreDatesWrong = false;
    }

    private void ArchiveAway()
    {
        var overflows = Random.Chance(0.4);
        world.Objects.IsUnmounted = world.Objects.IsFolder;
        world.Objects.IsAway = !world.Objects.IsFolder;
        Cluster.Learners.ForEach(learner => learner.KeepsBacklog = !overflows);
        RunNoisily(10, 120);
        world.Objects.IsUnmounted = world.Objects.IsAway = false;
        Cluster.Learners.ForEach(learner => learner.KeepsBacklog = true);
        RunNoisily(1, 40);
        run.Settle(mayHaveGap: overflows);
    }

    private void NewLearner()
    {
        var emptied = Random.Chance(0.5) ? run.Uploader : Cluster.Learners[0];
        world.Objects.IsAway = true;
        world.Run(Random.Next(20, 60));
        emptied.Crash(Random.Next(0, 5));
        emptied.Files = new LearnerFiles();
        emptied.SkipsLog = Cluster.Learners.Count > 1;
        world.Run(Random.Next(1, 30));
        world.Objects.IsAway = false;
        run.Settle();
    }

    private void DamagedValue()
    {
        var struck = Random.Chance(0.5) ? Cluster.Learners : [run.Uploader];
        foreach (var learner in struck)
        {
            learner.HasDamagedValue = true;
            learner.IsRepairable = struck.Count == Cluster.Learners.Count;
        }

        BackUpNow();
        struck.ForEach(learner => learner.HasDamagedValue = false);
        run.Settle();
    }

    private void DamagedArchive()
    {
        world.Counters.DamagedArchives++;
        Judge.IsDamageFresh = Judge.MayFindDamage = true;
        var own = Own;
        var names = world.Objects.Names.Where(name => name.StartsWith(own.Running!.Value.Folder, StringComparison.Ordinal)).ToList();
        string[] kinds = ["/log/", "/log/", "/bases/", "/backups/", "/labels/"];
        var kind = kinds[Random.Next(0, kinds.Length - 1)];
        var victims = names.Where(name => name.Contains(kind, StringComparison.Ordinal)).TakeLast((int)Random.Next(1, 4)).Take(1).ToList();
        world.Note("judge", $"strikes {victims.FirstOrDefault()}");
        if (Random.Chance(0.2))
        {
            names.ForEach(world.Objects.Lose);
            world.Run(world.Objects.IsFolder ? 20 : 0);
            run.Uploader.Archiver!.Reinitialize();
            world.Run(12);
        }
        else if (Random.Chance(0.5))
        {
            victims.ForEach(world.Objects.Lose);
        }
        else
        {
            victims.ForEach(world.Objects.FlipBit);
            Judge.Verify(own);
        }

        RunNoisily(1, 30);
        SettleAfterDamage();
    }

    // Each learner reads the key file at another time, so backups and overlapping segments mix both keys.
    private void KeyRolledBack()
    {
        Judge.FormerKeys.Add([.. Enumerable.Repeat((byte)Judge.FormerKeys.Count, 32)]);
        world.Keys = new([Judge.FormerKeys[^1], null]);
        RunNoisily(1, 90);
        Judge.IsDamageFresh = true;
        world.Keys = ArchiveKeys.None;
        RunNoisily(1, 30);
        SettleAfterDamage();
    }

    private void DisksPutBack()
    {
        world.Counters.CopiedClusters++;
        var copy = new ModelCluster(Cluster);
        RunNoisily(1, 90);
        run.Replace(() => copy, continuesIt: true);
        world.Objects.IsAway = Random.Chance(0.3);
        RunNoisily(1, 100);
        world.Objects.IsAway = false;
        run.Settle(mayHaveGap: true);
    }

    private void Clone()
    {
        world.Counters.CopiedClusters++;
        Judge.IsDamageFresh = Judge.MayFindDamage = Judge.MayBeAmbiguous = true;
        var clone = new ModelCluster(Cluster);
        world.Run(Random.Chance(0.5) ? 0 : Random.Next(1, 30));
        world.Clusters.Add(clone);
        RunNoisily(1, 60);
        SettleAfterDamage();
        Judge.CheckSettled(clone);
        clone.EndedAt = world.Now;
    }

    // Without a restore it is the blank cluster that GitOps makes, or the result of a rescue.
    private void NewCluster()
    {
        var own = Own;
        var isRestored = Random.Chance(0.6);
        RunNoisily(1, 20);
        run.Replace(() => new ModelCluster(world, isRestored ? Restore(own) : null), isRestored);
        world.Run(Random.Next(1, 30));
        run.Settle(mayHaveGap: true);

        // The learner that knows of the restore may just have come back.
        world.Run(10);
        if (run.Uploader.Archiver!.Progress.Record.OtherCluster == 0 && !isRestored)
        {
            throw new ViolationException("restored-history", "H5: a blank cluster says nothing of the backups in its archive");
        }
    }

    private (KeyValueStore, Origin) Restore(RestorePoint point)
    {
        var state = Judge.Restore(point)?.State ?? throw new ViolationException("archive-health", "H6: a lost cluster cannot be restored");
        var origin = new Origin(Cluster.Id, state.AppliedTo, state.Store.Revision, state.Hash.Value, state.Store.Revision + 1_000_000);
        OriginStep.Prepare(state.Store, origin.NextRevision, keepsTimeLeft: false);
        return (state.Store, origin);
    }

    private void Months()
    {
        world.Counters.AgedArchives++;
        Cluster.WriteRate = 0.6;
        var stride = (long)world.Options.Keep.TotalMilliseconds / 2;
        for (var count = Random.Next(7, 10); count > 0; count--)
        {
            world.Step(stride);
            world.Run(20);
        }

        run.Settle();
        using var archive = world.Open();
        var history = archive.Of(Own.Running!.Value);
        var oldest = history.ListSegments(Slot.None).First().Last;
        if (world.Now - Cluster[Slot.Min(oldest, history.ListBases()[0].Slot)].Time > 6 * stride)
        {
            throw new ViolationException("archive-retention", $"H7: slot {oldest} is kept for three times {world.Options.Keep}");
        }
    }
}
