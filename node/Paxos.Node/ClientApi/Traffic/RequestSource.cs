using System.Net;
using Google.Protobuf;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.Protos;
using Paxos.Node.Telemetry.Logging;
using Paxos.Store;

namespace Paxos.Node.ClientApi.Traffic;

/// <summary>The user, address and key prefix of a request, by which load statistics are grouped.</summary>
/// <param name="Prefix">The request's first key, cut after at most two path segments: /a/b/ for /a/b/c. Empty if it has no slash.</param>
internal readonly record struct RequestSource(string User, IPAddress? Address, ReadOnlyMemory<byte> Prefix)
{
    private const int TrackedPrefixBytesMax = 128;

    public static RequestSource Of(Credentials caller, Operation operation) => Of(caller, KeyOf(operation));

    public static RequestSource Of(Credentials caller, ReadOnlyMemory<byte> key)
    {
        var bytes = key.Span[..Math.Min(key.Length, TrackedPrefixBytesMax)];
        var end = 0;
        var slashes = 0;
        for (var index = 1; index < bytes.Length && slashes < 2; index++)
        {
            if (bytes[index] == '/')
            {
                end = index + 1;
                slashes++;
            }
        }

        return new(caller.User, caller.Address, key[..end]);
    }

    /// <summary>The size of the keys and values that a request writes.</summary>
    public static long BytesOf(Operation operation) => operation switch
    {
        PutOperation it => it.Key.Length + it.Value.Length,
        CompareAndSetOperation it => it.Key.Length + it.Value.Length,
        AppendOperation it => it.Value.Length,
        TransactionOperation it => it.Then.Sum(BytesOf) + it.Else.Sum(BytesOf),
        _ => 0,
    };

    /// <summary>The size of the keys and values in a result, excluding streamed ones.</summary>
    public static long BytesOf(OperationResult? result) => result switch
    {
        RangeResult it => it.KeyValues.Sum(pair => (long)pair.Key.Length + pair.Value.Length),
        TransactionResult it => it.Results.Sum(BytesOf),
        _ => 0,
    };

    /// <summary>Copies the prefix, so that it does not keep the request's buffer alive.</summary>
    public RequestSource Detach() => this with { Prefix = Prefix.ToArray() };

    /// <summary>A report entry for a slow request or a lagging watch from this source.</summary>
    public Delay ToDelay(string verb, TimeSpan duration) => new()
    {
        User = User,
        Address = AuditLog.From(Address),
        Prefix = ByteString.CopyFrom(Prefix.Span),
        Verb = verb,
        Seconds = duration.TotalSeconds,
    };

    public bool Equals(RequestSource other) =>
        Prefix.Span.SequenceEqual(other.Prefix.Span) && User == other.User && Equals(Address, other.Address);

    public override int GetHashCode()
    {
        var hash = default(HashCode);
        hash.AddBytes(Prefix.Span);
        return HashCode.Combine(hash.ToHashCode(), User, Address);
    }

    private static ReadOnlyMemory<byte> KeyOf(Operation operation) => operation switch
    {
        PutOperation it => it.Key,
        RangeOperation it => it.Key,
        DeleteRangeOperation it => it.Key,
        CompareAndSetOperation it => it.Key,
        BoundedReadOperation it => KeyOf(it.Read),
        TransactionOperation { Then: [var first, ..] } => KeyOf(first),
        TransactionOperation { Comparisons: [var first, ..] } => first.Key,
        _ => default,
    };
}
