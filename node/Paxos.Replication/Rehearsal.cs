using Paxos.Store;

namespace Paxos.Replication;

/// <summary>Tries all that a fence will need, and times it, while the source accepts writes. It changes nothing.</summary>
public sealed class Rehearsal(FeederContext context, string ownUrls, FenceOptions options, bool isDryRun)
{
    // The last changes, the leases, the stage and the promotion.
    private const int CommandsInPause = 4;

    /// <summary>Why the fence must not begin; empty if it may.</summary>
    public string Obstacle { get; private set; } = "";

    /// <summary>The URLs at which etcd must have stopped before the promotion.</summary>
    public List<string> Members { get; } = [];

    /// <summary>For how long writes are expected to fail, without the stop of an etcd.</summary>
    public long PauseMilliseconds { get; private set; }

    /// <summary>0 without leases.</summary>
    public long ShortestLeaseSeconds { get; private set; }

    /// <summary>See <see cref="CheckWayBack.LacksSetting"/>.</summary>
    public bool SourceLacksSetting { get; private set; }

    public IEnumerable<FeederCall> Run()
    {
        var probe = new ProbeSource();
        yield return probe;
        Obstacle = SourceFence.FindObstacle(probe.Result, context.ClusterId);
        var links = probe.Result.Kind == SourceKind.Etcd ? ReachMembers(probe.Result) : ReachSuccessor();
        foreach (var call in links.Concat(TimePause()).TakeWhile(_ => Obstacle.Length == 0))
        {
            yield return call;
        }
    }

    private IEnumerable<FeederCall> ReachSuccessor()
    {
        if (options.AllowsUnreachable)
        {
            yield break;
        }

        var check = new CheckWayBack(ownUrls);
        yield return check;
        SourceLacksSetting = check.LacksSetting;
        if (check.Result.Length > 0)
        {
            Obstacle = $"the source cannot call this cluster ({check.Result}), and could not follow it: give the source replica-of, "
                + "replica-ca-file and a login for this cluster, or name other --client-urls. To switch anyway, add --allow-unreachable";
        }
        else if (check.RestoresItself)
        {
            Obstacle = "the source has restore-from, and would restore itself as a second primary if it lost its disks: give it "
                + "replica-of for this cluster. To switch anyway, add --allow-unreachable";
        }
    }

    private IEnumerable<FeederCall> ReachMembers(SourceProbe source)
    {
        var list = new ReadSourceMembers();
        yield return list;

        // A URL that several members advertise is a load balancer, which does not show the stop of any.
        var advertised = list.Members.SelectMany(it => it.Urls.Distinct()).ToList();
        var shared = advertised.Where(url => advertised.Count(it => it == url) > 1).ToList();
        var urls = advertised.Union(EtcdMembers.Split(source.Urls)).Except(shared);
        var check = new CheckMembers([.. urls], AwaitsStop: options.Promotes && !isDryRun) { NeedsIds = true };
        yield return check;
        var running = check.Result.Where(it => it.State == MemberState.Running).ToList();
        foreach (var member in list.Members)
        {
            // An advertised URL comes first, because a proxy can refuse connections while its member runs.
            var found = running.Find(it => it.MemberId == member.Id || (it.MemberId == 0 && member.Urls.Contains(it.Url)));

            // A switchover would wait in vain for the stop of a member that is allowed to be silent.
            var unseen = options.Promotes ? [] : member.Urls.Except(shared);
            Members.AddRange(found is null ? unseen : [found.Url]);
            if (found is null && !options.AllowsUnreachable)
            {
                Obstacle = $"etcd's member {member.Id:x} does not respond at {(member.Urls is [var url, ..] ? url : "any known URL")}, so "
                    + "its stop could not be seen: start or remove it, or add its URL to replica-of. To switch anyway, add "
                    + "--allow-unreachable";
            }
        }
    }

    private IEnumerable<FeederCall> TimePause()
    {
        var startedAt = context.Now;
        var probe = new ProbeSource();
        yield return probe;

        // The fence itself and the times of new leases take about as long as one more probe.
        var untried = context.Now.Since(startedAt) + (CommandsInPause * Math.Max(1, context.State.Report.WriteMilliseconds));
        if (probe.Result.Keys is null)
        {
            yield return new CountSourceKeys(Revision: 0);
        }

        var leases = new SortedDictionary<long, long>();
        foreach (var call in LeaseCopy.ReadOwn(leases))
        {
            yield return call;
        }

        yield return new ReadSourceLeases(leases.Keys.ToHashSet());
        yield return new ReadUsersVersion();
        yield return new ReadSourceQuotas();
        ShortestLeaseSeconds = leases.Values.Where(seconds => seconds > 0).DefaultIfEmpty().Min();
        PauseMilliseconds = context.Now.Since(startedAt) + untried;
        if (PauseMilliseconds > options.TimeoutMilliseconds)
        {
            Obstacle = $"writes would pause for about {ReplicaHealth.DescribeTime(PauseMilliseconds)}, and the deadline allows "
                + $"{ReplicaHealth.DescribeTime(options.TimeoutMilliseconds)}: "
                + "raise the --timeout of switchover, or the --deadline of fence";
        }
    }
}
