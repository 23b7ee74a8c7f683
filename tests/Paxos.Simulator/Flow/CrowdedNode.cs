using Paxos.Serving.FlowControl;
using Paxos.Serving.Messages;

namespace Paxos.Simulator.Flow;

/// <summary>Calls pass one node's admission, lanes and memory for responses, where many more come than fit.</summary>
internal sealed class CrowdedNode(FlowRun run)
{
    private const long RequestShare = 8 << 20;
    private const long ResponseShare = 4 << 20;
    private const long WindowBytes = 128 << 10;
    private const long LargeResponseBytes = 10 << 20;
    private const string Served = "served";

    private readonly RequestMemory requests = new(RequestShare, streamsMax: 10_000);
    private readonly RequestLanes lanes = new();
    private readonly ResponseMemory responses = new(ResponseShare);
    private readonly List<ModelCall> calls = [];
    private long requestBytes;
    private long responseBytes;
    private ulong callers;

    public void Run()
    {
        var crowd = run.Random.Next(1, 30);
        for (var count = 0; count < crowd; count++)
        {
            AddGreedyCaller(240 / crowd);
        }

        for (var count = 0; count < 5; count++)
        {
            run.Agenda.Run(run.Random.Next(0, 1_000));
            var modest = new ModelCall(new(++callers, readMilliseconds: 10), bytes: 1_000, responseBytes: 200_000);
            Admit(modest);
            run.RunUntil("flow-modest", "S5: a modest caller is served", seconds: 1, () => modest.Ending == Served);
        }

        run.RunUntil(
            "flow-progress",
            "nobody waits for callers that do not read",
            seconds: 300,
            () => calls.TrueForAll(call => call.Ending is not null || call.Held.Response > 0 || call.Lane is null));
        calls.ForEach(call => End(call, "gone"));
        run.Agenda.Run(1_000);
        FlowRun.Expect(
            requests.HeldBytes + responses.UsedBytes == 0 && !lanes.Waiting.Any() && calls.TrueForAll(call => call.Usage == default),
            "flow-release",
            () => $"S6: without calls, requests hold {requests.HeldBytes} bytes and responses {responses.UsedBytes}.");
    }

    private void AddGreedyCaller(long count)
    {
        var caller = new ModelCaller(++callers, run.Random.Chance(0.5) ? null : run.Random.Next(1, 1_500));
        var bytesMax = 1_000L;
        if (!run.Random.Chance(0.6))
        {
            bytesMax = run.Random.Chance(0.5) ? WindowBytes : 1_500_000;
        }

        for (var index = 0; index < count; index++)
        {
            var call = new ModelCall(caller, run.Random.Next(1, bytesMax), LargeResponseBytes);
            var start = run.Random.Next(0, 400);
            run.Agenda.After(start, () => Admit(call));
            if (run.Random.Chance(0.2))
            {
                run.Agenda.After(start + run.Random.Next(1, 3_000), () => End(call, "gone"));
            }
        }
    }

    private void Admit(ModelCall call)
    {
        calls.Add(call);
        var isLarge = call.Bytes > WindowBytes;
        var isCounted = requests.TryEnter(call);
        if (isCounted && (isLarge ? requests.TryTakeLarge(call, call.Bytes) : requests.TryResize(call, call.Bytes)))
        {
            Enqueue(call);
        }
        else if (isCounted && isLarge && requests.TryHoldWindow(call, WindowBytes))
        {
            Hold(call, WindowBytes, 0);
            requests.Wait(call, call.Caller.Number, call.Bytes, () => Continue(call, 0, Enqueue));
        }
        else
        {
            run.Counters.RefusedRequests++;
            End(call, "refused");
        }
    }

    private void Enqueue(ModelCall call)
    {
        Hold(call, call.Bytes, 0);
        call.Since = run.Now;
        if (lanes.Add(call, RequestKind.LinearizableRead, RequestClass.Bulk, call.Usage.Calls == 1, isNodeFull: false) == Arrival.Sent)
        {
            Send(call);
        }
    }

    private void Send(ModelCall call) => run.Agenda.After(run.Random.Next(5, 100), () =>
    {
        RequestLanes.Finish(call, isDone: true, run.Now);
        while (RequestLanes.TakeDue(call.Lane!, run.Now) is ModelCall next)
        {
            Send(next);
        }

        if (call.Ending is null)
        {
            responses.Reserve(call.Response, () => Continue(call, 0, Respond));
            AwaitMemory(call);
        }
    });

    private void AwaitMemory(ModelCall call)
    {
        if (call.Response.IsGranted)
        {
            return;
        }

        if (responses.IsBlockedByStalled(call.Response, run.Now))
        {
            var isJustified = calls.Exists(other => other.Held.Response > 0 && other.Caller.ReadMilliseconds is null);
            FlowRun.Expect(isJustified, "flow-refusal", () => "a response is refused although every caller reads.");
            run.Counters.RefusedResponses++;
            End(call, "refused");
        }

        Continue(call, 2_000, AwaitMemory);
    }

    private void Respond(ModelCall call)
    {
        Hold(call, call.Bytes, ModelCall.StreamBytes);
        responses.TryExtend(call.Response, run.Random.Next(1, ModelCall.StreamBytes));
        call.Response.UnreadSince = run.Now;
        if (call.Caller.ReadMilliseconds is { } time)
        {
            run.Agenda.After(time, () => End(call, Served));
        }
    }

    private void End(ModelCall call, string ending)
    {
        if (call.Ending is null)
        {
            run.Note($"caller{call.Caller.Number}", ending);
            call.Ending = ending;
            Hold(call, 0, 0);
            RequestLanes.TryWithdraw(call);
            responses.Release(call.Response);
            requests.Leave(call);
        }
    }

    private void Continue(ModelCall call, long milliseconds, Action<ModelCall> step) => run.Agenda.After(milliseconds, () =>
    {
        if (call.Ending is null)
        {
            step(call);
        }
    });

    private void Hold(ModelCall call, long request, long response)
    {
        requestBytes += request - call.Held.Request;
        responseBytes += response - call.Held.Response;
        call.Caller.ResponseBytes += response - call.Held.Response;
        call.Held = (request, response);
        FlowRun.Expect(
            requestBytes <= RequestShare + ((long)callers * RequestMemory.AlwaysAdmittedBytes) && responseBytes <= ResponseShare,
            "flow-memory",
            () => $"S4: requests hold {requestBytes} bytes, and responses {responseBytes}.");
        FlowRun.Expect(
            call.Caller.ResponseBytes <= ResponseShare / 4, "flow-share", () => $"S5: one caller holds {call.Caller.ResponseBytes} bytes.");
    }
}
