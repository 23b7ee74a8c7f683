using Paxos.Primitives;
using Paxos.Simulator.Running;

namespace Paxos.Simulator.Watching;

/// <summary>
/// Watches come and go on busy and on quiet keys, through compactions and pauses. Afterwards every caller that reads must get all its
/// events and its progress, also beside callers that never read again, and all memory must come back.
/// </summary>
internal sealed class WatchRun : ISeededRun
{
    private const long SettleMilliseconds = 300_000;
    private const long ForEver = 10 * SettleMilliseconds;

    private readonly WatchWorld world;
    private readonly RunOptions options;
    private readonly List<WatchClient> clients = [];
    private readonly char[] busyKeys;

    public WatchRun(ulong seed, RunOptions options, Trace trace)
    {
        this.options = options;
        world = new WatchWorld(new Prng(seed), trace);
        world.Learners.AddRange(new WatchedLearner(world), new WatchedLearner(world));
        world.Nodes.AddRange(Enumerable.Range(1, world.Pick(1, 2)).Select(number => new WatchNode(world, $"node{number}")));
        clients.AddRange(Enumerable.Range(1, world.Pick(2, 3, 6))
            .Select(number => new WatchClient(world, $"caller{number}", (ulong)world.Random.Next(1, 4))));
        busyKeys = [.. DrawKeys(StoreHistory.Keys, world.Pick(0.2, 0.7))];
    }

    public Counters Counters => world.Counters;

    public string Layout => $"{world.Nodes.Count} nodes, {clients.Count} callers, {(world.IsHarsh ? "harsh" : "mild")}, {world.Limits}";

    public int Operations { get; private set; }

    private IEnumerable<WatchClient> Readers => clients.Where(client => !client.IsPaused);

    public void Run()
    {
        if (world.HasUsers)
        {
            world.History.EnableUsers();
        }

        clients.ForEach(client => client.Connect());
        var count = Math.Min(world.Random.Next(40, 160), options.OperationsMax);
        while (Operations < count)
        {
            Operations++;
            Act(world.Pick([.. clients]));
            world.Agenda.Run(world.Random.Next(0, world.Pick(0, 10, 100, world.Pick(100, 300, 3_000))));
        }

        Settle();
    }

    private IEnumerable<char> DrawKeys(IEnumerable<char> keys, double share) =>
        keys.Where(_ => world.Random.Chance(share)).DefaultIfEmpty(world.Pick([.. keys]));

    private void Act(WatchClient client)
    {
        var history = world.History;
        Action action = world.Random.Next(0, 99) switch
        {
            < 1 => client.ResumeMany,
            < 15 => () => client.CreateWatch(shareFromNow: 0.6),
            < 23 => client.CancelWatch,
            < 35 => client.RequestProgress,
            < 38 => client.Connect,
            < 42 => () => client.Pause(world.DrawPause()),
            < 45 => () => world.Pick([.. world.Learners]).Pause(world.DrawPause()),
            < 51 => () => history.Compact(history.Revision - world.Pick(0, 0, 3)),
            < 54 when world.HasUsers => () => history.ToggleRight(world.Pick([.. StoreHistory.Users])),
            < 59 => () => history.Write(DrawKeys(StoreHistory.Keys, world.Pick(0, 0.8))),
            _ => () => history.Write(DrawKeys(busyKeys, world.Pick(0, 0, 0.5))),
        };
        action();
    }

    private void Settle()
    {
        world.LossRate = 0;
        RunUntil("the end of all pauses", () => !clients.Exists(it => it.IsPaused) && !world.Learners.Exists(it => it.IsPaused));
        clients.FindAll(_ => world.IsHarsh && world.Random.Chance(0.5)).ForEach(client => client.Pause(ForEver));

        // The writes also pass the start of every watch.
        for (var writes = world.IsHarsh ? 40 : 6; writes > 0; writes--)
        {
            world.History.Write(DrawKeys(StoreHistory.Keys, 0.2));
            world.Agenda.Run(world.LatencyMax);
        }

        clients.ForEach(client => client.RequestProgress());
        RunUntil("all events", () => Readers.SelectMany(client => client.Watches).All(watch => watch.IsComplete));
        RunUntil("progress", () => Readers.All(client => client.Watches.Count == 0 || client.Progress == world.History.Revision));
        clients.ForEach(client => client.Close());
        RunUntil("idle nodes", () => world.Nodes.TrueForAll(node => node.IsIdle));
    }

    private void RunUntil(string what, Func<bool> condition)
    {
        for (var limit = world.Agenda.Now + SettleMilliseconds; !condition(); world.Agenda.Run(500))
        {
            WatchWorld.Expect(world.Agenda.Now < limit, "watch-liveness", () => $"waited in vain for {what}. "
                + string.Join(' ', [.. world.Nodes, .. Readers.SelectMany(client => client.Watches).Where(watch => !watch.IsComplete)]));
        }
    }
}
