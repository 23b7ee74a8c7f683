using Grpc.Core;
using Paxos.Api.Network;
using Paxos.Linearizability.Etcd;
using Paxos.Store;
using Wire = Paxos.Node.Protos.Etcd;

namespace Paxos.Processes.Load;

/// <summary>A watch that goes on, stream after stream, behind the last revision that it was sent or told of.</summary>
internal sealed class Follower(string name, CallRecorder recorder, RangeOperation keys, bool hasPrevious)
{
    // As Kubernetes does for its consistent reads.
    private static readonly TimeSpan ProgressInterval = TimeSpan.FromMilliseconds(100);

    private long next;

    /// <summary>The first revision that it has not had; 0 begins at the present.</summary>
    public long Next { get => Volatile.Read(ref next); set => Volatile.Write(ref next, value); }

    /// <summary>Whether it requests progress. That moves a node's position, which would otherwise stay at the last event.</summary>
    public bool RequestsProgress { get; set; } = true;

    /// <summary>Watches on one stream until its time is up, it breaks or is compacted, or a revision is reached.</summary>
    public async Task WatchAsync(IRoute route, TimeSpan time, long until, CancellationToken cancellationToken)
    {
        try
        {
            await route.CallAsync(CallKind.Stream, (invoker, options) => StreamAsync(invoker, options, time, until), cancellationToken);
        }
        catch (Exception failure) when (CallRecorder.IsFailure(failure))
        {
            // The next stream goes on where this one has ended.
        }
    }

    private static async Task AskForProgressAsync(IClientStreamWriter<Wire.WatchRequest> requests, CancellationToken cancellationToken)
    {
        using var timer = new PeriodicTimer(ProgressInterval);
        await using var ending = cancellationToken.Register(timer.Dispose);
        do
        {
            await requests.TryWriteAsync(new() { ProgressRequest = new() });
        }
        while (await timer.WaitForNextTickAsync(CancellationToken.None));
    }

    private async Task<long> StreamAsync(CallInvoker invoker, CallOptions options, TimeSpan time, long until)
    {
        var asked = new ChangesOperation(keys.Key, keys.RangeEnd, Next) { ReturnsPrevious = hasPrevious };
        var begunAt = recorder.Microseconds;
        var answers = new List<WatchAnswer>();
        var asking = Task.CompletedTask;
        using var end = CancellationTokenSource.CreateLinkedTokenSource(options.CancellationToken);
        end.CancelAfter(time);
        using var stream = new Wire.Watch.WatchClient(invoker).Watch(options.WithCancellationToken(end.Token));
        try
        {
            await stream.RequestStream.TryWriteAsync(new() { CreateRequest = EtcdCalls.ToWire(asked) });
            asking = RequestsProgress ? AskForProgressAsync(stream.RequestStream, end.Token) : asking;
            while (Next <= until && answers is not [.., { CompactRevision: > 0 }] && await stream.ResponseStream.MoveNext())
            {
                if (Next == 0 && stream.ResponseStream.Current is { Created: true, Canceled: false, Header.Revision: var created })
                {
                    // Go's client resumes behind this revision too.
                    Next = created + 1;
                    asked = asked with { From = Next };
                    answers.Add(new WatchAnswer(begunAt, []) { Progress = created });
                }

                Receive(stream.ResponseStream.Current, answers);
            }
        }
        catch (Exception failure) when (end.IsCancellationRequested && CallRecorder.IsFailure(failure))
        {
            // Its time is up.
        }
        finally
        {
            await end.CancelAsync();
            await asking;
            recorder.Add(name, begunAt, asked, answers);
        }

        return Next;
    }

    private void Receive(Wire.WatchResponse response, List<WatchAnswer> answers)
    {
        if (response.Created || response is { Canceled: true, CompactRevision: 0 })
        {
            return;
        }

        var answer = new WatchAnswer(recorder.Microseconds, [.. response.Events.Select(EtcdCalls.FromWire)])
        {
            Progress = response is { Events.Count: 0, Canceled: false } ? response.Header.Revision : 0,
            CompactRevision = response.CompactRevision,
        };
        answers.Add(answer);
        var reached = answer.Events is [.., var last] ? last.Current.ModRevision : answer.Progress;
        Next = Math.Max(Next, Math.Max(reached + 1, answer.CompactRevision));
    }
}
