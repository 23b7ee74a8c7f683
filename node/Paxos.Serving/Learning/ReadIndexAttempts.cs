using Paxos.Primitives;

namespace Paxos.Serving.Learning;

/// <summary>
/// Tracks a learner's outstanding read index requests. A timeout triggers a retry but does not invalidate the request: each response
/// releases exactly the reads that arrived before its request was sent (rule Q1 in protocol.md). Reads are numbered from 1 in order of
/// arrival.
/// </summary>
internal sealed class ReadIndexAttempts(ServingNode node)
{
    // Bounds the outstanding requests. At the longest retry timeout, the oldest request is 25 s old when it is dropped.
    private const int AttemptsMax = 64;

    // Exponential backoff: the retry timeout doubles after this many unanswered requests.
    private const int AttemptsPerDoubling = 8;
    private const int DoublingsMax = 3;

    private readonly List<(ulong Nonce, long LastRead, Instant SentAt)> attempts = [];

    // How many of the last attempts went to the current leader.
    private int toPresentLeader;

    /// <summary>Whether to send a request now. <paramref name="lastRead"/> is the number of the newest waiting read.</summary>
    public bool IsDue(long lastRead)
    {
        var timeout = (long)node.Options.ResendMilliseconds << Math.Min(toPresentLeader / AttemptsPerDoubling, DoublingsMax);
        var inFlight = 0;
        while (inFlight < toPresentLeader && node.Now.Since(attempts[^(inFlight + 1)].SentAt) < timeout)
        {
            inFlight++;
        }

        return inFlight == 0 || (inFlight < node.Options.ReadIndexesInFlightMax && lastRead > attempts[^1].LastRead);
    }

    /// <returns>The nonce of the new request. Nonces are never reused, so an old response cannot match a new request.</returns>
    public ulong Add(long lastRead)
    {
        if (attempts.Count == AttemptsMax)
        {
            attempts.RemoveAt(0);
        }

        var nonce = node.Random.NextBits();
        attempts.Add((nonce, lastRead, node.Now));
        toPresentLeader = Math.Min(toPresentLeader + 1, attempts.Count);
        return nonce;
    }

    /// <returns>The last read that the response with this nonce releases; 0 for none.</returns>
    public long OnResponse(ulong nonce)
    {
        for (var index = 0; index < attempts.Count; index++)
        {
            if (attempts[index].Nonce == nonce)
            {
                var lastRead = attempts[index].LastRead;
                attempts.RemoveAll(attempt => attempt.LastRead <= lastRead);
                toPresentLeader = Math.Min(toPresentLeader, attempts.Count);
                return lastRead;
            }
        }

        return 0;
    }

    /// <summary>The former leader may never respond, so the next request does not wait for a timeout.</summary>
    public void OnLeaderChanged() => toPresentLeader = 0;
}
