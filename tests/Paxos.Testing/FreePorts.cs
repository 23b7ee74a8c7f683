using System.Net;
using System.Net.Sockets;

namespace Paxos.Testing;

/// <summary>
/// Loopback ports for servers that must be told their port. No two test processes get the same one, whichever users run them.
/// </summary>
public static class FreePorts
{
    // Above the documented ports, and below Kubernetes' node ports and the ephemeral ones, which an outgoing connection could take.
    private const int FirstPort = 19_000;
    private const int LastPort = 29_999;
    private const int BlockSize = 100;

    // A process reuses its ports only after a thousand others, because a cluster that still runs calls a dead node at its old port.
    private const int BlocksMax = 10;

    private static readonly Lock Gate = new();
    private static readonly List<(int First, Socket Claim)> Blocks = [];
    private static int next;

    /// <summary>A port that nobody listens on.</summary>
    /// <exception cref="InvalidOperationException">There is none left.</exception>
    public static int Take()
    {
        lock (Gate)
        {
            for (var tried = 0; tried < BlocksMax * BlockSize; tried++)
            {
                if (next == Blocks.Count * BlockSize)
                {
                    Blocks.Add(ClaimBlock());
                }

                var port = Blocks[next / BlockSize].First + (next % BlockSize);
                next = (next + 1) % (BlocksMax * BlockSize);

                // The probe does not listen: a child that is forked meanwhile would keep the port busy until its exec.
                using var probe = TryBind(new IPEndPoint(IPAddress.Loopback, port), ProtocolType.Tcp);
                if (probe is not null)
                {
                    return port;
                }
            }

            throw new InvalidOperationException($"All {BlocksMax * BlockSize} ports of this process are in use.");
        }
    }

    // An abstract Unix socket is a lock without a file or permissions, which the kernel releases however the process ends.
    private static (int First, Socket Claim) ClaimBlock()
    {
        for (var first = FirstPort; first <= LastPort; first += BlockSize)
        {
            if (TryBind(new UnixDomainSocketEndPoint($"\0paxos-test-ports-{first}"), ProtocolType.Unspecified) is { } claim)
            {
                return (first, claim);
            }
        }

        throw new InvalidOperationException($"Running tests have claimed all ports from {FirstPort} to {LastPort}.");
    }

    private static Socket? TryBind(EndPoint address, ProtocolType protocol)
    {
        var socket = new Socket(address.AddressFamily, SocketType.Stream, protocol);
        try
        {
            socket.Bind(address);
            return socket;
        }
        catch (SocketException failure) when (failure.SocketErrorCode == SocketError.AddressAlreadyInUse)
        {
            socket.Dispose();
            return null;
        }
    }
}
