using System.IO.Pipelines;
using Grpc.Core;
using Microsoft.Extensions.Time.Testing;
using Paxos.Node.FlowControl.Admission;
using Paxos.Node.Network;
using Paxos.Node.Network.Connections;
using Paxos.Serving.FlowControl;

namespace Paxos.Node.Tests.FlowControl.Admission;

public sealed class RequestBudgetTests
{
    private const int Budget = 8 << 20;
    private const int Large = 1_500_000;
    private static readonly TimeSpan Wait = TimeSpan.FromSeconds(5);

    private readonly FakeTimeProvider clock = new();
    private readonly RequestBudget budget;
    private readonly List<CallReservation> rooms = [];

    public RequestBudgetTests()
    {
        budget = new RequestBudget(Budget, clock);
    }

    [Theory]
    [InlineData(1, 10_000)]
    [InlineData(10_000, 3)]
    [Trait("Rule", "S4")]
    [Trait("Rule", "S5")]
    [Trait("Rule", "S6")]
    public void Greedy_callers_stay_within_the_budget_and_leave_memory_for_a_modest_one(int connections, int calls)
    {
        for (var index = 0; index < connections; index++)
        {
            var greedy = new CallerConnection();
            _ = Enumerable.Range(0, calls).TakeWhile(_ => TryTake(greedy, 100_000)).Count();
        }

        Assert.InRange(budget.HeldBytes, Budget / 2, Budget * 3 / 4);
        Assert.True(TryTake(new CallerConnection(), 10_000));
        rooms.ForEach(reservation => reservation.Dispose());
        Assert.Equal(0, budget.HeldBytes);
    }

    [Fact]
    public void Connection_at_its_limit_of_calls_has_a_bounded_reserve_for_each_urgent_class()
    {
        var flooder = new CallerConnection();
        int Count(RequestClass of) => Enumerable.Range(0, 10_000).TakeWhile(_ => TryTake(flooder, 10, of)).Count();

        Assert.InRange(Count(RequestClass.Bulk), budget.CallsMax * 3 / 4, budget.CallsMax * 5 / 6);
        Assert.Equal(RequestMemory.ReservedCalls, Count(RequestClass.Cleanup));
        Assert.Equal(RequestMemory.ReservedCalls, Count(RequestClass.Liveness));
        rooms.ForEach(reservation => reservation.Dispose());
        Assert.InRange(Count(RequestClass.Liveness) - RequestMemory.ReservedCalls, budget.CallsMax * 3 / 4, budget.CallsMax * 5 / 6);
    }

    [Fact]
    public async Task Large_requests_are_queued_fairly_and_are_refused_with_the_limit_on_timeout()
    {
        var flooder = new CallerConnection();
        var holder = Reserve(new CallerConnection());
        Assert.True(budget.TryTakeLarge(holder, Budget / 2));
        var flood = Enumerable.Range(0, 20).Select(_ => WaitAsync(flooder)).ToArray();
        var other = WaitAsync(new CallerConnection());

        holder.Dispose();
        await flood[0];
        rooms[1].Dispose();
        await other;
        clock.Advance(Wait);

        var refusal = await Assert.ThrowsAsync<RpcException>(() => flood[^1]);
        Assert.Equal("etcdserver: too many requests", refusal.Status.Detail);
        Assert.Contains("8 MiB for requests within 5000 ms; send fewer", ReasonOf(refusal), StringComparison.Ordinal);
        rooms.ForEach(reservation => reservation.Dispose());
        Assert.Equal((0L, 0), (budget.HeldBytes, flooder.UnreadCalls));
    }

    [Fact]
    public void Large_requests_that_wait_never_fill_half_the_window_of_their_connection()
    {
        var spacious = new RequestBudget(64 << 20, clock);
        var flooder = new CallerConnection();
        spacious.TryTakeLarge(new CallReservation(spacious, new(), RequestClass.Bulk), 32 << 20);

        Assert.Throws<RpcException>(() =>
            Enumerable.Range(0, 100).Count(_ => spacious.TryTakeLarge(new CallReservation(spacious, flooder, RequestClass.Bulk), Large)));

        Assert.InRange(flooder.UnreadCalls * NodePorts.CallWindowBytes, 1, (NodePorts.ConnectionWindowBytes / 2) - 1);
    }

    [Theory]
    [InlineData(true, 1, "while other requests wait for memory")]
    [InlineData(false, 30, "within 30 s")]
    public async Task Message_that_does_not_arrive_loses_its_reservation_sooner_when_others_wait(
        bool othersWait, int seconds, string reason)
    {
        var slow = Reserve(new CallerConnection());
        budget.TryTakeLarge(slow, Budget / 2);
        _ = othersWait ? WaitAsync(new CallerConnection()) : Task.CompletedTask;
        var reading = new ReceiveDeadline(slow, budget, clock).ReadAsync(new Pipe().Reader, arrived: 5, CancellationToken.None).AsTask();

        clock.Advance(TimeSpan.FromSeconds(seconds));

        Assert.Contains(reason, ReasonOf(await Assert.ThrowsAsync<RpcException>(() => reading)), StringComparison.Ordinal);
    }

    [Fact]
    public void Call_that_has_ended_takes_nothing_more()
    {
        var reservation = Reserve(new CallerConnection());
        reservation.Dispose();

        budget.Resize(reservation, 10_000);

        Assert.Equal(0, budget.HeldBytes);
    }

    private static string? ReasonOf(RpcException refusal) => refusal.Trailers.GetValue(GrpcHeaders.ServiceTrailer);

    private CallReservation Reserve(CallerConnection connection, RequestClass requestClass = RequestClass.Bulk)
    {
        rooms.Add(new CallReservation(budget, connection, requestClass));
        return rooms[^1];
    }

    private Task WaitAsync(CallerConnection connection)
    {
        var reservation = Reserve(connection);
        Assert.False(budget.TryTakeLarge(reservation, Large));
        return budget.WaitAsync(reservation, Large, Wait, CancellationToken.None);
    }

    private bool TryTake(CallerConnection connection, int bytes, RequestClass requestClass = RequestClass.Bulk)
    {
        var reservation = Reserve(connection, requestClass);
        try
        {
            budget.Enter(reservation);
            budget.Resize(reservation, bytes);
            return true;
        }
        catch (RpcException)
        {
            reservation.Dispose();
            return false;
        }
    }
}
