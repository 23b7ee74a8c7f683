using System.Net;
using System.Security.Cryptography;
using Paxos.Primitives.Encoding;

namespace Paxos.Node.ClientApi.Users;

/// <summary>
/// Checks passwords, and rate-limits guessing. Identical logins share one bcrypt comparison, and a correct one is cached by a keyed hash,
/// so that all instances of an application can log in at once. Thread-safe.
/// </summary>
internal sealed class LoginCheck(PasswordHasher hasher, TimeProvider timeProvider)
{
    /// <summary>The maximum number of wrong passwords per minute, for one user name from one address.</summary>
    public const int FailuresMax = 10;

    private const int CachedLoginsMax = 10_000;

    private readonly Lock gate = new();
    private readonly MinuteCounters attempts = new(timeProvider);
    private readonly Dictionary<string, Task<bool>> comparisons = new(StringComparer.Ordinal);
    private readonly Lazy<byte[]> secret = new(() => RandomNumberGenerator.GetBytes(32));

    /// <param name="hash">The user's bcrypt hash; empty if there is no such user.</param>
    /// <exception cref="Grpc.Core.RpcException">There were too many failed attempts, or the hashing queue is full.</exception>
    public async Task<bool> IsCorrectAsync(string name, string password, ReadOnlyMemory<byte> hash, IPAddress? address)
    {
        var login = new ByteWriter().Text(name).Text(password).Bytes(hash.Span).Finish();
        var key = Convert.ToBase64String(HMACSHA256.HashData(secret.Value, login));
        var (comparison, startedHere) = StartOrJoin(key, (name, address), () => hasher.VerifyAsync(password, hash));
        var isCorrect = false;
        try
        {
            return isCorrect = await comparison;
        }
        finally
        {
            if (startedHere)
            {
                RecordOutcome(key, (name, address), isCorrect);
            }
        }
    }

    // An attempt is counted as failed up front, even if the hasher's queue is full, and refunded on success. Otherwise cached passwords
    // could be guessed without limit. Adding 0 only reads the count.
    private (Task<bool> Comparison, bool StartedHere) StartOrJoin(string key, (string, IPAddress?) source, Func<Task<bool>> compare)
    {
        lock (gate)
        {
            if (attempts.Add(source, 0) >= FailuresMax)
            {
                throw PasswordHasher.TooManyRequests();
            }

            if (comparisons.TryGetValue(key, out var shared))
            {
                return (shared, false);
            }

            if (comparisons.Count >= CachedLoginsMax)
            {
                comparisons.Clear();
            }

            attempts.Add(source, 1);
            return (comparisons[key] = compare(), true);
        }
    }

    private void RecordOutcome(string key, (string, IPAddress?) source, bool isCorrect)
    {
        lock (gate)
        {
            if (isCorrect)
            {
                attempts.Add(source, -1);
            }
            else
            {
                comparisons.Remove(key);
            }
        }
    }
}
