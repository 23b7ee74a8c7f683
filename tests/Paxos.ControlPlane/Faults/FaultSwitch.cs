namespace Paxos.ControlPlane.Faults;

/// <summary>Injects faults and records requests. Safe to use from any thread.</summary>
internal sealed class FaultSwitch : IDisposable
{
    private readonly Lock _gate = new();
    private readonly List<Rule> _rules = [];
    private readonly List<RequestRecord> _requests = [];
    private CancellationTokenSource _watches = new();
    private int _cuts;

    /// <summary>Raised for each request that the server has answered, before its client gets the answer.</summary>
    public event Action<RequestRecord>? Noted;

    /// <summary>Ends all watches that are open; their connections end in the middle, without a word.</summary>
    public void CloseWatches()
    {
        CancellationTokenSource ended;
        lock (_gate)
        {
            ended = _watches;
            _watches = new CancellationTokenSource();
        }

        ended.Cancel();
    }

    /// <summary>While set, watches stay open and say nothing: a dead connection as it looks from the client.</summary>
    public bool AreWatchesSilent { get; set; }

    /// <summary>Breaks the next watch event off in the middle of its line.</summary>
    public void CutNextLine()
    {
        lock (_gate)
        {
            _cuts++;
        }
    }

    /// <summary>Whether a watch is to end in the middle of its next line; asked once for each.</summary>
    public bool TakeCut()
    {
        lock (_gate)
        {
            return _cuts > 0 && _cuts-- > 0;
        }
    }

    /// <summary>Answers requests that fit with a code, without doing anything.</summary>
    /// <param name="fits">Which requests; by verb and resource as in <see cref="RequestRecord"/>.</param>
    /// <param name="code">The HTTP status: 409, 410, 429, 500…</param>
    /// <param name="times">How many of them.</param>
    public void Answer(Func<RequestRecord, bool> fits, int code, int times = 1) => Add(new Rule(fits, times, code));

    /// <summary>Takes all faults back.</summary>
    public void Clear()
    {
        lock (_gate)
        {
            _rules.Clear();
        }

        AreWatchesSilent = false;
    }

    /// <summary>All requests so far.</summary>
    public IReadOnlyList<RequestRecord> Requests
    {
        get
        {
            lock (_gate)
            {
                return [.. _requests];
            }
        }
    }

    /// <summary>Forgets the requests so far.</summary>
    public void ForgetRequests()
    {
        lock (_gate)
        {
            _requests.Clear();
        }
    }

    /// <summary>Ends when watches that are open now are to end.</summary>
    public CancellationToken WatchesClosed
    {
        get
        {
            lock (_gate)
            {
                return _watches.Token;
            }
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _watches.Dispose();

    /// <summary>The code with which a request is refused; null if it goes on to the server.</summary>
    public int? For(RequestRecord request)
    {
        lock (_gate)
        {
            var index = _rules.FindIndex(rule => rule.Times > 0 && rule.Fits(request));
            if (index < 0)
            {
                return null;
            }

            _rules[index] = _rules[index] with { Times = _rules[index].Times - 1 };
            return _rules[index].Code;
        }
    }

    /// <summary>Keeps the record of a request.</summary>
    public void Note(RequestRecord request)
    {
        lock (_gate)
        {
            _requests.Add(request);
        }

        Noted?.Invoke(request);
    }

    private void Add(Rule rule)
    {
        lock (_gate)
        {
            _rules.Add(rule);
        }
    }

    private sealed record Rule(Func<RequestRecord, bool> Fits, int Times, int Code);
}
