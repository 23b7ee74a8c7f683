using Paxos.Primitives.Modes;
using Paxos.Serving.Messages;
using Paxos.Simulator.Lifecycle.Drills;

namespace Paxos.Simulator.Lifecycle.Pairs;

/// <summary>Writes at both sites while time passes, and is the checker <c>pair</c>. It knows the owner's choices, and no term.</summary>
internal sealed class PairJudge(Region region, PairSite east, PairSite west)
{
    private const long MeetingMilliseconds = 9_000;

    // The site whose promotion the other one may not have learnt of. Only the clocks then order the next one after it.
    private PairSite? unseen;

    /// <summary>The site that must write once the two have met; null where a wrong clock or a changed disk leaves that open.</summary>
    public PairSite? Chosen { get; private set; }

    public PairSite OtherThan(PairSite site) => site == east ? west : east;

    public void Require(bool holds, string otherwise) => ReplicaJudge.Require(holds, "pair", () => $"{otherwise}: {east} | {west}");

    /// <summary>The owner has promoted a site by force, or has made it forget its partner.</summary>
    public void OnChoice(PairSite site)
    {
        var other = OtherThan(site);
        var isOrdered = unseen != other || site.ClockOffset >= other.ClockOffset;
        Chosen = isOrdered && Chosen is not null ? site : null;
        unseen = isOrdered ? site : unseen;
        site.IsReplaced = false;
        other.IsReplaced = other.State.Partner?.ClusterId == site.Cluster.Id;
        other.HasRunOn = other.IsUp;
    }

    public void OnSwitchover(PairSite site)
    {
        (Chosen, unseen) = (site, site);
        site.IsReplaced = false;
    }

    /// <summary>A site has lost what it knew, and with it the promotions that it has made.</summary>
    public void OnDisksChanged(PairSite site)
    {
        Chosen = null;
        site.LastKey = null;
        site.IsReplaced = OtherThan(site).IsReplaced = false;
    }

    /// <summary>The pair is healthy again.</summary>
    public void OnSettled(PairSite primary)
    {
        (Chosen, unseen) = (primary, null);
        primary.IsReplaced = false;
    }

    public void Pass(long milliseconds)
    {
        for (var end = region.Agenda.Now + milliseconds; region.Agenda.Now < end; region.Agenda.Run(region.Random.Next(20, 900)))
        {
            Write(east);
            Write(west);
        }
    }

    /// <summary>Lets both run while at least one can call the other, and judges who writes then.</summary>
    public void Meet()
    {
        var wereRivals = !east.State.IsReplica && !west.State.IsReplica && AreRelated();
        var revisions = new[] { east, west }.ToDictionary(site => site.Name, site => site.Cluster.Store.Revision);
        Pass(MeetingMilliseconds);
        var writers = new[] { east, west }.Where(Write).ToList();
        Require(writers.Count < 2 || !AreRelated(), "Y9: two primaries write although they have met");
        Require(Chosen is null || writers.Contains(Chosen), $"Y9: the owner's last choice, {Chosen?.Name}, takes no writes");
        foreach (var site in new[] { east, west })
        {
            var isFollowed = OtherThan(site).State is { IsReplica: true } other && other.SourceId == site.Cluster.Id
                && site.State.Partner?.ClusterId == OtherThan(site).Cluster.Id;
            Require(!(site.State.AwaitsPartner && isFollowed), $"Y12: {site.Name} waits beside its partner");
        }

        // Disks that have gone back can name a partner that exists no more. By rule 3, the owner then decides.
        var awaitsLost = new[] { east, west }.Any(
            site => site.State is { AwaitsPartner: true, Partner: { } partner } && partner.ClusterId != OtherThan(site).Cluster.Id);
        if (wereRivals && !awaitsLost)
        {
            Require(writers.Count == 1, "Y9: neither of two primaries goes on");
            var loser = OtherThan(writers[0]);
            CheckLoser(loser, writers[0]);
            region.Counters.Supersessions++;
            region.Counters.RaisedRevisions += revisions[loser.Name] > revisions[writers[0].Name] ? 1 : 0;
            (Chosen, unseen) = (writers[0], null);
        }
    }

    private bool AreRelated() => east.State.History.Last is { } one && one.Lineage == west.State.History.Last?.Lineage;

    private void CheckLoser(PairSite loser, PairSite winner)
    {
        Require(loser.Condition == ReplicaCondition.Superseded, $"Y9: {loser.Name} does not say that it is superseded");
        Require(winner.Cluster.Store.Revision > loser.Cluster.Store.Revision, "Y9: the winner's revision is not above both");
        if (loser.LastKey is { } key)
        {
            Require(loser.Has(key, RequestKind.SerializableRead), $"Y9: {loser.Name} has not kept {key}");
            Require(!loser.Has(key, RequestKind.LinearizableRead), $"Y9: {loser.Name} serves a linearizable read");
        }
    }

    private bool Write(PairSite site)
    {
        var other = OtherThan(site);
        var isDone = site.Put();

        // A wrong clock can let the replaced cluster win a meeting.
        var hasWon = other.State.Mode == ClusterMode.Superseded && other.State.SourceId == site.Cluster.Id && Chosen != other;
        site.IsReplaced &= !hasWon;
        Require(!(isDone && site is { IsReplaced: true, HasRunOn: false }), $"Y12: {site.Name} was replaced, and takes a write");
        return isDone;
    }
}
