using Paxos.Primitives;

namespace Paxos.Serving.Routing;

/// <summary>
/// For how long calls of one kind have waited without any of them succeeding, and how long that may take. A queue that moves has no such
/// wait, however long it is.
/// </summary>
internal sealed class ResponseWait(long patienceMillisecondsMin)
{
    private const long PatienceMillisecondsMax = 30_000;

    // A write that usually waits for one sync may also wait for an earlier batch, and for two syncs of metadata.
    private const int PatienceFactor = 4;

    // Responses come in bursts, so only the longest wait of each period is a sample.
    private const long PeriodMilliseconds = 1_000;
    private const int SamplesMax = 4;

    private readonly List<long> samples = [];
    private Instant? waitingSince;
    private bool hasCall;
    private Instant firstWaitAt;
    private Instant periodStart;
    private Instant routeChangedAt;
    private long usualMilliseconds;

    public Instant? SucceededAt { get; private set; }

    /// <summary>The wait from which calls count as failing: a few usual waits, where those are long.</summary>
    public long PatienceMilliseconds =>
        Math.Max(patienceMillisecondsMin, Math.Min(PatienceFactor * usualMilliseconds, PatienceMillisecondsMax));

    public bool IsWaiting => waitingSince is not null;

    public long MillisecondsAt(Instant now) => now.Since(waitingSince ?? now);

    public bool IsOverdue(Instant now) => MillisecondsAt(now) >= PatienceMilliseconds;

    public void Begin(Instant now)
    {
        BeginWithoutCall(now);
        hasCall = true;
    }

    /// <summary>Begins a wait that a response to an earlier call may end at any moment, so its length tells nothing.</summary>
    public void BeginWithoutCall(Instant now)
    {
        firstWaitAt = IsWaiting ? firstWaitAt : now;
        waitingSince ??= now;
    }

    /// <summary>Begins a wait anew, unless it is overdue already, or has been extended for as long as calls may ever take.</summary>
    public void Extend(Instant now) =>
        waitingSince = IsWaiting && !IsOverdue(now) && now.Since(firstWaitAt) < PatienceMillisecondsMax ? now : waitingSince;

    /// <summary>The wait for an earlier leader or learner tells nothing about usual waits.</summary>
    public void OnRouteChanged(Instant now) => routeChangedAt = now;

    public void Succeed(Instant now)
    {
        if (hasCall)
        {
            AddSample(Math.Min(Math.Min(MillisecondsAt(now), now.Since(routeChangedAt)), PatienceMilliseconds), now);
        }

        SucceededAt = now;
        waitingSince = null;
        hasCall = false;
    }

    private void AddSample(long milliseconds, Instant now)
    {
        if (samples.Count == 0 || now.Since(periodStart) >= PeriodMilliseconds)
        {
            periodStart = now;
            samples.Add(milliseconds);
            samples.RemoveRange(0, Math.Max(0, samples.Count - SamplesMax));
        }
        else if (milliseconds > samples[^1])
        {
            samples[^1] = milliseconds;
        }
        else
        {
            return;
        }

        // The second longest, so that one outage does not delay the detection of the next.
        usualMilliseconds = samples.OrderDescending().Take(2).Last();
    }
}
