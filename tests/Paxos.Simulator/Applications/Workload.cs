using Paxos.Primitives;
using Paxos.Simulator.Faults;
using Paxos.Simulator.History;

namespace Paxos.Simulator.Applications;

/// <summary>The applications of a run: a few at each client node, each with one request at a time.</summary>
internal sealed class Workload
{
    // At the end a learner with small bounds must be able to catch up with what is written meanwhile.
    private const double LeisureMilliseconds = 200;

    private readonly World world;
    private readonly WorkloadRates rates;
    private readonly RequestBook book;
    private readonly OperationSource operations;
    private readonly List<string> clients = [];
    private readonly List<long> doneSince = [];

    /// <summary>Applications that have asked nothing yet.</summary>
    public Workload(World world, WorkloadRates rates, RequestBook book)
    {
        this.world = world;
        this.rates = rates;
        this.book = book;
        operations = new OperationSource(world.Random, rates);
        foreach (var client in world.Topology.NamesOf(Role.Client))
        {
            clients.AddRange(Enumerable.Repeat(client, rates.ApplicationsPerClient));
        }

        doneSince.AddRange(clients.Select(_ => 0L));
    }

    /// <summary>In whose names they ask; null in a run without users.</summary>
    public Users? Users { get; init; }

    /// <summary>Whether requests are made however many there were: at the end each application must get some answers.</summary>
    public bool IsUnbounded { get; set; }

    /// <summary>Whether no application asks anything new.</summary>
    public bool IsOver { get; set; }

    /// <summary>How many applications wait for a reply.</summary>
    public int Waiting { get; private set; }

    /// <summary>The fewest requests that any application whose client node lives has had done since the last reset.</summary>
    public long FewestDone
    {
        get
        {
            // A loop, because this is asked after every event.
            long? fewest = null;
            for (var application = 0; application < doneSince.Count; application++)
            {
                if ((fewest is null || doneSince[application] < fewest) && !world.Find(clients[application])!.IsLeftDead)
                {
                    fewest = doneSince[application];
                }
            }

            return fewest ?? throw new InvalidOperationException("No client node lives.");
        }
    }

    /// <summary>Sets the deadline given to requests from now on.</summary>
    public long DeadlineMilliseconds { get; set; } = 10_000;

    /// <summary>Counts done requests from zero again.</summary>
    public void ResetDone()
    {
        for (var application = 0; application < doneSince.Count; application++)
        {
            doneSince[application] = 0;
        }
    }

    /// <summary>Lets every application begin.</summary>
    public void Begin()
    {
        for (var application = 0; application < clients.Count; application++)
        {
            PlanNext(application);
        }
    }

    private void PlanNext(int application)
    {
        var think = IsUnbounded ? Math.Max(rates.ThinkMilliseconds, LeisureMilliseconds) : rates.ThinkMilliseconds;
        world.Agenda.After(FaultRates.Exponential(world.Random, think), () => Send(application));
    }

    private void Send(int application)
    {
        if (IsOver)
        {
            return;
        }

        var process = world.Find(clients[application])!;
        if (!process.IsUp || (book.Entries.Count >= rates.OperationsMax && !IsUnbounded))
        {
            world.Agenda.After(20, () => Send(application));
            return;
        }

        Waiting++;
        var (operation, kind) = operations.Next(book.Entries.Count + 1, isReader: rates.HasReaders && application % 2 == 1);
        book.Send(process, Users?.DrawCaller(), operation, kind, DeadlineMilliseconds, entry => OnOver(application, entry));
    }

    private void OnOver(int application, HistoryEntry entry)
    {
        Waiting--;
        if (entry.Result is { } result)
        {
            doneSince[application]++;
            operations.Learn(entry.Operation, result);
        }

        PlanNext(application);
    }
}
