using Paxos.Primitives;
using Paxos.Store.Values;

namespace Paxos.Serving.Messages;

/// <summary>A learner requests large values, by key and revision, that are missing from its value files.</summary>
/// <param name="Nonce">Comes back with the response.</param>
internal sealed record ValuesRequest(ulong Nonce, IReadOnlyList<ValueName> Names) : Message;

/// <summary>The values of a <see cref="ValuesRequest"/>, in its order.</summary>
/// <param name="Values">Each is empty if the sender does not have it either.</param>
internal sealed record ValuesResponse(ulong Nonce, IReadOnlyList<ReadOnlyMemory<byte>> Values) : Message;

/// <summary>
/// I/O on value files that a learner hands to its host (the I/O layer). The host runs it outside the event loop and passes the result back.
/// Reads may run in any order; all other work runs in order of arrival.
/// </summary>
public abstract record ValueWork : Message
{
    /// <summary>Does the work.</summary>
    public abstract Message? Run(IValueFiles files);
}

/// <summary>Reads values from their locations in the value files, and verifies them.</summary>
/// <param name="Number">The request id, which the result repeats.</param>
/// <param name="Places">The address, length and checksum of each value.</param>
public sealed record ReadValues(ulong Number, IReadOnlyList<ValuePlace> Places) : ValueWork
{
    /// <inheritdoc/>
    public override Message Run(IValueFiles files) => new ValuesRead(Number, [.. Places.Select(place => place.ReadFrom(files))]);
}

/// <summary>The outcome of <see cref="ReadValues"/>.</summary>
/// <param name="Values">Each is null if it is damaged or missing.</param>
internal sealed record ValuesRead(ulong Number, IReadOnlyList<byte[]?> Values) : Message;

/// <summary>Writes values contiguously, starting at an address in the value files.</summary>
internal sealed record WriteValues(long Address, IReadOnlyList<ReadOnlyMemory<byte>> Values) : ValueWork
{
    /// <inheritdoc/>
    public override Message Run(IValueFiles files) => new ValuesWritten(Values.Count, files.Write(Address, Values));
}

/// <summary>The outcome of <see cref="WriteValues"/>.</summary>
/// <param name="Failure">Why they are not written; empty if they are.</param>
internal sealed record ValuesWritten(int Count, string Failure) : Message;

/// <summary>Makes the values below an address durable.</summary>
internal sealed record SyncValues(long Until) : ValueWork
{
    /// <inheritdoc/>
    public override Message Run(IValueFiles files)
    {
        ArgumentNullException.ThrowIfNull(files);
        files.Sync();
        return new ValuesSynced(Until);
    }
}

/// <summary>The outcome of <see cref="SyncValues"/>.</summary>
internal sealed record ValuesSynced(long Until) : Message;

/// <summary>Deletes a value file.</summary>
internal sealed record DeleteValueFile(long File) : ValueWork
{
    /// <inheritdoc/>
    public override Message? Run(IValueFiles files)
    {
        ArgumentNullException.ThrowIfNull(files);
        files.Delete(File);
        return null;
    }
}

/// <summary>Measures the free space on the disk, after all earlier writes and deletions have completed.</summary>
internal sealed record MeasureFreeSpace : ValueWork
{
    /// <inheritdoc/>
    public override Message Run(IValueFiles files)
    {
        ArgumentNullException.ThrowIfNull(files);
        return new FreeSpaceMeasured(files.MeasureFreeBytes());
    }
}

/// <summary>The outcome of <see cref="MeasureFreeSpace"/>.</summary>
/// <param name="Bytes">The free space; null if it is unknown.</param>
internal sealed record FreeSpaceMeasured(long? Bytes) : Message;

/// <summary>Key-value separation was enabled, and a learner starts moving its large values into value files.</summary>
public sealed record ValuesGoApart(long Count, long Bytes) : Event;

/// <summary>A learner has found values damaged or missing in a file. It is reported once a second at most.</summary>
public sealed record ValuesDamaged(long File, long Count) : Event;

/// <summary>A learner has all its values again.</summary>
/// <param name="Count">How many have come from other learners.</param>
public sealed record ValuesComplete(long Count) : Event;

/// <summary>Some values are lost: they are missing on this learner, and no running learner has a copy.</summary>
/// <param name="Names">The first few lost values.</param>
public sealed record ValuesLost(long Count, IReadOnlyList<ValueName> Names) : Event;

/// <summary>Writes to a learner's value files have started failing, or have recovered.</summary>
/// <param name="Failure">The error text; empty on recovery.</param>
public sealed record ValueDiskChanged(string Failure) : Event;
