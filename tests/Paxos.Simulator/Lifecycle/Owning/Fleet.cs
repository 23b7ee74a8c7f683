using Paxos.Primitives;
using Paxos.Primitives.Modes;

namespace Paxos.Simulator.Lifecycle.Owning;

/// <summary>The owner's clusters. Every action goes through here, for the checkers, which look whenever time passes.</summary>
internal sealed class Fleet
{
    // The stated lag leaves out a probe's interval and two heartbeats.
    private static readonly TimeSpan LagPrecision = TimeSpan.FromSeconds(4);

    private readonly Prng random;
    private readonly List<KnownCluster> clusters = [];
    private readonly SortedSet<string> cutOff = new(StringComparer.Ordinal);

    public Fleet(IDeployment deployment, Prng random)
    {
        this.random = random;
        Deployment = deployment;
        Writes = new WriteChecker(deployment);
        Access = new AccessChecker(deployment);
        Recovery = new RecoveryChecker(deployment, Writes, random);
    }

    public IDeployment Deployment { get; }

    public WriteChecker Writes { get; }

    public AccessChecker Access { get; }

    public RecoveryChecker Recovery { get; }

    /// <summary>The site to which the applications' address leads.</summary>
    public string PrimarySite { get; set; } = "";

    public KnownCluster Primary => At(PrimarySite)!;

    /// <summary>The clusters that still have their folders.</summary>
    public List<KnownCluster> Present => clusters.FindAll(cluster => !cluster.IsLost);

    /// <summary>Every cluster that there has been, oldest first.</summary>
    public IReadOnlyList<KnownCluster> All => clusters;

    public string? FreeSite => Sites.Ours.FirstOrDefault(site => At(site) is null);

    public KnownCluster? At(string? site) => clusters.Find(cluster => cluster.Site == site && !cluster.IsLost);

    /// <summary>Starts a site, or restarts it with other settings.</summary>
    public KnownCluster Start(string site, Manifest manifest)
    {
        if (At(site) is not { } cluster)
        {
            var archived = Recovery.FindPromise(manifest.Archive);
            cluster = new KnownCluster(site, Deployment.Now) { Archived = archived, Owed = archived };
            clusters.Add(cluster);
        }

        if (cluster.Lineage is null && AsksForOtherState(cluster, manifest))
        {
            cluster.Owed = null;
            Recovery.ForgetPromise(manifest.Archive);
        }

        Stop(cluster, isGraceful: true);
        Deployment.Note($"starts {site}: {manifest}");
        var mustWait = cluster.Successor == cluster.Partner || manifest.Source == cluster.Successor?.Site;
        cluster.Successor = mustWait ? cluster.Successor : null;
        cluster.Manifests.Add(manifest);
        Deployment.Start(site, manifest);
        cluster.IsUp = true;
        cluster.DisturbedAt = Deployment.Now;
        return cluster;
    }

    public void Stop(KnownCluster cluster, bool isGraceful)
    {
        if (cluster.IsUp)
        {
            Deployment.Note($"{(isGraceful ? "stops" : "kills")} {cluster.Site}");
            Deployment.Stop(cluster.Site, isGraceful);
            cluster.IsUp = false;
            cluster.TakesWrites = false;
            cluster.Status = null;
        }
    }

    public void Destroy(KnownCluster cluster)
    {
        Stop(cluster, isGraceful: false);
        Deployment.Note($"empties {cluster.Site}");
        Deployment.EmptyFolders(cluster.Site);
        cluster.LostAt = Deployment.Now;
    }

    /// <summary>Starts a site again with empty folders.</summary>
    public KnownCluster Replace(KnownCluster cluster, Manifest manifest)
    {
        Destroy(cluster);
        return Start(cluster.Site, manifest);
    }

    public void WriteKeys(KnownCluster cluster, IReadOnlyList<int> keys)
    {
        Deployment.Note($"gives {cluster.Site} the keys {string.Join('+', keys)}");
        cluster.Manifests.Add(cluster.Manifest with { Keys = keys });
        Deployment.WriteKeys(cluster.Site, keys);
        Recovery.AllowAudit(cluster.Manifest.Archive!);
    }

    /// <summary>Runs the commands <c>backup abandon</c> that a waiting cluster names.</summary>
    public void AbandonObstacles(KnownCluster cluster)
    {
        Deployment.Note($"abandons what {cluster.Site} waits beside");
        Deployment.Abandon(cluster.Site, cluster.Status!.ListObstacles());
        cluster.Owed = null;
        Recovery.ForgetPromise(cluster.Manifest.Archive);
    }

    public void CutOff(KnownCluster cluster)
    {
        Deployment.Note($"{cluster.Site} loses the way to its source");
        cutOff.Add(cluster.Site);
        Deployment.CutOffSource(cluster.Site, isCut: true);
    }

    public void HealNetwork()
    {
        foreach (var site in cutOff)
        {
            Deployment.Note($"{site} reaches its source again");
            Deployment.CutOffSource(site, isCut: false);
        }

        cutOff.Clear();
        Deployment.CutOffArchives(isCut: false);
    }

    public Outcome Run(KnownCluster cluster, OwnerCommand command)
    {
        var outcome = Deployment.Run(cluster.Site, command);
        Deployment.Note($"{command} at {cluster.Site}: {outcome}");
        if (outcome != Outcome.Refused)
        {
            Record(cluster, command, outcome);
        }

        return outcome;
    }

    public bool Maintain(KnownCluster cluster, Maintenance work)
    {
        var isDone = Deployment.Maintain(cluster.Site, work);
        Deployment.Note($"{work} at {cluster.Site}: {isDone}");
        cluster.DisturbedAt = Deployment.Now;
        return isDone;
    }

    /// <summary>Repeats a promotion until its outcome is known, and moves the applications' address. An etcd is then given up.</summary>
    /// <param name="awaitEnd">For a command that the cluster carries on: waits, and says whether it has ended in a promotion.</param>
    public bool Promote(KnownCluster standby, OwnerCommand command, Func<bool>? awaitEnd = null)
    {
        var outcome = Run(standby, command);
        if (outcome == Outcome.Unknown)
        {
            Await(() => (outcome = Run(standby, command)) != Outcome.Unknown, Deployment.Times.Patience);
        }

        if (outcome == Outcome.Refused || !(awaitEnd?.Invoke() ?? outcome == Outcome.Done))
        {
            standby.Promotion = null;
            return false;
        }

        PrimarySite = standby.Site;
        if (At(Sites.Etcd) is { } etcd)
        {
            Destroy(etcd);
        }

        return true;
    }

    /// <summary>Watches one status closely for a few seconds, to act in a state that does not last.</summary>
    public void Glance(KnownCluster cluster, Func<SiteStatus, bool> until)
    {
        var end = Deployment.Now + TimeSpan.FromSeconds(5);
        while (Deployment.Now < end && !(Deployment.ReadStatus(cluster.Site) is { } status && until(status)))
        {
            Deployment.Wait(TimeSpan.FromMilliseconds(random.Next(10, 100)));
        }
    }

    /// <summary>Lets the applications work for a time.</summary>
    public void Pass(TimeSpan time) => Await(() => false, time);

    /// <summary>The same, for a random number of seconds.</summary>
    public void Pass(int least, int most) => Pass(TimeSpan.FromMilliseconds(random.Next(least * 1_000, most * 1_000)));

    /// <returns>Whether the condition came to hold in time.</returns>
    public bool Await(Func<bool> condition, TimeSpan time)
    {
        for (var end = Deployment.Now + time; Deployment.Now < end;)
        {
            Look();
            if (condition())
            {
                return true;
            }

            Deployment.Wait(TimeSpan.FromMilliseconds(random.Next(100, 2_000)));
        }

        return false;
    }

    private static Write? FindOwedByForce(KnownCluster standby)
    {
        var lag = standby.Status?.Replication == ReplicaCondition.Superseded ? null : standby.Status?.Lag;
        var currentAt = standby.Status?.At - lag - LagPrecision;
        var owed = Write.ListAll(standby.Source?.Newest).FirstOrDefault(it => it.Cluster == standby.Source && it.DoneAt < currentAt);
        return Write.Includes(standby.Newest, owed) ? standby.Newest : owed;
    }

    // Settings that were only left as they were ask for nothing, whatever target an earlier restore has left in them.
    private bool AsksForOtherState(KnownCluster cluster, Manifest manifest) => manifest.Source is not null
        || (manifest.Restore is { IsNewest: false } target
            && target != clusters.FindLast(it => it.IsLost && it.Site == cluster.Site)?.RestoredFrom);

    private void Look()
    {
        var running = clusters.FindAll(cluster => cluster.IsUp);
        running.ForEach(ReadStatus);
        foreach (var cluster in running.Where(cluster => cluster.Status is not null))
        {
            // The fence of a cluster that has just been lost may still be on its way.
            var isFencerGone = Deployment.Now - cluster.FencedBy?.LostAt >= TimeSpan.FromSeconds(1);
            Writes.Put(cluster);
            if (cluster.TakesWrites && (isFencerGone || cluster.FencedBy?.Status?.Replication == ReplicaCondition.Streaming))
            {
                cluster.FencedBy = null;
            }

            if (!cluster.TakesWrites || random.Chance(0.2))
            {
                Writes.Read(cluster);
            }

            Access.Check(cluster, At(cluster.Manifest.Source));
        }

        foreach (var cluster in Present.Where(cluster => cluster.Newest is not null || cluster.Status is { IsCopying: true }))
        {
            var current = cluster.Promotion is { IsForced: true } ? null : cluster.FindPrimary().Newest;
            cluster.Sightings.Add(new Sighting(Deployment.Now, cluster.Newest, current));
            if (running.Exists(other => other != cluster && other.Manifest.Archive is { } it && it == cluster.Manifest.Archive))
            {
                Recovery.AllowAudit(cluster.Manifest.Archive!);
            }
            else if (random.Chance(0.25))
            {
                Recovery.Check(cluster);
            }
        }
    }

    private void ReadStatus(KnownCluster cluster)
    {
        var before = cluster.Status?.Summarize();
        var status = cluster.Status = Deployment.ReadStatus(cluster.Site);
        cluster.TakesWrites = false;
        if (status is null or { IsWaiting: true } or { IsCopying: true } || cutOff.Contains(cluster.Site))
        {
            cluster.DisturbedAt = Deployment.Now;
        }

        if (status is { IsWaiting: false })
        {
            cluster.Id = status.ClusterId;
            cluster.Source = status.SourceId == 0 ? null : clusters.FindLast(other => other.Id == status.SourceId);
            cluster.Partner = status.PartnerId == 0 ? null : clusters.FindLast(other => other.Id == status.PartnerId);
        }

        if (status?.Summarize() != before)
        {
            Deployment.Note($"sees {cluster}");
        }
    }

    private void Record(KnownCluster cluster, OwnerCommand command, Outcome outcome)
    {
        switch (command)
        {
            case OwnerCommand.EnableUsers or OwnerCommand.RevokeGuest when outcome == Outcome.Done:
                cluster.Rights = command == OwnerCommand.EnableUsers ? Rights.NeedsLogin : Rights.GuestRevoked;
                cluster.RightsSince = Deployment.Now;
                break;
            case OwnerCommand.Fence:
                cluster.Source?.FencedBy = cluster;
                break;
            case OwnerCommand.DisarmAlarms when outcome == Outcome.Done:
                cluster.FencedBy = null;
                break;
            case OwnerCommand.Promote or OwnerCommand.Switchover when cluster.Source is { } source:
                source.FencedBy = command == OwnerCommand.Switchover ? cluster : source.FencedBy;
                cluster.Promotion = new Promotion(source, IsForced: false, source.Newest);
                break;
            case OwnerCommand.Forget:
                cluster.Successor = null;
                break;
            case OwnerCommand.FailOver:
                cluster.Source?.IsReplaced = true;
                cluster.Successor = null;
                cluster.Promotion = new Promotion(cluster.Source, IsForced: true, FindOwedByForce(cluster));
                cluster.Sightings.Add(new Sighting(Deployment.Now, cluster.Newest, Current: null));
                break;
            case OwnerCommand.Reinitialize:
                cluster.Newest = null;
                cluster.Successor = null;
                cluster.Rights = Rights.Open;
                cluster.Sightings.Clear();
                cluster.Lineage?.Writer = cluster.Lineage.Writer == cluster ? null : cluster.Lineage.Writer;
                Recovery.ForgetPromise(cluster.Manifest.Archive);
                break;
        }
    }
}
