using Paxos.Consensus.Log;
using Paxos.Primitives;
using Paxos.Primitives.Encoding;

namespace Paxos.Serving.Sessions;

/// <summary>What the state machine does with a command of a session.</summary>
internal enum CommandAdmission
{
    /// <summary>This is its first copy: execute it, and record its response before the next command is admitted.</summary>
    Execute = 1,

    /// <summary>It was executed before: repeat the recorded response.</summary>
    Duplicate,

    /// <summary>
    /// This is a late copy of a command whose response the client node has acknowledged. It is neither executed nor answered: whether it
    /// was executed is no longer recorded, and the client node no longer waits for it.
    /// </summary>
    Acknowledged,

    /// <summary>
    /// Its sequence is too far above the acknowledged ones: reject it without recording it, so that it may be sent again.
    /// </summary>
    WindowFull,

    /// <summary>The session does not exist or has expired, so whether an earlier copy was executed is unknown.</summary>
    SessionExpired,
}

/// <summary>
/// The replicated table of sessions. Because of it, a command that is sent again, even to another leader, is executed
/// once and answered each time (Ongaro, "Consensus: Bridging Theory and Practice", 2014, section 6.3). Every call is
/// part of applying a batch, so all learners make the same calls and hold the same table. Time is the log's cluster
/// time (the leader's timestamps on batches), never a local clock.
/// </summary>
internal sealed class SessionTable
{
    /// <summary>
    /// The maximum number of unacknowledged commands of one session. It bounds a session's memory; a client node that needs more opens
    /// more sessions.
    /// </summary>
    public const ulong WindowMax = 1024;

    /// <summary>
    /// The maximum size of the responses that a session keeps: 4 MiB, or 4 KiB for each command in its window. Most responses have a few
    /// bytes. A command whose response does not fit, such as a transaction that returns large values, is still executed only once;
    /// see <see cref="ResultRecorder"/>.
    /// </summary>
    public const int ResponseBytesMax = 4 << 20;

    /// <summary>
    /// The maximum number of sessions; one more replaces the session that was idle for longest. A client node has a handful of them, so the
    /// bound only matters for client nodes that restart repeatedly before their sessions expire.
    /// </summary>
    public const int CountMax = 65_536;

    private readonly SortedDictionary<SessionId, SessionState> sessions = [];

    // The same sessions, the one idle for longest first. The order depends on the table alone, so that a learner that starts from a
    // snapshot evicts the same sessions.
    private readonly SortedSet<(long LastActive, SessionId Id)> byLastActive = [];

    // The number of calls of Freeze. A session created before the last one is copied before it is changed.
    private long generation;

    /// <summary>The number of sessions.</summary>
    public int Count => sessions.Count;

    /// <summary>Restores one session from a snapshot. It is validated, because it comes from a disk or another node.</summary>
    /// <exception cref="EncodingException">
    /// The session exists already, there are too many, or its responses are out of its window.
    /// </exception>
    public void Import(SessionSnapshot entry)
    {
        if (Count == CountMax || sessions.ContainsKey(entry.Id))
        {
            throw new EncodingException($"Session {entry.Id} is a duplicate, or exceeds the limit of {CountMax} sessions.");
        }

        var session = new SessionState(entry.Id, entry.Nonce, entry.LastActive);
        session.Acknowledge(entry.AckedBelow);
        foreach (var cached in entry.Responses)
        {
            if (Classify(session, cached.Sequence, entry.AckedBelow, out _) is not CommandAdmission.Execute)
            {
                throw new EncodingException(
                    $"Invalid snapshot: client session {entry.Id} stores the response to its request {cached.Sequence} twice, "
                    + $"or that request is not among the {WindowMax} that the session may store, starting at {entry.AckedBelow}.");
            }

            session.Record(cached.Sequence, cached.Response.ToArray());
        }

        Add(session);
    }

    /// <summary>Opens a session. If there are too many, the session idle for longest is closed.</summary>
    /// <param name="id">The position of the opening command in the log.</param>
    /// <param name="nonce">The nonce by which the client node recognises the response.</param>
    /// <param name="clusterTime">Cluster time, in milliseconds.</param>
    /// <returns>The session that was closed, or null.</returns>
    public SessionId? Open(SessionId id, ulong nonce, long clusterTime)
    {
        Invariant.Check(!sessions.ContainsKey(id), $"L3: session {id} is opened twice");
        SessionId? evicted = null;
        if (sessions.Count == CountMax)
        {
            evicted = byLastActive.Min.Id;
            Remove(sessions[byLastActive.Min.Id]);
        }

        Add(new SessionState(id, nonce, clusterTime));
        return evicted;
    }

    /// <summary>Whether the session exists.</summary>
    public bool Contains(SessionId id) => sessions.ContainsKey(id);

    /// <summary>Keeps a session from expiring, without a command.</summary>
    /// <returns>Whether the session exists.</returns>
    public bool Touch(SessionId id, long clusterTime)
    {
        if (!sessions.TryGetValue(id, out var session))
        {
            return false;
        }

        MarkActive(ToWritable(session), clusterTime);
        return true;
    }

    /// <summary>
    /// Decides what to do with a command. A command to execute or a duplicate keeps the session alive and acknowledges responses; other
    /// commands change nothing.
    /// </summary>
    /// <param name="sequence">The command's number in the session.</param>
    /// <param name="ackedBelow">
    /// The client node has the responses of all sequences below this one. A lower value than before is ignored.
    /// </param>
    /// <param name="clusterTime">Cluster time, in milliseconds.</param>
    /// <param name="response">The recorded response of a duplicate; empty otherwise.</param>
    public CommandAdmission Admit(
        SessionId id, ulong sequence, ulong ackedBelow, long clusterTime, out ReadOnlyMemory<byte> response)
    {
        if (!sessions.TryGetValue(id, out var session))
        {
            response = default;
            return CommandAdmission.SessionExpired;
        }

        var admission = Classify(session, sequence, Math.Max(session.AckedBelow, ackedBelow), out response);
        if (admission is CommandAdmission.Execute or CommandAdmission.Duplicate)
        {
            session = ToWritable(session);
            MarkActive(session, clusterTime);
            session.Acknowledge(ackedBelow);
        }

        return admission;
    }

    /// <summary>
    /// Keeps the response of an executed command. The bytes are not copied.
    /// </summary>
    /// <param name="sequence">The command's number in the session.</param>
    /// <param name="forgotten">
    /// The placeholder to cache instead if the session's responses would exceed <see cref="ResponseBytesMax"/>.
    /// </param>
    /// <returns>Whether the response itself was kept.</returns>
    public bool Record(SessionId id, ulong sequence, ReadOnlyMemory<byte> response, ReadOnlyMemory<byte> forgotten)
    {
        var exists = sessions.TryGetValue(id, out var session);
        Invariant.Check(exists, $"L3: sequence {sequence} was executed in session {id}, which does not exist");
        session = ToWritable(session!);
        var fits = session.ResponseBytes + response.Length <= ResponseBytesMax;
        session.Record(sequence, fits ? response : forgotten);
        return fits;
    }

    /// <summary>The longest response that an existing session can still keep.</summary>
    internal long FreeBytesOf(SessionId id) => ResponseBytesMax - sessions[id].ResponseBytes;

    /// <inheritdoc cref="SessionState.KeepSubstitute"/>
    internal void KeepSubstitute(SessionId id, ulong sequence, ReadOnlyMemory<byte> response) =>
        sessions[id].KeepSubstitute(sequence, response);

    /// <summary>What a client node gets when it asks again for a response of an existing session.</summary>
    internal ReadOnlyMemory<byte> ResponseFor(Awaiter awaiter, CommandKey key, ReadOnlyMemory<byte> recorded) =>
        awaiter == Awaiter.ReadsOutlines && sessions[key.Session].TryGetSubstitute(key.Sequence, out var substitute)
            ? substitute
            : recorded;

    /// <summary>
    /// The responses from <paramref name="ackedBelow"/> on, in order; none if the session does not exist. A learner sends them again when a
    /// client node subscribes.
    /// </summary>
    public IReadOnlyList<CachedResponse> ResponsesFrom(SessionId id, ulong ackedBelow) =>
        sessions.TryGetValue(id, out var session) ? session.ResponsesFrom(ackedBelow) : [];

    /// <summary>
    /// Closes the sessions that were idle for longer than <paramref name="timeToLiveMilliseconds"/>.
    /// </summary>
    /// <returns>The closed sessions, the one idle for longest first.</returns>
    public IReadOnlyList<SessionId> Expire(long clusterTime, long timeToLiveMilliseconds)
    {
        var expired = new List<SessionId>();
        while (byLastActive.Count > 0 && clusterTime - byLastActive.Min.LastActive > timeToLiveMilliseconds)
        {
            var id = byLastActive.Min.Id;
            expired.Add(id);
            Remove(sessions[id]);
        }

        return expired;
    }

    /// <summary>The replicated state of all sessions, by id.</summary>
    public IEnumerable<SessionSnapshot> Export() => sessions.Values.Select(session => session.Export());

    /// <summary>Like <see cref="Export"/>, but a copy-on-write snapshot: later changes do not affect it.</summary>
    public IEnumerable<SessionSnapshot> Freeze()
    {
        generation++;
        return sessions.Values.ToArray().Select(session => session.Export());
    }

    private static CommandAdmission Classify(SessionState session, ulong sequence, ulong ackedBelow, out ReadOnlyMemory<byte> response)
    {
        response = default;
        if (sequence < ackedBelow)
        {
            return CommandAdmission.Acknowledged;
        }

        if (sequence - ackedBelow >= WindowMax)
        {
            return CommandAdmission.WindowFull;
        }

        return session.TryGetResponse(sequence, out response) ? CommandAdmission.Duplicate : CommandAdmission.Execute;
    }

    private void MarkActive(SessionState session, long clusterTime)
    {
        if (clusterTime <= session.LastActive)
        {
            return;
        }

        byLastActive.Remove((session.LastActive, session.Id));
        session.LastActive = clusterTime;
        byLastActive.Add((session.LastActive, session.Id));
    }

    private SessionState ToWritable(SessionState session)
    {
        if (session.Generation >= generation)
        {
            return session;
        }

        var copy = session.Copy(generation);
        sessions[session.Id] = copy;
        return copy;
    }

    private void Add(SessionState session)
    {
        session.Generation = generation;
        sessions.Add(session.Id, session);
        byLastActive.Add((session.LastActive, session.Id));
    }

    private void Remove(SessionState session)
    {
        sessions.Remove(session.Id);
        byLastActive.Remove((session.LastActive, session.Id));
    }
}
