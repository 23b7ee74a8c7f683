using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;
using Paxos.Serving.FlowControl;
using Paxos.Serving.Messages;
using Paxos.Serving.Routing;
using Paxos.Serving.Sessions;
using Paxos.Store;
using Paxos.Store.Codecs;

namespace Paxos.Serving.Roles;

/// <summary>
/// Serves the applications of a client node: takes their requests from the host (the process that runs this role), sends writes to the
/// leader and everything else to a learner, repeats them until their deadline, and matches responses to requests. The parts in
/// <see cref="Routing"/> do the work.
/// </summary>
public sealed class Client : ServingNode
{
    private readonly ClientRoutes routes;
    private readonly ClientSessions sessions;
    private readonly SessionWrites writes;
    private readonly WriteWeigher weigher;
    private readonly LearnerQueries queries;
    private readonly LearnerChoice learnerChoice;

    /// <summary>A client node in the process described by <paramref name="context"/>.</summary>
    public Client(ServingContext context, Prng random, bool carriesGossip)
        : base(Role.Client, context, random, carriesGossip)
    {
        routes = new ClientRoutes(this);
        sessions = new ClientSessions(this, routes);
        writes = new SessionWrites(this, routes, sessions);
        queries = new LearnerQueries(this, routes);
        learnerChoice = new LearnerChoice(this, routes, sessions, queries);
        Calls = new CallMonitor(this, routes, sessions);
        routes.Weigher = weigher = new WriteWeigher(new WeighingHost(this, routes, writes, Calls));
    }

    /// <inheritdoc/>
    public override string NotReadyReason
    {
        get
        {
            if (NotAdoptedReason.Length > 0)
            {
                return NotAdoptedReason;
            }

            if (LearnerName.Length == 0)
            {
                return "no learner is known";
            }

            if (Leader.Length == 0)
            {
                return "no leader is known";
            }

            if (SessionCount == 0)
            {
                return "no session is open yet";
            }

            return string.Empty;
        }
    }

    /// <summary>The name of the leader that it sends commands to; empty when there is none.</summary>
    public string Leader => routes.Leader;

    /// <summary>The name of the learner that serves it; empty when there is none.</summary>
    public string LearnerName => routes.Learner;

    /// <summary>The members that were added by peer URL through etcd's member API, as last reported by a learner.</summary>
    public ExpectMembers Expected { get; private set; } = ReconfigurationState.Initial.Expected;

    /// <summary>How many sessions it has open.</summary>
    public int SessionCount => sessions.Count;

    /// <summary>How many writes and reads wait for their responses.</summary>
    public int PendingCount => writes.Count + weigher.Count + queries.ReadCount;

    /// <summary>How many watches wait for changes.</summary>
    public int WatchCount => queries.WatchCount;

    /// <inheritdoc cref="LearnerChoice.LagMilliseconds"/>
    internal long LearnerLagMilliseconds => learnerChoice.LagMilliseconds;

    /// <summary>Whether calls through it work.</summary>
    public CallMonitor Calls { get; }

    /// <inheritdoc/>
    protected override void OnRoleMessage(NodeId from, Message message)
    {
        switch (message)
        {
            case ClientRequest request:
                OnRequest(request);
                break;
            case CommandResponses responses:
                OnCommandResponses(responses);
                break;
            case QueryResponse response:
                OnQueryResponse(response);
                break;
            case SessionOpened opened:
                sessions.OnSessionOpened(opened);
                Calls.OnCommit();
                break;
            case Rejected rejected:
                writes.OnRejected(from, rejected);
                break;
            case CommandsAbsent absent:
                writes.Inquiries.OnAbsent(absent);
                break;
            case SubscribeResponse response:
                OnSubscribeResponse(from, response);
                break;
            case RouteProbeResponse response:
                routes.LeaderRoute.OnResponse(from.Name, response);
                break;
            case LinkLost lost:
                OnLinkLost(lost);
                break;
        }
    }

    /// <inheritdoc/>
    protected override void OnRoleTick()
    {
        weigher.Tick();
        writes.Expire();
        queries.Expire();
        if (Configuration is not null)
        {
            if (routes.LeaderRoute.Tick())
            {
                writes.ResendAll();
            }

            learnerChoice.Tick();
            sessions.Tick();
            writes.ResendLate();
            queries.ResendLate();
        }

        Calls.Tick(hasPendingWrites: writes.Count > 0);
    }

    /// <inheritdoc/>
    protected override void OnFlush()
    {
        if (Configuration is not null)
        {
            weigher.Flush();
            writes.Flush();
            queries.Flush();
        }
    }

    private void OnRequest(ClientRequest request)
    {
        var deadline = Now.Plus(request.DeadlineMilliseconds);
        if (request.Kind == RequestKind.Watch)
        {
            queries.AddWatch(request, deadline);
        }
        else if (!HasCapacityFor(request))
        {
            routes.Fail(request, ClientResponseKind.Overloaded, $"{PendingCount} requests are pending at {Context.Name}");
        }
        else if (request.Kind == RequestKind.Write && OperationCodec.FindUnknown(request.Operation) is { } reason)
        {
            // In the log it would stop every learner (rule U3 in protocol.md).
            routes.Complete(request, OperationResultCodec.Encode(new FailedResult(StoreError.Malformed, reason)));
        }
        else if (request.Kind == RequestKind.Write)
        {
            weigher.Add(request, deadline);
        }
        else
        {
            queries.AddRead(request, deadline);
        }
    }

    // Urgent requests (those that renew a lease, free memory or check health) have an extra eighth of capacity reserved.
    private bool HasCapacityFor(ClientRequest request)
    {
        var limitEighths = request.IsUrgent ? 9L : 8L;
        var bytes = writes.Bytes + queries.ReadBytes + request.Operation.Length;
        return PendingCount < Options.PendingRequestsMax * limitEighths / 8
            && (PendingCount == 0 || bytes <= Options.PendingBytesMax * limitEighths / 8);
    }

    private void OnCommandResponses(CommandResponses responses)
    {
        writes.OnCommandResponses(responses);
        if (responses.Responses.Any(static response => response.Kind == CommandResponseKind.Executed))
        {
            Calls.OnCommit();
        }
    }

    private void OnQueryResponse(QueryResponse response)
    {
        var requestId = routes.RequestIdOf(response);
        if (requestId == CallMonitor.ProbeId)
        {
            Calls.Reads.Succeed(Now);
        }
        else if (requestId >= WriteWeigher.FirstId)
        {
            weigher.OnAnswer(requestId, response.Result);
        }
        else
        {
            queries.Complete(requestId, response);
        }
    }

    private void OnSubscribeResponse(NodeId from, SubscribeResponse response)
    {
        Calls.OnLearnerHeard();
        Expected = response.Reconfiguration.Expected.Version > Expected.Version ? response.Reconfiguration.Expected : Expected;
        if (learnerChoice.TryAcceptResponse(from, response))
        {
            writes.SetLeader(response.Leader);
            writes.Inquiries.OnLearnerProgress(response.AppliedTo);
        }
    }

    private void OnLinkLost(LinkLost lost)
    {
        if (string.Equals(lost.Name, Leader, StringComparison.Ordinal))
        {
            writes.SetLeader(string.Empty);
        }

        if (string.Equals(lost.Name, LearnerName, StringComparison.Ordinal))
        {
            learnerChoice.Choose();
        }
    }
}
