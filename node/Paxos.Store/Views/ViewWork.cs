using Paxos.Primitives;
using Paxos.Store.Codecs;
using Paxos.Store.Engine;
using Paxos.Store.Values;
using Paxos.Store.Work;

namespace Paxos.Store.Views;

/// <summary>
/// A job on a view (an immutable copy of the store), such as encoding one slice of a large response, that a learner hands to its host
/// process. It runs in steps of a few milliseconds. The host runs one step at a time outside the event loop, and passes the result
/// back to the learner.
/// </summary>
public sealed record ViewWork : Message
{
    // Takes the optional buffer allocator of Run, and returns the encoded result, which is empty while steps remain.
    private readonly Func<Func<int, Memory<byte>>?, ReadOnlyMemory<byte>> run;

    private ViewWork(ViewQuery query, Func<Func<int, Memory<byte>>?, ReadOnlyMemory<byte>> run)
    {
        Query = query;
        this.run = run;
    }

    /// <summary>The query that it serves.</summary>
    public ViewQuery Query { get; }

    /// <summary>The id of its view; 0 if the view exists only for this job.</summary>
    internal ulong View { get; init; }

    /// <summary>What remains to do on the store's thread after the job has succeeded.</summary>
    internal Action? Finish { get; init; }

    /// <summary>Does the work.</summary>
    /// <param name="allocate">Allocates a slice's buffer of the given length; null to use a new array.</param>
    public ViewWorkDone Run(Func<int, Memory<byte>>? allocate = null)
    {
        while (true)
        {
            if (RunStep(allocate) is { } done)
            {
                return done;
            }
        }
    }

    /// <summary>Does a part of the work; null if there is more.</summary>
    public ViewWorkDone? RunStep(Func<int, Memory<byte>>? allocate)
    {
        try
        {
            return run(allocate) is { IsEmpty: false } result ? new(Query, result) { Finish = Finish } : null;
        }
        catch (ValueUnreadableException failure)
        {
            return new(Query, default) { Unreadable = failure.Value.Name, View = View };
        }
    }

    /// <summary>A job of any length, which takes turns with the others.</summary>
    internal static ViewWork InSteps(ViewQuery query, StoreView view, Func<WorkBudget, Resumable<OperationResult>> read)
    {
        var budget = view.NewBudget();
        Resumable<OperationResult> result = default;
        return new(query, _ =>
        {
            budget.BeginStep(ViewLimits.MeasuringSteps);
            if (budget.IsPaused)
            {
                budget.Resume();
            }
            else
            {
                result = read(budget);
            }

            return result.IsCompleted ? OperationResultCodec.Encode(result.GetResult()) : default;
        });
    }

    /// <summary>A job that continues computing the response size, for at most <paramref name="steps"/> keys.</summary>
    internal static ViewWork Measure(ViewQuery query, ViewReader reader, ViewResult result, int steps) =>
        new(query, _ => OperationResultCodec.Encode(result with { Sizes = reader.Measure(steps) })) { View = result.View };

    internal static ViewWork ReadSlice(ViewQuery query, ViewReader reader, int index) =>
        new(query, allocate => reader.ReadSlice(index, allocate));

    internal static ViewWork Of(ViewQuery query, Func<OperationResult> read) => new(query, _ => OperationResultCodec.Encode(read()));
}

/// <summary>The outcome of <see cref="ViewWork"/>, from the host to the learner.</summary>
/// <param name="Result">The encoded result of the query.</param>
public sealed record ViewWorkDone(ViewQuery Query, ReadOnlyMemory<byte> Result) : Message
{
    /// <summary>The key and revision of the unreadable value that made the job fail; null on success.</summary>
    public ValueName? Unreadable { get; init; }

    /// <inheritdoc cref="ViewWork.Finish"/>
    internal Action? Finish { get; init; }

    /// <summary>The view to close because of the unreadable value.</summary>
    internal ulong View { get; init; }
}

/// <summary>Identifies a query by its client node and request id.</summary>
public readonly record struct ViewQuery(NodeId Client, ulong RequestId);
