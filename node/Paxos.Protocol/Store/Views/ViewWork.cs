using Paxos.Protocol.Store.Codecs;
using Paxos.Protocol.Store.Values;

namespace Paxos.Protocol.Store.Views;

/// <summary>
/// Work on a frozen view, from a learner to its host: a few milliseconds, unless it is a hash. The host runs one at a time, outside the
/// event loop, and gives the learner what it returns.
/// </summary>
public sealed record ViewWork : Message
{
    private readonly Func<Func<int, Memory<byte>>?, ReadOnlyMemory<byte>> run;

    private ViewWork(ViewQuery query, Func<Func<int, Memory<byte>>?, ReadOnlyMemory<byte>> run)
    {
        (Query, this.run) = (query, run);
    }

    /// <summary>The query that it answers.</summary>
    public ViewQuery Query { get; }

    /// <summary>The id of its view, if the learner holds that.</summary>
    internal ulong View { get; init; }

    /// <summary>Does the work.</summary>
    /// <param name="allocate">As for <see cref="ViewReader.ReadSlice"/>.</param>
    public ViewWorkDone Run(Func<int, Memory<byte>>? allocate = null)
    {
        try
        {
            return new(Query, run(allocate));
        }
        catch (ValueUnreadableException failure)
        {
            return new(Query, default) { Unreadable = failure.Value.Name, View = View };
        }
    }

    internal static ViewWork Measure(ViewQuery query, ViewReader reader, ViewResult head, int steps) =>
        new(query, _ => OperationResultCodec.Encode(head with { Sizes = reader.Measure(steps) })) { View = head.View };

    internal static ViewWork ReadSlice(ViewQuery query, ViewReader reader, int index) =>
        new(query, allocate => reader.ReadSlice(index, allocate));

    internal static ViewWork Of(ViewQuery query, Func<OperationResult> read) => new(query, _ => OperationResultCodec.Encode(read()));
}

/// <summary>The outcome of <see cref="ViewWork"/>, from the host to the learner.</summary>
/// <param name="Result">The encoded result of the query.</param>
public sealed record ViewWorkDone(ViewQuery Query, ReadOnlyMemory<byte> Result) : Message
{
    /// <summary>The value that could not be read, so that there is no result; null if there is one.</summary>
    public ValueName? Unreadable { get; init; }

    /// <summary>The view that is of no use after that.</summary>
    internal ulong View { get; init; }
}

/// <summary>A query by its client node and its id there.</summary>
public readonly record struct ViewQuery(NodeId Client, ulong RequestId);
