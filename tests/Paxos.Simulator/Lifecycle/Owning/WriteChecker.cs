namespace Paxos.Simulator.Lifecycle.Owning;

/// <summary>Writes wherever it can, and is the checkers <c>durability</c>, <c>one-primary</c> and <c>no-surprise</c>.</summary>
internal sealed class WriteChecker(IDeployment deployment)
{
    private const string Durability = "durability";
    private const string OnePrimary = "one-primary";

    private readonly Dictionary<int, Write> acknowledged = [];
    private readonly HashSet<int> refused = [];
    private int lastKey;

    public int Count => acknowledged.Count;

    /// <summary>The state that has these keys. Writes with an unknown outcome may be there or not.</summary>
    /// <exception cref="ViolationException">No cluster ever had that state.</exception>
    public Write? Identify(IReadOnlyList<int> keys, string checker, string where)
    {
        var known = keys.Where(key => acknowledged.ContainsKey(key) || refused.Contains(key)).OrderDescending().ToList();
        var state = known.Count == 0 ? null : acknowledged.GetValueOrDefault(known[0]);
        return known.SequenceEqual(Write.ListAll(state).Select(write => write.Key))
            ? state
            : throw new ViolationException(checker, $"{where} has the keys {string.Join(' ', known)}, a state that never was");
    }

    public void Put(KnownCluster cluster)
    {
        var key = ++lastKey;
        var sentAt = deployment.Now;
        var outcome = deployment.Put(cluster.Site, key);
        var doneAt = deployment.Now;
        if (outcome == Outcome.Done && cluster.Successor is { IsLost: false } successor)
        {
            throw new ViolationException(OnePrimary, $"{cluster} was down, and takes a write although {successor} has replaced it");
        }

        cluster.TakesWrites = outcome == Outcome.Done && (IsWriter(cluster) || TryBeginWriting(cluster));
        if (cluster.TakesWrites)
        {
            cluster.Newest = new Write(key, cluster.Newest, cluster, cluster.Lineage!, cluster.Rights) { SentAt = sentAt, DoneAt = doneAt };
            acknowledged.Add(key, cluster.Newest);
        }
        else if (outcome == Outcome.Refused)
        {
            refused.Add(key);
            if (IsWriter(cluster) && cluster is { FencedBy: null, IsReplaced: false })
            {
                throw new ViolationException("no-surprise", $"{cluster} has stopped taking writes, and no fence is in progress");
            }
        }
    }

    public void Read(KnownCluster cluster)
    {
        if (deployment.Read(cluster.Site, Login.Root, isLinearizable: cluster.TakesWrites) is not { } keys)
        {
            return;
        }

        var state = Identify(keys, Durability, cluster.Site);
        if (cluster.TakesWrites)
        {
            Require(cluster, state, cluster.Newest, "it has acknowledged");
        }
        else if (!Write.Includes(cluster.Newest, state))
        {
            cluster.Newest = state;
        }
    }

    private static bool IsWriter(KnownCluster cluster) => cluster.Lineage?.Writer == cluster && cluster.Promotion is null;

    private static void Require(KnownCluster cluster, Write? state, Write? owed, string why)
    {
        if (!Write.Includes(state, owed))
        {
            throw new ViolationException(Durability, $"{cluster} takes writes after {Write.Describe(state)}, but {why} {owed}");
        }
    }

    private static Lineage CheckPromotion(KnownCluster cluster, Write? state, Promotion promotion)
    {
        Require(cluster, state, promotion.Owed, promotion.IsForced ? "its lag promised" : "its source has acknowledged");
        if (promotion is not { IsForced: false, From: { Lineage: { } lineage } source })
        {
            return new Lineage();
        }

        Require(cluster, state, source.Newest, "its source has acknowledged");
        cluster.Rights = source.Rights;
        source.FencedBy = null;
        return lineage;
    }

    private static Lineage CheckStart(KnownCluster cluster, Write? state)
    {
        if (cluster.IsBornStandby || cluster.Lineage is not null)
        {
            throw new ViolationException(OnePrimary, $"{cluster} is a standby that nobody has promoted, and takes writes");
        }

        Require(cluster, state, cluster.Owed, "its archive had");
        cluster.RestoredFrom = cluster.Manifest.Restore;
        if (state is not null && state.Cluster.Manifest.Archive == cluster.Manifest.Restore?.Archive && state.Rights > cluster.Rights)
        {
            cluster.Rights = state.Rights;
        }

        if (state is null || cluster.Manifests.Exists(manifest => manifest.Restore is { AllowsEmpty: false }))
        {
            return new Lineage();
        }

        return state.Lineage.Writer is { IsLost: false } other
            ? throw new ViolationException(OnePrimary, $"{cluster} has restored itself, and takes writes beside {other}")
            : state.Lineage;
    }

    private bool TryBeginWriting(KnownCluster cluster)
    {
        if (deployment.Read(cluster.Site, Login.Root, isLinearizable: true) is not { } keys)
        {
            return false;
        }

        var state = Identify(keys, Durability, cluster.Site);
        deployment.Note($"{cluster.Site} takes writes after {Write.Describe(state)}");
        cluster.Lineage = cluster.Promotion is { } promotion ? CheckPromotion(cluster, state, promotion) : CheckStart(cluster, state);
        cluster.Lineage.Writer = cluster;
        cluster.Promotion = null;
        cluster.IsReplaced = false;
        cluster.Newest = state;
        cluster.RightsSince = deployment.Now;
        return true;
    }
}
