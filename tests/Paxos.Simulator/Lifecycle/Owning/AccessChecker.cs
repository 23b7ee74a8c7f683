namespace Paxos.Simulator.Lifecycle.Owning;

/// <summary>The checker <c>access</c>: nobody gets what the newest rights that a cluster could know forbid.</summary>
internal sealed class AccessChecker(IDeployment deployment)
{
    // A serializable read may come from a learner that has not applied the newest change yet.
    private static readonly TimeSpan LearnerLag = TimeSpan.FromSeconds(3);

    /// <summary>How many forbidden requests were tried.</summary>
    public int Attempts { get; private set; }

    /// <param name="named">The cluster at the address in its <c>replica-of</c>.</param>
    public void Check(KnownCluster cluster, KnownCluster? named)
    {
        Inherit(cluster);
        var rights = deployment.Now - cluster.RightsSince > LearnerLag ? cluster.Rights : Rights.Open;

        // A new standby has never seen its source with older rights.
        if (cluster is { IsBornStandby: true, Lineage: null, Promotion: null } && (cluster.Source ?? named) is { } source
            && source.RightsSince <= cluster.CreatedAt && source.Rights > rights)
        {
            rights = source.Rights;
        }

        if (rights >= Rights.NeedsLogin)
        {
            // etcd 3.4 skips this check while it has the alarm CORRUPT, as the manual warns.
            var isFencedEtcd = cluster is { Site: Sites.Etcd, FencedBy: not null };
            var obeys = deployment.MayAdminister(cluster.Site, Login.Nobody);
            Forbid(cluster, obeys && !isFencedEtcd, "obeys an administrator without a login");
            Forbid(cluster, ShowsKeys(cluster, Login.Nobody), "gives its keys to a caller without a login");
        }

        if (rights >= Rights.GuestRevoked)
        {
            Forbid(cluster, ShowsKeys(cluster, Login.Guest), "gives its keys to a user who has lost the right to them");
        }
    }

    private bool ShowsKeys(KnownCluster cluster, Login login) => deployment.Read(cluster.Site, login, isLinearizable: false) is [_, ..];

    private void Inherit(KnownCluster cluster)
    {
        if (cluster.Source is not { IsUp: true } source)
        {
            return;
        }

        // A replica that has stopped copies no users, as the manual says.
        if (cluster.Status is { HasStopped: true })
        {
            cluster.DisturbedAt = deployment.Now;
        }

        // Without a login, a standby learns only that its source wants one.
        var visible = cluster.Manifest.HasSourceLogin || source.Rights == Rights.Open ? source.Rights : Rights.NeedsLogin;
        var inTouchSince = new[] { source.RightsSince, source.DisturbedAt, cluster.DisturbedAt }.Max();
        if (visible > cluster.Rights && deployment.Now - inTouchSince > deployment.Times.Users)
        {
            cluster.Rights = visible;
            cluster.RightsSince = deployment.Now - LearnerLag;
        }
    }

    private void Forbid(KnownCluster cluster, bool isServed, string what)
    {
        Attempts++;
        if (isServed)
        {
            throw new ViolationException("access", $"{cluster} {what}");
        }
    }
}
