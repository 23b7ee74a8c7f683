using System.Collections.Concurrent;
using System.IO.Pipelines;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace Paxos.Node.Tests.ClientApi.Etcd;

/// <summary>Records where a call gives up its thread while the web server holds bytes of it that are not flushed.</summary>
internal sealed class UnflushedBytes : IStartupFilter
{
    // The handler runs whenever a thread enters or leaves the flow of a call, and so at each await that waits.
    private static readonly AsyncLocal<Body?> Current = new(change =>
    {
        change.PreviousValue?.OnLeft();
        change.CurrentValue?.OnEntered();
    });

    private long flushedBytes;

    /// <summary>The stack trace of each such wait.</summary>
    public ConcurrentQueue<string> Waits { get; } = new();

    public long FlushedBytes => Interlocked.Read(ref flushedBytes);

    public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) => app => next(app.Use(ObserveAsync));

    private async Task ObserveAsync(HttpContext http, RequestDelegate next)
    {
        var body = new Body(this, http.Features.GetRequiredFeature<IHttpResponseBodyFeature>());
        http.Features.Set<IHttpResponseBodyFeature>(body);
        Current.Value = body;
        try
        {
            await next(http);
        }
        finally
        {
            body.OnFlushed();
        }
    }

    private sealed class Body(UnflushedBytes owner, IHttpResponseBodyFeature inner) : PipeWriter, IHttpResponseBodyFeature
    {
        private int unflushedBytes;
        private int threadsInCall;
        private Thread? writingThread;

        public Stream Stream => inner.Stream;

        public PipeWriter Writer => this;

        public void OnEntered() => Interlocked.Increment(ref threadsInCall);

        public void OnLeft()
        {
            Interlocked.Decrement(ref threadsInCall);
            if (writingThread == Thread.CurrentThread)
            {
                owner.Waits.Enqueue(Environment.StackTrace);
            }
        }

        public void OnFlushed()
        {
            Interlocked.Add(ref owner.flushedBytes, unflushedBytes);
            unflushedBytes = 0;
            writingThread = null;
        }

        public override void Advance(int bytes)
        {
            unflushedBytes += bytes;

            // A method can resume and end on this thread before its caller has reached its await on another. This thread then leaves
            // although the call does not wait, so only a thread that is alone in the call is judged.
            writingThread = Volatile.Read(ref threadsInCall) == 1 ? Thread.CurrentThread : null;
            inner.Writer.Advance(bytes);
        }

        public override ValueTask<FlushResult> FlushAsync(CancellationToken cancellationToken = default)
        {
            OnFlushed();
            return inner.Writer.FlushAsync(cancellationToken);
        }

        public override Memory<byte> GetMemory(int sizeHint = 0) => inner.Writer.GetMemory(sizeHint);

        public override Span<byte> GetSpan(int sizeHint = 0) => inner.Writer.GetSpan(sizeHint);

        public override void CancelPendingFlush() => inner.Writer.CancelPendingFlush();

        public override void Complete(Exception? exception = null) => inner.Writer.Complete(exception);

        public Task CompleteAsync() => inner.CompleteAsync();

        public void DisableBuffering() => inner.DisableBuffering();

        public Task StartAsync(CancellationToken cancellationToken = default) => inner.StartAsync(cancellationToken);

        public Task SendFileAsync(string path, long offset, long? count, CancellationToken cancellationToken = default) =>
            inner.SendFileAsync(path, offset, count, cancellationToken);
    }
}
