using Grpc.Core;

namespace Paxos.Node.Network.Peers;

/// <summary>Opens the call of a link at whichever address of a node that node responds.</summary>
internal sealed class LinkOpener(string name, LinkContext context)
{
    /// <summary>
    /// Returns the node's call. If only somebody else responds at the likeliest address, it returns a call to that process which is not
    /// open yet. Its frames get the reason for a rejection, or introduce this node to a member that the settings misname.
    /// </summary>
    /// <exception cref="RpcException">Nobody responds, or it is a <see cref="PeerRefusedException"/>.</exception>
    /// <param name="cancellationToken">Also ends the call later.</param>
    public async Task<PeerCall> DialAsync(CancellationToken cancellationToken)
    {
        var addresses = context.Addresses.FindAll(name);
        try
        {
            return await ConnectAsync(addresses, (call, attempt) => GreetAsync(call, attempt, cancellationToken), cancellationToken);
        }
        catch (StrangerException)
        {
            return await ConnectAsync([addresses[0]], (_, _) => Task.CompletedTask, cancellationToken);
        }
    }

    /// <summary>Whether the node itself has accepted this open call.</summary>
    public bool IsToNode(PeerCall call) =>
        call.Receiver is { } receiver && (receiver.Name ?? name) == name && !context.Cluster.IsForeign(receiver.ClusterId);

    private Task<PeerCall> ConnectAsync(
        IReadOnlyList<string> addresses, Func<PeerCall, CancellationToken, Task> greetAsync, CancellationToken cancellationToken)
    {
        var certificate = context.Dialler.Certificate;
        return context.Dialler.ConnectAsync(name, addresses, PeerTimes.ConnectTimeout, StartAsync, cancellationToken);

        async Task<PeerCall> StartAsync(PeerConnection connection, CancellationToken attempt)
        {
            Metadata headers = [new(PeerPasses.GivenHeader, context.Self.Passes.Own)];
            if (context.Self.Token is { } token)
            {
                headers.Add(PeerLink.TokenHeader, token.Hash);
            }

            var call = new PeerCall(connection, certificate, headers);
            try
            {
                await greetAsync(call, attempt);
                return call;
            }
            catch
            {
                call.Dispose();
                throw;
            }
        }
    }

    private async Task GreetAsync(PeerCall call, CancellationToken attempt, CancellationToken lifetime)
    {
        try
        {
            await call.OpenAsync(lifetime).WaitAsync(PeerTimes.AcceptTimeout, context.TimeProvider, attempt);
        }
        catch (TimeoutException)
        {
            throw new IOException("It accepts the connection, and stays silent.");
        }
        catch (Exception failure) when (PeerCall.IsBroken(failure) && !attempt.IsCancellationRequested)
        {
            throw new StrangerException();
        }

        if (call.Receiver is { Name: { } other } receiver && other != name && context.Addresses.IsLinked(other)
            && !context.Cluster.IsForeign(receiver.ClusterId))
        {
            throw new PeerRefusedException($"The process at {call.Connection.Address} is {other}, and not {name}. "
                + $"Start {name}, or correct its address in the settings or in DNS.")
            {
                IsOtherNode = true,
            };
        }

        if (!IsToNode(call))
        {
            throw new StrangerException();
        }
    }

    private sealed class StrangerException() : RpcException(new Status(StatusCode.Unavailable, "Another process responds."));
}
