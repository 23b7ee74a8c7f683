using System.Net;
using System.Net.Sockets;

namespace Paxos.Processes.Slowness;

/// <summary>
/// A TCP proxy that delays each direction by half a round trip, and a new connection's first bytes by one more round trip, as TCP's
/// handshake would. It has threads of its own, because timers are too coarse and a busy thread pool would add to the delay.
/// </summary>
internal sealed class DelayingProxy : IDisposable
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(20);

    private readonly IPEndPoint address;
    private readonly IPEndPoint target;
    private readonly Func<IPEndPoint, Func<TimeSpan>> roundTripFrom;
    private readonly Thread listening;
    private readonly Lock gate = new();
    private readonly HashSet<Socket> open = [];
    private volatile bool isDisposed;
    private volatile bool isListening;

    /// <summary>Listens while the target does, so that callers of a dead node are refused as they are without a proxy.</summary>
    /// <param name="roundTripFrom">Gives the round trip of a connection from an address, which may change while it is open.</param>
    public DelayingProxy(IPEndPoint address, IPEndPoint target, Func<IPEndPoint, Func<TimeSpan>> roundTripFrom)
    {
        this.address = address;
        this.target = target;
        this.roundTripFrom = roundTripFrom;
        listening = StartThread(Run);
    }

    public bool IsListening => isListening;

    /// <summary>Closes the port and ends all connections.</summary>
    public void Dispose()
    {
        isDisposed = true;
        listening.Join();
        lock (gate)
        {
            foreach (var socket in open)
            {
                Try(() => socket.Shutdown(SocketShutdown.Both));
            }
        }
    }

    private static Thread StartThread(ThreadStart work)
    {
        var thread = new Thread(work) { IsBackground = true, Name = "proxy" };
        thread.Start();
        return thread;
    }

    private static Socket NewSocket() => new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };

    private static bool Try(Action call)
    {
        try
        {
            call();
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }

    private void Run()
    {
        while (!isDisposed)
        {
            if (TryConnect() is { } probe)
            {
                probe.Dispose();
                Try(Listen);
            }

            isListening = false;
            Thread.Sleep(PollInterval);
        }
    }

    // Returns when the target refuses a connection.
    private void Listen()
    {
        using var listener = NewSocket();
        listener.Bind(address);
        listener.Listen();
        isListening = true;
        while (!isDisposed)
        {
            if (!listener.Poll(5 * PollInterval, SelectMode.SelectRead))
            {
                continue;
            }

            var caller = listener.Accept();
            if (TryConnect() is not { } callee)
            {
                caller.Dispose();
                return;
            }

            lock (gate)
            {
                open.UnionWith([caller, callee]);
            }

            var roundTrip = roundTripFrom((IPEndPoint)caller.RemoteEndPoint!);
            StartThread(() => Relay(caller, callee, roundTrip));
        }
    }

    private Socket? TryConnect()
    {
        var socket = NewSocket();
        if (Try(() => socket.Connect(target)))
        {
            return socket;
        }

        socket.Dispose();
        return null;
    }

    private void Relay(Socket caller, Socket callee, Func<TimeSpan> roundTrip)
    {
        var back = StartThread(new DelayLine(callee, caller, () => roundTrip() / 2, TimeSpan.Zero).Run);
        new DelayLine(caller, callee, () => roundTrip() / 2, opensAfter: roundTrip()).Run();
        back.Join();
        lock (gate)
        {
            open.ExceptWith([caller, callee]);
        }

        caller.Dispose();
        callee.Dispose();
    }
}
