using Paxos.Consensus.Log;
using Paxos.Primitives;

namespace Paxos.Serving.Sessions;

/// <summary>
/// One session of <see cref="SessionTable"/>: a window of sequence numbers, and the responses of the commands already executed, so that
/// each is executed only once (rule L3 in protocol.md).
/// </summary>
/// <remarks>
/// A cached response marks its command as executed. Commands below the window are dropped, so a session needs to remember nothing but the
/// responses in its window.
/// </remarks>
internal sealed class SessionState
{
    private readonly SequenceWindow<ReadOnlyMemory<byte>> responses;
    private readonly ulong nonce;

    // Not replicated, so a copy for a snapshot takes them along without copying them.
    private SequenceWindow<ReadOnlyMemory<byte>>? substitutes;
    private long substituteBytes;

    public SessionState(SessionId id, ulong nonce, long lastActive)
        : this(id, nonce, lastActive, new SequenceWindow<ReadOnlyMemory<byte>>())
    {
    }

    private SessionState(SessionId id, ulong nonce, long lastActive, SequenceWindow<ReadOnlyMemory<byte>> responses)
    {
        Id = id;
        this.nonce = nonce;
        LastActive = lastActive;
        this.responses = responses;
    }

    public SessionId Id { get; }

    /// <summary>The cluster time (replicated clock) of its last command or keep-alive, in milliseconds.</summary>
    public long LastActive { get; set; }

    /// <summary>The client node has the responses of all sequences below this one.</summary>
    public ulong AckedBelow { get; private set; }

    /// <summary>
    /// For copy-on-write: how many snapshots of the session table had been taken when this object was created. Once another is taken, this
    /// object is shared with it and must not be changed.
    /// </summary>
    public long Generation { get; set; }

    public long ResponseBytes { get; private set; }

    /// <summary>A copy that may be changed until the next snapshot of the table.</summary>
    public SessionState Copy(long generation) => new(Id, nonce, LastActive, new SequenceWindow<ReadOnlyMemory<byte>>(responses))
    {
        AckedBelow = AckedBelow,
        Generation = generation,
        ResponseBytes = ResponseBytes,
        substitutes = substitutes,
        substituteBytes = substituteBytes,
    };

    /// <summary>Finds the response to <paramref name="sequence"/>, if the command was executed and its response is still kept.</summary>
    public bool TryGetResponse(ulong sequence, out ReadOnlyMemory<byte> response) => responses.TryGetValue(sequence, out response);

    /// <summary>Keeps the response of an executed command.</summary>
    public void Record(ulong sequence, ReadOnlyMemory<byte> response)
    {
        Invariant.Check(
            sequence >= AckedBelow && sequence - AckedBelow < SessionTable.WindowMax,
            $"L3: sequence {sequence} of session {Id} was executed outside the window that starts at {AckedBelow}");
        var isFirst = responses.TryAdd(sequence, response);
        Invariant.Check(isFirst, $"L3: sequence {sequence} of session {Id} was executed twice");
        ResponseBytes += response.Length;
    }

    /// <summary>
    /// Keeps, on this learner only, what the client node gets in the place of a recorded response. These have as many bytes again.
    /// </summary>
    public void KeepSubstitute(ulong sequence, ReadOnlyMemory<byte> response)
    {
        if (substituteBytes + response.Length <= SessionTable.ResponseBytesMax && (substitutes ??= new()).TryAdd(sequence, response))
        {
            substituteBytes += response.Length;
        }
    }

    public bool TryGetSubstitute(ulong sequence, out ReadOnlyMemory<byte> response)
    {
        response = default;
        return substitutes is not null && substitutes.TryGetValue(sequence, out response);
    }

    /// <summary>Raises <see cref="AckedBelow"/>, never lowers it, and drops the responses below it.</summary>
    public void Acknowledge(ulong ackedBelow)
    {
        AckedBelow = Math.Max(AckedBelow, ackedBelow);
        while (responses.Count > 0 && responses.Lowest < AckedBelow)
        {
            if (substitutes is not null && substitutes.Remove(responses.Lowest, out var substitute))
            {
                substituteBytes -= substitute.Length;
            }

            responses.Remove(responses.Lowest, out var response);
            ResponseBytes -= response.Length;
        }
    }

    /// <summary>The kept responses from <paramref name="sequence"/> on, in order.</summary>
    public IReadOnlyList<CachedResponse> ResponsesFrom(ulong sequence) =>
        [.. responses.Where(cached => cached.Key >= sequence).Select(cached => new CachedResponse(cached.Key, cached.Value))];

    public SessionSnapshot Export() => new(Id, nonce, LastActive, AckedBelow, ResponsesFrom(0));
}

/// <summary>The whole replicated state of one session.</summary>
/// <param name="Nonce">The nonce of the command that opened it.</param>
/// <param name="LastActive">The cluster time of its last command or keep-alive, in milliseconds.</param>
/// <param name="AckedBelow">The client node has the responses of all sequences below this one.</param>
/// <param name="Responses">The responses still kept, by sequence.</param>
internal sealed record SessionSnapshot(
    SessionId Id,
    ulong Nonce,
    long LastActive,
    ulong AckedBelow,
    IReadOnlyList<CachedResponse> Responses);

/// <summary>The response to an executed command, kept until the client node acknowledges it.</summary>
/// <param name="Sequence">The command's sequence in its session.</param>
internal readonly record struct CachedResponse(ulong Sequence, ReadOnlyMemory<byte> Response);
