using Microsoft.Extensions.DependencyInjection;
using Paxos.Node.ClientApi.Requests;
using Paxos.Node.EventLoop;
using Paxos.Primitives;
using Paxos.Serving.Messages;

namespace Paxos.Node.Tests.ClientApi;

/// <summary>Replaces the client role by a thread that returns the test's responses to the requests in an inbox.</summary>
internal sealed class FakeClientRole : IDisposable
{
    private readonly CancellationTokenSource stopping = new();
    private readonly Thread thread;

    public FakeClientRole(IServiceProvider services, Func<ClientRequest, IEnumerable<ClientResponse>> respond)
    {
        var inbox = services.GetRequiredService<Inbox>();
        var requests = services.GetRequiredService<ClientRequests>();
        services.GetRequiredService<NodeGate>().Observe(isReady: true);
        thread = new Thread(() => Run(inbox, requests, respond)) { IsBackground = true };
        thread.Start();
    }

    public void Dispose()
    {
        stopping.Cancel();
        thread.Join();
        stopping.Dispose();
    }

    private void Run(Inbox inbox, ClientRequests requests, Func<ClientRequest, IEnumerable<ClientResponse>> respond)
    {
        using var registration = stopping.Token.Register(inbox.Wake);
        var taken = new List<Envelope>();
        while (!stopping.IsCancellationRequested)
        {
            taken.Clear();
            inbox.Wait(TimeSpan.FromSeconds(1));
            inbox.Take(taken, 1_000);
            foreach (var response in taken.SelectMany(envelope => respond((ClientRequest)envelope.Message)).ToList())
            {
                requests.Complete(response);
            }
        }
    }
}
