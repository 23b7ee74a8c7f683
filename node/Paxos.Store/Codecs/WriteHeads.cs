using Paxos.Primitives.Encoding;

namespace Paxos.Store.Codecs;

/// <summary>The writes of applications that change keys, or begin or end a lease.</summary>
public enum WriteKind : byte
{
    /// <summary>Any other operation, such as the renewal of a lease, a compaction or a step of replication.</summary>
    None,
    Put,
    Delete,
    Transaction,
    GrantLease,
    RevokeLease,
}

/// <summary>Reads only the first bytes of an encoded write or result, which have no key and no value. It allocates nothing.</summary>
public static class WriteHeads
{
    /// <exception cref="EncodingException">The bytes are not an operation.</exception>
    public static WriteKind ReadKind(ReadOnlyMemory<byte> operation)
    {
        var reader = new ByteReader(operation);
        var kind = (OperationKind)reader.Byte();
        if (kind == OperationKind.WithCaller)
        {
            reader.SkipCaller();
            kind = (OperationKind)reader.Byte();
        }

        return kind switch
        {
            OperationKind.Append or OperationKind.Put or OperationKind.PutWithOptions or OperationKind.CompareAndSet => WriteKind.Put,
            OperationKind.DeleteRange or OperationKind.DeleteRangeWithPrevious => WriteKind.Delete,
            OperationKind.Transaction => WriteKind.Transaction,
            OperationKind.GrantLease => WriteKind.GrantLease,
            OperationKind.RevokeLease => WriteKind.RevokeLease,
            _ => WriteKind.None,
        };
    }

    /// <summary>The store's revision after such a write, or else 0 and why it was refused.</summary>
    /// <exception cref="EncodingException">The bytes are not a result.</exception>
    public static (long Revision, StoreError? Error) ReadOutcome(ReadOnlyMemory<byte> result)
    {
        var reader = new ByteReader(result);
        var kind = (ResultKind)reader.Byte();
        kind = kind == ResultKind.Outline ? (ResultKind)reader.Byte() : kind;
        if (kind is ResultKind.CompareAndSet or ResultKind.Transaction)
        {
            reader.Boolean();
        }

        return kind == ResultKind.Failed ? (0, (StoreError)reader.Byte()) : (reader.SignedVarint(), null);
    }
}
