using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text.RegularExpressions;
using Google.Protobuf;
using Grpc.Core;
using Xunit.Sdk;

namespace Paxos.Node.Tests.Processes.SmallRequests;

/// <summary>How a call has ended.</summary>
internal enum Outcome
{
    Answered,
    Refused,
    TimedOut,

    /// <summary>The caller went away.</summary>
    Left,

    /// <summary>It got neither a right response, nor a refusal, nor the node's timeout.</summary>
    Failed,
}

/// <summary>A transaction with a marker.</summary>
/// <param name="Node">The index of its client node.</param>
internal sealed record MarkedCall(ByteString Marker, int Node, long SentAt, Outcome Outcome);

/// <summary>What became of the calls of one kind in one phase.</summary>
internal sealed partial class Tally(Kind kind)
{
    // Later large responses are only measured.
    private const int SamplesMax = 4;
    private const int ReasonLengthMax = 400;

    private readonly ConcurrentDictionary<(Outcome Outcome, string Reason), (int Count, string Example)> outcomes = [];
    private readonly ConcurrentQueue<(Call Call, ResponseReader Response)> samples = [];
    private readonly ConcurrentQueue<MarkedCall> marked = [];
    private int sampled;
    private volatile bool hasAnswer;

    public Kind Kind => kind;

    public bool HasAnswer => hasAnswer;

    /// <summary>The timestamp of its last outcome.</summary>
    public long EndedAt { get; private set; }

    /// <summary>The most frequent reasons for which calls were not answered.</summary>
    public IEnumerable<string> Reasons => outcomes.Where(entry => entry.Key.Outcome is Outcome.Refused or Outcome.TimedOut)
        .OrderByDescending(entry => entry.Value.Count).Take(2).Select(entry => $"{entry.Value.Count} × {entry.Value.Example}");

    public int this[Outcome outcome] => outcomes.Where(entry => entry.Key.Outcome == outcome).Sum(entry => entry.Value.Count);

    public static Outcome OutcomeOf(Status status) => status.StatusCode switch
    {
        StatusCode.OK => Outcome.Answered,
        StatusCode.DeadlineExceeded => Outcome.TimedOut,
        _ when status.Detail.Contains("request timed out", StringComparison.Ordinal) => Outcome.TimedOut,
        _ when status.Detail.Contains("was executed", StringComparison.Ordinal) => Outcome.Failed,
        StatusCode.Unavailable or StatusCode.ResourceExhausted => Outcome.Refused,

        // As in etcd, locks and elections pass on the words of an error, and not its code.
        StatusCode.Unknown when Refusal().IsMatch(status.Detail) => Outcome.Refused,

        // A store that fills up compacts by itself.
        StatusCode.OutOfRange when status.Detail.Contains("compacted", StringComparison.Ordinal) => Outcome.Refused,
        _ => Outcome.Failed,
    };

    /// <summary>Whether a response that has begun is to be kept and checked in full.</summary>
    public bool TakesSample() => Interlocked.Increment(ref sampled) <= SamplesMax;

    public void Add(Outcome outcome, string reason = "")
    {
        if (outcome == Outcome.Answered)
        {
            hasAnswer = true;
        }

        EndedAt = Stopwatch.GetTimestamp();
        var example = reason[..Math.Min(reason.Length, ReasonLengthMax)].ReplaceLineEndings(" ");
        outcomes.AddOrUpdate((outcome, Number().Replace(example, "")), (1, example), (_, known) => (known.Count + 1, known.Example));
    }

    public void Add(MarkedCall call) => marked.Enqueue(call);

    /// <summary>Checks the size of a response at once, and its contents when the load is over, which parsing would disturb.</summary>
    public void AddAnswer(Call call, ResponseReader response)
    {
        if (response.Bytes < response.BytesMin)
        {
            Add(Outcome.Failed, $"a response of {response.Bytes} bytes, where its keys and values have {response.BytesMin}");
            return;
        }

        Add(Outcome.Answered);
        if (response.HasAll)
        {
            samples.Enqueue((call, response));
        }
    }

    /// <summary>What was wrong.</summary>
    /// <param name="stored">The markers in the store; null if it cannot be read.</param>
    public IEnumerable<string> Judge(IReadOnlyList<Markers> watchers, HashSet<ByteString>? stored)
    {
        while (samples.TryDequeue(out var sample))
        {
            try
            {
                sample.Call.Check(sample.Response.Parse());
            }
            catch (Exception wrong) when (wrong is XunitException or InvalidProtocolBufferException or InvalidJsonException)
            {
                Add(Outcome.Failed, $"a wrong response: {wrong.Message} The request: {sample.Call.Request}");
            }
        }

        (int Count, string Text)[] findings =
        [
            (HasAnswer ? 0 : 1, $"no caller was answered: {string.Join("; ", Reasons)}"),
            (marked.Count(call => call.Outcome == Outcome.TimedOut && watchers[call.Node].WasPrompt(call.Marker, call.SentAt)),
                "a write was executed promptly, and reported as timed out"),
            (marked.Count(call => call.Outcome == Outcome.Refused && stored?.Contains(call.Marker) == true), "a refused write was stored"),
            (marked.Count(call => call.Outcome == Outcome.Answered && stored?.Contains(call.Marker) == false), "an answered write is lost"),
            .. outcomes.Where(entry => entry.Key.Outcome == Outcome.Failed).Select(entry => entry.Value)
                .OrderByDescending(failure => failure.Count).Take(3),
        ];
        return [.. findings.Where(finding => finding.Count > 0).Select(finding => $"{kind.Name}: {finding.Count} × {finding.Text}")];
    }

    [GeneratedRegex(@"\d+")]
    private static partial Regex Number();

    [GeneratedRegex("etcdserver: (too many|no leader)")]
    private static partial Regex Refusal();
}
