using Paxos.Simulator.Checkers;
using Paxos.Simulator.Features;
using Paxos.Simulator.History;

namespace Paxos.Simulator.Applications;

/// <summary>All applications that a scenario's features put on one cluster, and the check of their history.</summary>
internal sealed class Traffic
{
    private readonly World world;
    private readonly Users? users;
    private readonly QuotaSetter? quotas;

    /// <summary>Applications that have asked nothing yet.</summary>
    public Traffic(World world, Scenario scenario)
    {
        this.world = world;
        var hasViews = scenario.Has(Feature.Views) || (!scenario.IsMixed && world.HasValueFiles && world.Random.Chance(0.5));
        Book = new RequestBook(world)
        {
            ReadsViews = hasViews,
            HasUrgentWrites = hasViews,
            WeighsWrites = hasViews,
            SliceTimes = world.HasValueFiles ? 4 : 1,
        };
        var rates = WorkloadRates.Draw(scenario, world.Random) with { OperationsMax = scenario.Options.OperationsMax };
        users = scenario.Has(Feature.Users) ? new Users(world, rates, Book) : null;
        quotas = scenario.Has(Feature.Quotas) ? new QuotaSetter(world, rates, Book) : null;
        Watchers = new Watchers(world, rates, Book) { Users = users };
        Workload = new Workload(world, rates, Book) { Users = users };
    }

    public RequestBook Book { get; }

    public Workload Workload { get; }

    public Watchers Watchers { get; }

    /// <summary>Lets all of them begin.</summary>
    public void Begin()
    {
        Workload.Begin();
        Watchers.Begin();
        users?.Begin();
        quotas?.Begin();
    }

    /// <summary>Only the watchers go on.</summary>
    public void StopWriting()
    {
        Workload.IsOver = true;
        users?.IsOver = true;
        quotas?.IsOver = true;
    }

    /// <summary>
    /// Checks the history in the store's own order: rights, quotas, keys. Each checker takes the requests that it accounts for out of the
    /// history and the log, and hands on the rest. The learners must have applied everything.
    /// </summary>
    /// <exception cref="ViolationException">A response or a learner's state is not what the log explains.</exception>
    public void CheckHistory()
    {
        var replay = new LogReplay(world.Checkers.Log, world.Options.SessionTimeToLiveMilliseconds);
        var entries = users is null ? Book.Entries : CheckRights(replay);
        entries = quotas is null ? entries : new QuotaChecker(world.Counters).Check(entries, replay, world.Learners());
        HistoryChecker.Check(entries, replay);
        StoreChecker.Check(world, replay.Store());
        world.Counters.LeasesEnded += replay.LeasesEnded;
    }

    private IReadOnlyList<HistoryEntry> CheckRights(LogReplay replay)
    {
        var rights = new RightsChecker(world.Counters);
        var rest = rights.Check(Book.Entries, replay);
        foreach (var learner in world.Learners())
        {
            if (rights.Access.FindDifference(learner.Store.Access) is { } difference)
            {
                throw new ViolationException("store", $"among users and roles, {learner.Id} {difference}");
            }
        }

        return rest;
    }
}
