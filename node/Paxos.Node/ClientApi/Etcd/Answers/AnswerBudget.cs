using System.Runtime.CompilerServices;
using Grpc.Core;
using Paxos.Node.ClientApi.Admission;
using Paxos.Node.Connections;
using Paxos.Node.Memory;
using Paxos.Node.Metering;
using Paxos.Protocol.Store;

namespace Paxos.Node.ClientApi.Etcd.Answers;

/// <summary>
/// The memory of the large answers that are on their way through this node. One connection gets at most a quarter of it, so that a caller
/// that does not read cannot stop the lists of others. May be used from any thread.
/// </summary>
internal sealed class AnswerBudget(MemoryShares shares, TimeProvider timeProvider)
{
    /// <summary>
    /// The size of a slice. It stays below the 85,000 bytes from which the garbage collector frees an array only together with the store's.
    /// </summary>
    public const int SliceBytes = 80 << 10;

    /// <summary>The keys and values of an answer that is sent at once. It costs about what the web server keeps for any call.</summary>
    public const int SmallBytesMax = 32 << 10;

    /// <summary>Slices that an answer requests ahead while memory is plentiful, which hides the way to a learner and back.</summary>
    public const int AheadMax = 6;

    // One slice is being written, the web server has its copy, and one is requested.
    private const int FlowBytes = 3 * SliceBytes;

    // A range with a limit up to this is taken for small. Locks and elections have a limit of 1.
    private const int FewKeys = 8;

    // Of an answer that does not flow: the learner's bytes, their decoded form, and the bytes that are sent.
    private const int Copies = 3;

    private readonly ByteBudget flows = new(shares.AnswerBytes / 2);
    private readonly ByteBudget wholeAnswers = new(shares.AnswerBytes / 2);
    private readonly ConditionalWeakTable<CallerConnection, ByteBudget> byConnection = [];

    /// <summary>What learners of earlier versions have answered; they have no views, so their answers are gathered here.</summary>
    public ByteBudget Gathered { get; } = new(Math.Min(shares.Limit.HeapBytes / 4, 512L << 20));

    public bool IsShort => flows.IsShort;

    /// <summary>The bytes that answers hold now.</summary>
    public long UsedBytes => flows.Used + Gathered.Used + Math.Min(wholeAnswers.Used, wholeAnswers.Capacity);

    /// <summary>Waits for the room of an answer that flows.</summary>
    /// <exception cref="RpcException">There was none in time.</exception>
    public async Task<AnswerRoom> TakeFlowAsync(HttpContext http, TimeSpan patience, CancellationToken cancellationToken)
    {
        var own = byConnection.GetValue(CallerConnection.Of(http), _ => new ByteBudget(flows.Capacity / 4));
        var room = await TakeAsync(http, [own, flows], FlowBytes, patience, cancellationToken);
        while (room.Ahead < AheadMax && flows.TryTake(SliceBytes, spare: flows.Capacity / 2))
        {
            room.Add(flows, SliceBytes);
            room.Ahead++;
        }

        return room;
    }

    /// <summary>Waits for the room of an answer that a learner gives in one piece, before its request is sent.</summary>
    /// <param name="bytesMax">Where the learner cuts the answer.</param>
    /// <returns>Null if the answer cannot have many keys.</returns>
    /// <exception cref="RpcException">There was none in time.</exception>
    public async ValueTask<AnswerRoom?> TakeWholeAsync(Operation operation, long bytesMax, StoreGateway store, ServerCallContext context) =>
        MayBeLarge(operation)
            ? await TakeAsync(
                HttpCallContext.RequestOf(context), [wholeAnswers], Copies * bytesMax, store.DeadlineOf(context), context.CancellationToken)
            : null;

    private static bool MayBeLarge(Operation operation) => operation switch
    {
        DeleteRangeOperation delete => delete.ReturnsPrevious && !delete.RangeEnd.IsEmpty,
        RangeOperation range => !range.RangeEnd.IsEmpty && !range.HasCountOnly && range.Limit is <= 0 or > FewKeys,
        TransactionOperation transaction => transaction.Then.Any(MayBeLarge) || transaction.Else.Any(MayBeLarge),
        _ => false,
    };

    private async Task<AnswerRoom> TakeAsync(
        HttpContext http, ByteBudget[] budgets, long bytes, TimeSpan patience, CancellationToken cancellationToken)
    {
        using var waiting = CallTrace.Of(http)?.Measure(CallWait.Admission);
        var room = new AnswerRoom();
        using var timeout = new CancellationTokenSource(patience, timeProvider);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);
        try
        {
            foreach (var budget in budgets)
            {
                await budget.TakeAsync(bytes, either.Token);
                room.Add(budget, bytes);
            }

            return room;
        }
        catch (OperationCanceledException)
        {
            room.Dispose();
            cancellationToken.ThrowIfCancellationRequested();
            throw RequestBudget.Refusal(
                $"large answers took this node's {shares.AnswerBytes >> 20} MiB for them, or this connection's part of it, for "
                + $"{patience.TotalSeconds:0.#} s: try again later, ask for fewer at once, or raise its memory (--memory-mebibytes)");
        }
    }
}

/// <summary>The bytes that one answer has taken.</summary>
internal sealed class AnswerRoom : IDisposable
{
    private readonly List<(ByteBudget Budget, long Bytes)> taken = [];

    /// <summary>The slices that the answer may request ahead.</summary>
    public int Ahead { get; set; } = 1;

    public void Add(ByteBudget budget, long bytes) => taken.Add((budget, bytes));

    public void Dispose()
    {
        taken.ForEach(part => part.Budget.Release(part.Bytes));
        taken.Clear();
    }
}
