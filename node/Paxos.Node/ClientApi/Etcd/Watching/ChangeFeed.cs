using Grpc.Core;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Store;
using Event = Paxos.Node.Protos.Etcd.Event;
using Lock = System.Threading.Lock;

namespace Paxos.Node.ClientApi.Etcd.Watching;

/// <summary>
/// Reads the store's changes once and distributes them to all watches that are up to date, so that thousands of watches cost the learner no
/// more than one. The feed stops when there is no watch. May be used from any thread.
/// </summary>
/// <remarks>
/// One query waits at a learner at any time, for the smallest range that covers all watches; the client role repeats it at another learner
/// when that one is lost. A watch whose caller does not read leaves the feed and catches up separately. The query is in the node's name,
/// so changes wait until every caller is confirmed in the users and roles of the state that they were read from (rule U1).
/// </remarks>
internal sealed class ChangeFeed(
    RevisionReader reader, WatchRights rights, WatchResponses responses, Action<Exception> onBug, TimeProvider timeProvider)
{
    /// <summary>How long a query waits for a change. After it the feed knows that nothing has changed until then.</summary>
    public static readonly TimeSpan PollTimeout = TimeSpan.FromSeconds(10);

    /// <summary>The delay after a query that no learner answered.</summary>
    public static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(100);

    // A response costs node and caller much more than one more event in it. So after sending many, the feed lets changes gather.
    private const int UnpacedResponsesMax = 50;
    private static readonly TimeSpan PausePerResponse = TimeSpan.FromMicroseconds(60);
    private static readonly TimeSpan PauseMax = TimeSpan.FromMilliseconds(25);

    private readonly Lock gate = new();
    private readonly WatcherIndex watchers = new();
    private CancellationTokenSource? pollCancellation;
    private ChangeQuery currentQuery;
    private long position;
    private bool isRunning;
    private int sentResponses;

    // At most the lowest ConfirmedAt of all watches.
    private long confirmedAt;

    /// <summary>Called for a watch that the feed no longer serves, from its position on.</summary>
    public Action<Watcher>? OnBehind { get; set; }

    /// <summary>Serves a watch from now on; returns false if it has missed changes that the feed has already delivered.</summary>
    public bool TryJoin(Watcher watcher)
    {
        lock (gate)
        {
            if (watcher.IsClosed)
            {
                return true;
            }

            if (watchers.Count == 0)
            {
                position = watcher.Position;
            }
            else if (watcher.Position < position)
            {
                return false;
            }

            confirmedAt = watchers.Count == 0 ? watcher.ConfirmedAt : Math.Min(confirmedAt, watcher.ConfirmedAt);
            watchers.Add(watcher);
            if (!isRunning)
            {
                isRunning = true;
                _ = Task.Run(RunAsync);
            }
            else if (pollCancellation is not null
                && (!currentQuery.Covers(watchers) || currentQuery.From > position || currentQuery.ConfirmedAt > confirmedAt))
            {
                pollCancellation.Cancel();
            }

            return true;
        }
    }

    /// <summary>No longer serves a watch.</summary>
    public void Leave(Watcher watcher)
    {
        lock (gate)
        {
            watchers.Remove(watcher);
        }
    }

    /// <summary>
    /// Sends the revision that watches have reached, after everything that was written before this call was sent to them. Sends nothing
    /// when one of them is behind, or waits for a future revision.
    /// </summary>
    /// <param name="about">The watches, all of one stream.</param>
    /// <param name="id">The watch id in the response: that of the only watch, or <see cref="WatchResponses.NoWatch"/> for all.</param>
    /// <exception cref="RpcException">The store does not answer.</exception>
    public async Task SendProgressAsync(IReadOnlyCollection<Watcher> about, long id, CancellationToken cancellationToken)
    {
        ChangeQuery query;
        lock (gate)
        {
            if (about.Count == 0 || !about.All(watchers.Contains))
            {
                return;
            }

            query = new ChangeQuery(watchers.Range, watchers.HasPrevious, position, confirmedAt);
        }

        var read = await ReadAsync(query, RequestKind.LinearizableRead, EtcdStatus.Conventions.DefaultDeadline, cancellationToken);
        List<Watcher> behind;
        lock (gate)
        {
            behind = read.Result is ChangesResult changes ? Deliver(query, changes, read.Omitted) : [];
            if (about.All(watcher => watchers.Contains(watcher) && watcher.Options.StartRevision < position))
            {
                about.First().Outbox.TryAdd(about.First(), responses.Progress(id, position - 1));
            }
        }

        behind.ForEach(watcher => OnBehind?.Invoke(watcher));
    }

    private async Task RunAsync()
    {
        try
        {
            await PollAsync();
        }
#pragma warning disable CA1031 // Ends the process: otherwise all watches would be silent for ever.
        catch (Exception bug) when (bug is not ObjectDisposedException)
#pragma warning restore CA1031
        {
            onBug(bug);
        }
    }

    private async Task PollAsync()
    {
        while (BeginPoll() is { } source)
        {
            using (source)
            {
                try
                {
                    var query = currentQuery;
                    var pause = OnResult(query, await ReadAsync(query, RequestKind.Watch, PollTimeout, source.Token));
                    await Task.Delay(pause, timeProvider);
                }
                catch (OperationCanceledException)
                {
                    // A new watch needs more than this query covers; the next one covers it.
                }
                catch (RpcException)
                {
                    // No learner answered. The watches continue when one does.
                    await Task.Delay(RetryDelay, timeProvider);
                }
                finally
                {
                    lock (gate)
                    {
                        pollCancellation = null;
                    }
                }
            }
        }
    }

    private async Task<WholeRevisions> ReadAsync(
        ChangeQuery query, RequestKind kind, TimeSpan deadline, CancellationToken cancellationToken)
    {
        var read = await reader.ReadAsync(query.ToOperation(), kind, deadline, cancellationToken);
        while (read.Result is ChangesResult { AccessVersion: > 0 and var version } && FindUnconfirmed(version) is [_, ..] unconfirmed)
        {
            await rights.ConfirmAsync(unconfirmed, cancellationToken);
        }

        return read;
    }

    private Watcher[] FindUnconfirmed(long version)
    {
        lock (gate)
        {
            if (version <= confirmedAt)
            {
                return [];
            }

            watchers.All.Where(watcher => watcher.IsClosed).ToList().ForEach(watcher => watchers.Remove(watcher));
            var unconfirmed = watchers.All.Where(watcher => watcher.ConfirmedAt < version).ToArray();
            confirmedAt = unconfirmed.Length == 0 ? version : confirmedAt;
            return unconfirmed;
        }
    }

    private CancellationTokenSource? BeginPoll()
    {
        lock (gate)
        {
            isRunning = watchers.Count > 0;
            currentQuery = new ChangeQuery(watchers.Range, watchers.HasPrevious, position, confirmedAt);
            return pollCancellation = isRunning ? new CancellationTokenSource() : null;
        }
    }

    /// <returns>The pause before the next query; none while more changes wait.</returns>
    private TimeSpan OnResult(ChangeQuery query, WholeRevisions read)
    {
        List<Watcher> behind;
        int sent;
        lock (gate)
        {
            sentResponses = 0;
            behind = read.Result is ChangesResult changes ? Deliver(query, changes, read.Omitted) : RemoveAll();
            sent = read.Result is ChangesResult last && last.Next > last.Revision ? sentResponses : 0;
        }

        behind.ForEach(watcher => OnBehind?.Invoke(watcher));
        return sent <= UnpacedResponsesMax ? TimeSpan.Zero : TimeSpan.FromTicks(Math.Min(PauseMax.Ticks, sent * PausePerResponse.Ticks));
    }

    /// <returns>Watches that had no room for the changes, or must read omitted ones. The feed no longer serves them.</returns>
    private List<Watcher> Deliver(ChangeQuery query, ChangesResult result, WatchRange? omitted)
    {
        // Changes would be lost if the result did not cover all watches or began after the position. An outdated result has nothing new.
        // If a watch has joined since the callers were confirmed, the next query brings the changes again.
        if (!query.Covers(watchers) || query.From > position || result.Next <= position || result.AccessVersion > confirmedAt)
        {
            return [];
        }

        var behind = new List<Watcher>();
        var changes = result.Changes.Where(change => change.Current.ModRevision >= position).Select(WatchResponses.ToEvent);
        foreach (var (equal, events) in watchers.Distribute(changes))
        {
            Send(equal, events, behind);
            sentResponses += equal.Count;
        }

        behind.AddRange(omitted is { } keys ? watchers.All.Where(watcher => watcher.Options.Range.Overlaps(keys)) : []);
        RemoveBehind(behind);
        position = result.Next;
        return behind;
    }

    // The watches of one range. Nearly all get all its events, with or without previous values, and share those.
    private void Send(HashSet<Watcher> equal, List<Event> events, List<Watcher> behind)
    {
        var shared = new Dictionary<(bool HasPrevious, bool SkipsPuts, bool SkipsDeletions, long From), SharedEvents?>();
        foreach (var watcher in equal)
        {
            var (options, hasPrevious) = (watcher.Options, watcher.Options.HasPrevious);
            var kind = (hasPrevious, options.SkipsPuts, options.SkipsDeletions, Math.Max(watcher.From, events[0].Kv.ModRevision));
            if (!shared.TryGetValue(kind, out var own))
            {
                shared[kind] = own = Select(events.FindAll(watcher.Matches), hasPrevious, equal.Count);
            }

            if (own is not null && !watcher.Outbox.TryAdd(watcher, own, responses))
            {
                behind.Add(watcher);
            }
        }
    }

    private static SharedEvents? Select(List<Event> events, bool hasPrevious, int watches) => events.Count == 0 ? null : new(
        events.Select(change => hasPrevious || change.PrevKv is null ? change : new Event { Type = change.Type, Kv = change.Kv }), watches);

    // The next changes are compacted, or the store is corrupt. Each watch finds out separately and informs its caller.
    private List<Watcher> RemoveAll()
    {
        var all = watchers.All.ToList();
        RemoveBehind(all);
        return all;
    }

    private void RemoveBehind(List<Watcher> behind)
    {
        foreach (var watcher in behind)
        {
            watcher.Position = Math.Max(watcher.Position, position);
            watchers.Remove(watcher);
        }
    }

    private readonly record struct ChangeQuery(WatchRange Range, bool HasPrevious, long From, long ConfirmedAt)
    {
        public bool Covers(WatcherIndex watchers) =>
            watchers.Count == 0 || (Range.Covers(watchers.Range) && (HasPrevious || !watchers.HasPrevious));

        public ChangesOperation ToOperation() =>
            new(Range.Key.Memory, Range.End.Memory, From) { ReturnsPrevious = HasPrevious, KnownAccessVersion = ConfirmedAt };
    }
}
