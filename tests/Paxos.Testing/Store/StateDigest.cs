using System.Buffers.Binary;
using System.Security.Cryptography;
using Paxos.Serving.Sessions;
using Paxos.Store;
using Paxos.Store.Codecs;
using Paxos.Store.Engine;

namespace Paxos.Testing.Store;

/// <summary>
/// A hash over replicated state, by which learners that have applied the same slots compare what they hold. It costs a
/// walk over everything: too much for each batch.
/// </summary>
public sealed class StateDigest : IDisposable
{
    private readonly IncrementalHash hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);

    /// <summary>Adds a number.</summary>
    public void Add(long value)
    {
        Span<byte> bytes = stackalloc byte[sizeof(long)];
        BinaryPrimitives.WriteInt64LittleEndian(bytes, value);
        hash.AppendData(bytes);
    }

    /// <summary>Adds an unsigned number.</summary>
    public void Add(ulong value) => Add(unchecked((long)value));

    /// <summary>Adds a byte string, its length first, so that two strings never run into each other.</summary>
    public void Add(ReadOnlySpan<byte> bytes)
    {
        Add((long)bytes.Length);
        hash.AppendData(bytes);
    }

    /// <summary>The first 64 bits of the hash over what was added; starts over.</summary>
    public ulong Take()
    {
        Span<byte> bytes = stackalloc byte[SHA256.HashSizeInBytes];
        hash.GetHashAndReset(bytes);
        return BinaryPrimitives.ReadUInt64BigEndian(bytes);
    }

    /// <inheritdoc/>
    public void Dispose() => hash.Dispose();
}

/// <summary>Digests of stores and sessions, equal for those that executed the same operations.</summary>
public static class StateDigests
{
    public static ulong Digest(this KeyValueStore store) => store.Current().Digest();

    /// <summary>A hash of the whole store, equal for stores that executed the same operations.</summary>
    public static ulong Digest(this StoreView view)
    {
        using var digest = new StateDigest();
        view.AddTo(digest);
        return digest.Take();
    }

    /// <summary>Adds the whole store to a digest.</summary>
    public static void AddTo(this StoreView view, StateDigest digest)
    {
        digest.Add(view.Revision);
        digest.Add(view.CompactRevision);
        foreach (var kept in view.Export())
        {
            digest.Add(kept.Key.Span);
            digest.Add(kept.CreateRevision);
            digest.Add(kept.ModRevision);
            digest.Add(kept.Order);
            digest.Add(kept.Version);
            digest.Add(kept.Lease);
            digest.Add(kept.Value.Span);
        }

        foreach (var lease in view.Leases)
        {
            digest.Add(lease.Id);
            digest.Add(lease.TimeToLiveSeconds);
            digest.Add(lease.EndsAt);
        }

        foreach (var alarm in view.Metadata.Alarms)
        {
            digest.Add(alarm.MemberId);
            digest.Add((long)alarm.Kind);
        }

        foreach (var quota in view.Metadata.Quotas)
        {
            digest.Add(OperationCodec.Encode(new SetQuotaOperation(quota)).Span);
        }

        if (view.Metadata.Access is { State.IsInitial: false } access)
        {
            var whole = new AccessResult(0, access.State, 0) { Roles = [.. access.Roles.Values], Users = [.. access.Users.Values] };
            digest.Add(OperationResultCodec.Encode(whole).Span);
        }
    }

    /// <summary>Adds the whole table to a hash.</summary>
    internal static void AddTo(this SessionTable sessions, StateDigest digest)
    {
        digest.Add((long)sessions.Count);
        foreach (var session in sessions.Export())
        {
            digest.Add(session.Id.Number);
            digest.Add(session.Nonce);
            digest.Add(session.LastActive);
            digest.Add(session.AckedBelow);
            digest.Add((long)session.Responses.Count);
            foreach (var kept in session.Responses)
            {
                digest.Add(kept.Sequence);
                digest.Add(kept.Response.Span);
            }
        }
    }
}
