using Paxos.Consensus.Log;
using Paxos.Primitives;
using Paxos.Serving.Messages;
using Paxos.Serving.Sessions;

namespace Paxos.Serving.Routing;

/// <summary>One of a client node's sessions, and the writes under it that wait for their responses.</summary>
internal sealed class ClientSession(SessionId id, Instant now, bool isUrgent)
{
    private ulong nextSequence = 1;

    public SessionId Id { get; } = id;

    /// <summary>
    /// Whether it carries only urgent writes, such as lease renewals, so that other writes can neither fill its window nor queue ahead of
    /// them.
    /// </summary>
    public bool IsUrgent { get; } = isUrgent;

    /// <summary>When a response last showed that the session exists.</summary>
    public Instant ConfirmedAt { get; set; } = now;

    /// <summary>When a command was last sent that keeps the session from expiring.</summary>
    public Instant SentAt { get; set; } = now;

    /// <summary>The lowest sequence number that still waits for a response.</summary>
    public ulong AckedBelow => Pending.Count > 0 ? Pending.Lowest : nextSequence;

    public bool HasCapacity => nextSequence < AckedBelow + SessionTable.WindowMax;

    public SequenceWindow<PendingRequest> Pending { get; } = new();

    /// <summary>Adds a pending write, and returns the sequence number assigned to it.</summary>
    public ulong Add(PendingRequest write)
    {
        Pending.TryAdd(nextSequence, write);
        return nextSequence++;
    }
}

/// <summary>
/// A client node's sessions (Ongaro's thesis, section 6.3). Each write carries a session id and a sequence number, by which learners
/// execute a retried write only once. A session allows a limited number of unanswered writes, its window. This class opens another session
/// when all windows are full, and keeps idle sessions from expiring.
/// </summary>
public sealed class ClientSessions(ServingNode node, ClientRoutes routes)
{
    // One urgent session in use, and one that waits for a late response.
    private const int UrgentSessionsMax = 2;
    private const int BackoffDoublingsMax = 3;

    // Sorted lists instead of trees: they are short, every tick enumerates them, and enumerating a tree allocates.
    private readonly SortedList<SessionId, ClientSession> sessions = [];

    // The OpenSession commands that have no response yet, by nonce.
    private readonly SortedList<ulong, PendingOpen> opening = [];
    private ulong openedCount;

    public int Count => sessions.Count;

    /// <summary>Counts the commands that it has sent to open and renew sessions.</summary>
    public long SubmittedCount { get; private set; }

    /// <summary>
    /// Whether an urgent session is needed; set by the first urgent write. Until it is open, urgent writes use normal sessions.
    /// </summary>
    public bool WantsUrgent { get; set; }

    internal IEnumerable<ClientSession> All => sessions.Values;

    internal ClientSession? Find(SessionId id) => sessions.GetValueOrDefault(id);

    /// <summary>
    /// Whether a new command may use the session. A session that has had no response for half its time to live is avoided, because it might
    /// expire before the command arrives.
    /// </summary>
    internal bool IsOpenForWrites(ClientSession session) =>
        session.HasCapacity && node.Now.Since(session.ConfirmedAt) < node.Options.SessionTimeToLiveMilliseconds / 2;

    /// <summary>The first urgent or normal session that is open for writes; null if there is none.</summary>
    internal ClientSession? FindOpen(bool isUrgent)
    {
        for (var index = 0; index < sessions.Count; index++)
        {
            if (sessions.GetValueAtIndex(index) is var session && session.IsUrgent == isUrgent && IsOpenForWrites(session))
            {
                return session;
            }
        }

        return null;
    }

    internal IReadOnlyList<SubscribedSession> ToSubscribed() =>
        [.. sessions.Values.Select(session => new SubscribedSession(session.Id, session.AckedBelow))];

    /// <summary>
    /// Opens, renews and drops sessions. Opening waits until a learner is known, because the learner reports the new session's id.
    /// </summary>
    public void Tick()
    {
        if (routes.Leader.Length > 0)
        {
            if (routes.Learner.Length > 0 && opening.Count == 0)
            {
                OpenIfNeeded(isUrgent: false, node.Options.SessionsMax);
                OpenIfNeeded(isUrgent: true, WantsUrgent ? UrgentSessionsMax : 0);
            }

            RetryPendingOpens();
            KeepAlive();
        }

        // Drop sessions that accept no new commands and have none pending, so that others can be opened.
        foreach (var session in sessions.Values.Where(session => !IsOpenForWrites(session) && session.Pending.Count == 0).ToArray())
        {
            sessions.Remove(session.Id);
        }
    }

    /// <summary>Sends a keep-alive ahead of time, to see whether it is committed. Without a session, one is being opened anyway.</summary>
    public void RenewOne()
    {
        if (sessions.Count > 0)
        {
            Renew(sessions.GetValueAtIndex(sessions.Count - 1));
        }
    }

    internal void OnSessionOpened(SessionOpened opened)
    {
        if (opening.Remove(opened.Nonce, out var pending))
        {
            sessions.Add(opened.Session, new ClientSession(opened.Session, node.Now, pending.IsUrgent));
            node.Report(new SessionReady(opened.Session));
        }
    }

    internal void OnSessionExpired(ClientSession session)
    {
        sessions.Remove(session.Id);
        node.Report(new SessionLost(session.Id));
    }

    private void OpenIfNeeded(bool isUrgent, int countMax)
    {
        if (countMax > 0 && FindOpen(isUrgent) is null && sessions.Values.Count(session => session.IsUrgent == isUrgent) < countMax)
        {
            var nonce = (node.Context.IncarnationId << 16) | (++openedCount & 0xFFFF);
            Open(nonce, isUrgent, repeats: 0);
        }
    }

    // Retries reuse the nonce, so that a late response to any attempt is accepted (rule Q1 in protocol.md). Extra sessions opened by
    // duplicates expire unused.
    private void RetryPendingOpens()
    {
        for (var index = 0; index < opening.Count; index++)
        {
            var nonce = opening.GetKeyAtIndex(index);
            var pending = opening.GetValueAtIndex(index);
            var isSameRoute = pending.FirstHop == routes.LeaderRoute.FirstHop && pending.Learner == routes.Learner;
            var timeout = (5L * node.Options.ResendMilliseconds) << Math.Min(pending.Repeats, BackoffDoublingsMax);
            if (!isSameRoute || node.Now.Since(pending.SentAt) >= timeout)
            {
                Open(nonce, pending.IsUrgent, isSameRoute ? pending.Repeats + 1 : 0);
            }
        }
    }

    private void Open(ulong nonce, bool isUrgent, int repeats)
    {
        opening[nonce] = new PendingOpen(isUrgent, node.Now, repeats, routes.LeaderRoute.FirstHop, routes.Learner);
        SubmittedCount++;
        routes.Submit([new OpenSession(nonce)]);
    }

    private void KeepAlive()
    {
        var interval = node.Options.SessionTimeToLiveMilliseconds / 3;
        foreach (var session in sessions.Values)
        {
            if (node.Now.Since(session.SentAt) >= interval)
            {
                Renew(session);

                // The next one is brought forward to a round time, so that the idle sessions of all nodes share their disk writes.
                var phase = (node.Context.ReadDate?.Invoke().Milliseconds ?? 0) % interval;
                session.SentAt = node.Now.Plus(-Math.Clamp(phase, 0, interval / 2));
            }
        }
    }

    private void Renew(ClientSession session)
    {
        session.SentAt = node.Now;
        SubmittedCount++;
        routes.Submit([new KeepAlive(session.Id)]);
    }

    private readonly record struct PendingOpen(bool IsUrgent, Instant SentAt, int Repeats, string FirstHop, string Learner);
}
