using System.Buffers.Text;
using System.Collections.Concurrent;
using System.Security.Cryptography;
using Paxos.Primitives.Encoding;
using Paxos.Store;

namespace Paxos.Node.ClientApi.Users;

/// <summary>
/// Signs and verifies tokens with the key of one <see cref="AccessState"/>. A token is <c>paxos1.</c> and, in base64, the user's name and
/// stamp (which changes with the password), its expiry, and their HMAC-SHA256. The learner checks whether they are still valid.
/// Thread-safe.
/// </summary>
internal sealed class TokenSigner(AccessState state)
{
    private const string Prefix = "paxos1.";
    private const int LengthMax = 512;
    private const int CachedTokensMax = 10_000;

    // A cache, because an HMAC on every call would add a few percent to the cost of a put.
    private readonly ConcurrentDictionary<string, Caller> verified = new(StringComparer.Ordinal);

    public AccessState State => state;

    /// <param name="endsAt">The expiry, in milliseconds of cluster time (the replicated log's monotonic clock).</param>
    public string Sign(User user, long endsAt)
    {
        var claims = new ByteWriter().Text(user.Name).SignedVarint(user.Stamp).SignedVarint(endsAt).Finish();
        return Prefix + Base64Url.EncodeToString([.. claims, .. HMACSHA256.HashData(state.TokenKey.Span, claims)]);
    }

    /// <summary>The caller of a token that this key has signed; null for any other text.</summary>
    public Caller? Verify(string token)
    {
        if (!verified.TryGetValue(token, out var caller) && (caller = ParseAndVerify(token)) is not null)
        {
            if (verified.Count >= CachedTokensMax)
            {
                verified.Clear();
            }

            verified[token] = caller;
        }

        return caller;
    }

    private Caller? ParseAndVerify(string token)
    {
        const int signatureBytes = HMACSHA256.HashSizeInBytes;
        var buffer = new byte[LengthMax];
        if (state.TokenKey.IsEmpty || token.Length > LengthMax || !token.StartsWith(Prefix, StringComparison.Ordinal)
            || Base64Url.DecodeFromChars(token.AsSpan(Prefix.Length), buffer, out _, out var length) != System.Buffers.OperationStatus.Done
            || length <= signatureBytes)
        {
            return null;
        }

        var claims = buffer.AsMemory(0, length - signatureBytes);
        var expected = HMACSHA256.HashData(state.TokenKey.Span, claims.Span);
        if (!CryptographicOperations.FixedTimeEquals(expected, buffer.AsSpan(claims.Length, signatureBytes)))
        {
            return null;
        }

        var reader = new ByteReader(claims);
        return new Caller(CallerKind.Token, reader.Text())
        {
            Stamp = reader.SignedVarint(),
            EndsAt = reader.SignedVarint(),
            KeyRevision = state.KeyRevision,
        };
    }
}

/// <summary>
/// The newest state of authentication that this client node has seen. It may be old: the learner then refuses the caller, and the node
/// reads the state again. Thread-safe.
/// </summary>
internal sealed class KnownAccess(TokenUses? uses = null)
{
    private readonly Lock gate = new();

    // From the stamp of a login to the same user's newest one. Calls share it, because only one of a user's watches is checked.
    private readonly ConcurrentDictionary<(string Name, long Stamp), long> newestStamps = new();
    private volatile TokenSigner signer = new(AccessState.Initial);

    public TokenSigner Signer => signer;

    public TokenUses Uses { get; } = uses ?? TokenUses.None;

    public bool IsEnabled => signer.State.IsEnabled;

    /// <summary>
    /// The caller of a running call: a token that does not expire, with its user's newest known stamp. The name alone would also pass for
    /// a later user of that name.
    /// </summary>
    public Caller Continue(Caller admitted) => admitted with
    {
        Stamp = newestStamps.GetValueOrDefault((admitted.Name, admitted.Stamp), admitted.Stamp),
        KeyRevision = signer.State.KeyRevision,
        EndsAt = 0,
    };

    /// <summary>Takes a stamp that a learner has confirmed to be of the same user.</summary>
    public void Observe(Caller admitted, long stamp)
    {
        if (newestStamps.Count >= AccessTable.EntriesMax)
        {
            newestStamps.Clear();
        }

        newestStamps.AddOrUpdate((admitted.Name, admitted.Stamp), stamp, (_, known) => Math.Max(known, stamp));
    }

    public void Observe(AccessState state)
    {
        lock (gate)
        {
            // Most store results omit the signing key. Such a state cannot verify tokens, so it is ignored.
            if (state.Version > signer.State.Version && !(state.IsEnabled && state.TokenKey.IsEmpty))
            {
                signer = new TokenSigner(state);
            }
        }
    }
}
