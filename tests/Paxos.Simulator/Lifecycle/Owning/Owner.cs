using Paxos.Primitives;
using Paxos.Simulator.Features;

namespace Paxos.Simulator.Lifecycle.Owning;

/// <summary>
/// The administrator of a deployment: installs it, lives through random episodes, and follows the advice of its statuses in between. See
/// docs/internals/simulator.md#the-owner.
/// </summary>
internal sealed class Owner
{
    private readonly Fleet fleet;
    private readonly Habits habits;
    private readonly AdviceFollower advice;
    private readonly ArchiveProcedures archives;
    private readonly ReplicaProcedures replicas;
    private readonly FailoverProcedures failovers;

    public Owner(IDeployment deployment, Feature features, Prng random)
    {
        // In real time the number of looks varies, which must not change the episodes.
        habits = new Habits(features, new Prng(random.NextBits()));
        fleet = new Fleet(deployment, random);
        advice = new AdviceFollower(fleet, habits);
        archives = new ArchiveProcedures(fleet, habits);
        replicas = new ReplicaProcedures(fleet, habits);
        failovers = new FailoverProcedures(fleet, habits, replicas, advice);
    }

    /// <summary>Whether it also makes the mistakes that replication is known not to survive.</summary>
    public bool TriesKnownLimits { init => habits.TriesKnownLimits = value; }

    /// <summary>How many episodes have begun.</summary>
    public int Episodes { get; private set; }

    /// <summary>The features that were seen to take effect.</summary>
    public Feature Exercised => habits.Exercised
        | (fleet.Access.Attempts > 0 ? Feature.Users : Feature.None)
        | (fleet.Recovery.Restores > 0 ? habits.Features & (Feature.Archive | Feature.Encryption) : Feature.None);

    /// <summary>How much the checkers have judged.</summary>
    public (int Writes, int Restores, int ForbiddenRequests, int Advice) Judged =>
        (fleet.Writes.Count, fleet.Recovery.Restores, fleet.Access.Attempts, advice.Followed);

    /// <exception cref="ViolationException">A checker has found something.</exception>
    public void Run(int episodes)
    {
        Install();
        while (Episodes < episodes)
        {
            Episodes++;
            LiveThrough(ListEpisodes());

            // The next trouble often comes before the last one is cleared up.
            if (habits.Chance(0.3))
            {
                LiveThrough(ListAccidents());
            }

            advice.Settle(isThorough: habits.Chance(0.6));
        }

        advice.Settle(isThorough: true);
        fleet.Present.ForEach(fleet.Recovery.Check);
    }

    /// <summary>Lives through the named episodes, and clears up after each.</summary>
    /// <exception cref="ViolationException">A checker has found something.</exception>
    public void Run(IReadOnlyList<string> episodes)
    {
        Install();
        foreach (var name in episodes)
        {
            Episodes++;
            var episode = ListEpisodes().FirstOrDefault(it => it.Method.Name == name)
                ?? throw new InvalidOperationException($"The episode {name} is not possible with {string.Join("; ", fleet.Present)}.");
            LiveThrough([episode]);

            // A restore is judged only once a write is overdue in the archive.
            fleet.Pass(fleet.Deployment.Times.RecoveryPoint);
            advice.Settle(isThorough: true);
            fleet.Present.ForEach(fleet.Recovery.Check);
        }
    }

    private void Install()
    {
        fleet.PrimarySite = habits.Has(Feature.EtcdSource) ? Sites.Etcd : Sites.Ours[0];
        fleet.Start(fleet.PrimarySite, habits.Has(Feature.EtcdSource) ? new Manifest() : habits.WriteManifest(fleet.PrimarySite));
        advice.Settle(isThorough: false);
        fleet.Pass(0, 4);
        if (habits.Has(Feature.Quotas) && !habits.Has(Feature.EtcdSource))
        {
            fleet.Run(fleet.Primary, OwnerCommand.SetQuota);
        }

        var needsUsers = habits.Has(Feature.EtcdSource) && fleet.Deployment.EtcdDemandsCertificate;
        if ((habits.Has(Feature.Users) && habits.Chance(0.5)) || needsUsers)
        {
            fleet.Run(fleet.Primary, OwnerCommand.EnableUsers);
        }

        if (habits.Has(Feature.Standby))
        {
            replicas.AddStandby();
        }

        advice.Settle(isThorough: true);
    }

    private void LiveThrough(IEnumerable<Action> episodes)
    {
        var episode = habits.Pick([.. episodes]);
        fleet.Deployment.Note($"episode {episode.Method.Name}");
        episode();
    }

    private IEnumerable<Action> ListEpisodes() =>
        [.. ListAccidents(), .. ListChores(), .. archives.ListEpisodes(), .. replicas.ListEpisodes(), .. failovers.ListEpisodes()];

    private IEnumerable<Action> ListChores() => habits.Select(
        (KillNode, Feature.None, habits.Has(Feature.Faults)),
        (ChangeAcceptors, Feature.AcceptorChanges, true));

    // These can come in any state.
    private IEnumerable<Action> ListAccidents() => habits.Select(
        (Restart, Feature.None, true),
        (LoseAllDisks, Feature.DiskLoss, true),
        (LoseAllDisks, Feature.DiskLoss, habits.Has(Feature.Restore)),
        (LoseAcceptorDisks, Feature.DiskLoss, habits.Chance(0.3)),
        (RestrictUsers, Feature.Users, fleet.Primary is { TakesWrites: true, Rights: < Rights.GuestRevoked }));

    private KnownCluster PickOurs() => habits.Pick(fleet.Present.FindAll(cluster => cluster.Site != Sites.Etcd));

    private void Restart()
    {
        var cluster = habits.Pick(fleet.Present);
        fleet.Stop(cluster, isGraceful: habits.Chance(0.5));
        fleet.Pass(0, habits.Pick([2, 15]));
        fleet.Start(cluster.Site, cluster.Manifest);
    }

    private void KillNode() => fleet.Maintain(PickOurs(), Maintenance.KillNode);

    private void ChangeAcceptors()
    {
        var cluster = PickOurs();
        if ((habits.Chance(0.6) && fleet.Maintain(cluster, Maintenance.EmptyOneFolder))
            || fleet.Maintain(cluster, Maintenance.ChangeAcceptors))
        {
            habits.Exercised |= Feature.AcceptorChanges;
        }
    }

    private void RestrictUsers()
    {
        fleet.Run(fleet.Primary, fleet.Primary.Rights == Rights.Open ? OwnerCommand.EnableUsers : OwnerCommand.RevokeGuest);
        if (fleet.Present.Count > 1 && habits.Chance(0.6))
        {
            fleet.Pass(fleet.Deployment.Times.Users);
        }

        fleet.Pass(0, 5);
    }

    // The learners then have the only copies. This owner gives them up all the same, because no rescue is simulated.
    private void LoseAcceptorDisks()
    {
        var cluster = PickOurs();
        if (cluster.Newest is null || fleet.Deployment.LoseAcceptors(cluster.Site) is not { } statuses)
        {
            return;
        }

        if (statuses.FirstOrDefault(it => !it.Contains("rescue plan", StringComparison.Ordinal)) is { } wrong)
        {
            throw new ViolationException("advice", $"only the learners of {cluster.Site} have data, and a node says: {wrong}");
        }

        fleet.Replace(cluster, cluster.Manifest);
        fleet.Pass(2, 6);
    }

    // The manifest is applied again as it is, with whatever earlier episodes have left in it.
    private void LoseAllDisks()
    {
        var cluster = PickOurs();
        var manifest = cluster.Manifest;
        fleet.Pass(0, habits.Pick([0, 12]));
        fleet.Recovery.Check(cluster);
        if (manifest.Restore is { AllowsEmpty: true } restore && habits.Chance(0.25))
        {
            manifest = manifest with { Restore = restore with { Archive = "mistyped" } };
        }

        if (manifest.Source is not null && habits.Chance(0.25))
        {
            fleet.CutOff(cluster);
        }

        fleet.Deployment.CutOffArchives(habits.Chance(0.15));
        var successor = fleet.Replace(cluster, manifest);
        fleet.Pass(2, 6);
        habits.Exercised |= Feature.DiskLoss;
        if (successor.TakesWrites && Write.ListAll(successor.Newest).Any(write => write.Cluster != successor))
        {
            habits.Exercised |= Feature.Restore;
        }
    }
}
