using Paxos.Consensus.Links;
using Paxos.Serving.Messages;
using Paxos.Simulator.Faults;

namespace Paxos.Simulator;

/// <summary>
/// Distance, narrow links and slow disks that are never repaired. Processes stand at up to three sites, and their links keep the order of
/// messages, as connections do.
/// </summary>
internal sealed class LastingConditions
{
    private const int SitesMax = 3;

    private readonly World world;
    private readonly FaultRates rates;
    private readonly int[] sites;
    private readonly long[,] oneWay = new long[SitesMax, SitesMax];
    private readonly long[] syncs;
    private readonly double[,] busyUntil;
    private readonly long[,] lastArrivals;
    private readonly long[] disksStalledUntil;
    private readonly Dictionary<(int From, int To, object Key), long> longArrivals = [];

    /// <summary>Draws the sites, their distances and the disks, up to what the rates say.</summary>
    public LastingConditions(World world, FaultRates rates)
    {
        this.world = world;
        this.rates = rates;
        var count = world.Processes.Count;
        var isEqual = world.Random.Chance(0.5);
        sites = [.. world.Processes.Select(process => isEqual ? process.Index % SitesMax : (int)world.Random.Next(0, SitesMax - 1))];
        syncs = [.. world.Processes.Select(_ => DrawUpTo(rates.LastingSyncMilliseconds, isEqual))];
        for (var left = 0; left < SitesMax; left++)
        {
            for (var right = 0; right < left; right++)
            {
                oneWay[left, right] = oneWay[right, left] = DrawUpTo(rates.RoundTripMilliseconds / 2, isEqual);
            }
        }

        busyUntil = new double[count, count];
        lastArrivals = new long[count, count];
        disksStalledUntil = new long[count];
    }

    /// <summary>The longest round trip, the longest sync and the longest stall together: the unit of every bound on progress.</summary>
    public long StepMilliseconds => rates.RoundTripMilliseconds + rates.LastingSyncMilliseconds + rates.StallMilliseconds
        + (rates.LinkBytesPerMillisecond == 0 ? 0 : 2_000 / rates.LinkBytesPerMillisecond);

    /// <summary>Lets every process stall again and again, as one does that gets too little processor time.</summary>
    public void BeginStalls()
    {
        foreach (var process in rates.StallMilliseconds > 0 ? world.Processes : [])
        {
            PlanStall(process);
        }
    }

    /// <summary>No disk finishes a call for a while.</summary>
    public void StallDisks(long milliseconds) => Array.Fill(disksStalledUntil, world.Agenda.Now + milliseconds);

    /// <summary>The same for the disks of one process.</summary>
    public void StallDisk(string name, long milliseconds) => disksStalledUntil[world.Find(name)!.Index] = world.Agenda.Now + milliseconds;

    /// <summary>Whether a node's link would drop this message, because it is long and its first copy is under way (rule Q8).</summary>
    public bool IsRepetition(Parcel parcel) => FindKey(parcel) is { } key && longArrivals.GetValueOrDefault(key) > world.Agenda.Now;

    /// <summary>How long a message takes that would take <paramref name="delay"/> on a short, wide link.</summary>
    public long AddTransit(Parcel parcel, long delay)
    {
        var from = parcel.Source;
        var to = parcel.Target;
        var sending = IsNarrow(parcel) ? parcel.Bytes.Length / (double)rates.LinkBytesPerMillisecond : 0;
        busyUntil[from, to] = Math.Max(busyUntil[from, to], world.Agenda.Now) + sending;
        lastArrivals[from, to] = Math.Max(lastArrivals[from, to], (long)busyUntil[from, to] + oneWay[sites[from], sites[to]] + delay);
        if (FindKey(parcel) is { } key)
        {
            longArrivals[key] = lastArrivals[from, to];
        }

        return lastArrivals[from, to] - world.Agenda.Now;
    }

    /// <summary>What distance and a narrow link add to the round trip of a short message.</summary>
    public long RoundTripBetween(SimulatedProcess one, SimulatedProcess other) => sites[one.Index] == sites[other.Index]
        ? 0
        : (2 * oneWay[sites[one.Index], sites[other.Index]]) + (rates.LinkBytesPerMillisecond > 0 ? 1 : 0);

    /// <summary>How much longer a call to the disk of a process takes than on a fast one.</summary>
    public long SyncMilliseconds(string name) =>
        Math.Max(syncs[world.Find(name)!.Index], disksStalledUntil[world.Find(name)!.Index] - world.Agenda.Now);

    private long DrawUpTo(long most, bool isEqual) => isEqual || world.Random.Chance(0.4) ? most : world.Random.Next(0, most);

    private void PlanStall(SimulatedProcess process) => world.Agenda.After(rates.StallMilliseconds + world.Random.Next(300, 2_500), () =>
    {
        if (process.IsUp)
        {
            world.Counters.Stalls++;
            process.Pause(world.Random.Next(rates.StallMilliseconds * 3 / 4, rates.StallMilliseconds));
        }

        PlanStall(process);
    });

    private bool IsNarrow(Parcel parcel) => rates.LinkBytesPerMillisecond > 0 && sites[parcel.Source] != sites[parcel.Target];

    private (int From, int To, object Key)? FindKey(Parcel parcel) =>
        IsNarrow(parcel) && parcel.Bytes.Length >= Lanes.LongBytes && MessageLanes.KeyOf(parcel.Envelope) is { } key
            ? (parcel.Source, parcel.Target, key)
            : null;
}
