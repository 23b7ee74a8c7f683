using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Grpc.Core;
using Bcrypt = BCrypt.Net.BCrypt;

namespace Paxos.Node.ClientApi.Users;

/// <summary>Computes bcrypt on threads of its own, within bounds that keep the store fast. Thread-safe.</summary>
/// <param name="isBusy">Whether applications keep the node busy.</param>
#pragma warning disable CA1001 // A semaphore whose wait handle is not used holds nothing to dispose of.
internal sealed partial class PasswordHasher(int cost, Func<bool> isBusy, TimeProvider timeProvider)
#pragma warning restore CA1001
{
    /// <summary>bcrypt ignores any further bytes.</summary>
    public const int PasswordBytesMax = 72;

    public const int WaitingMax = 64;

    /// <summary>The highest cost accepted in a client's own hash. Verifying it takes seconds, and each increment doubles that.</summary>
    private const int ProvidedHashCostMax = 15;

    /// <summary>Once this many times RunningMax hashes are pending on a busy node, hashing is throttled to the CPU share below.</summary>
    private const int BacklogFactor = 4;
    private const double ThrottledCpuShare = 0.02;

    /// <summary>A quarter of the processors, so that logins leave the others to the store.</summary>
    private static readonly int RunningMax = Math.Clamp(Environment.ProcessorCount / 4, 2, WaitingMax / BacklogFactor);

    private static readonly TimeSpan WaitTimeMax = TimeSpan.FromSeconds(7);

    private readonly SemaphoreSlim permits = new(RunningMax);
    private int pendingCount;

    public static RpcException TooManyRequests() => new(new Status(StatusCode.ResourceExhausted, "etcdserver: too many requests"));

    /// <summary>The hash of a new password.</summary>
    /// <param name="hashed">A ready-made bcrypt hash in base64, used if the password is empty, as in etcd.</param>
    /// <exception cref="RpcException">The password or the hash is invalid, or the hashing queue is full.</exception>
    public async Task<byte[]> HashAsync(string password, string hashed)
    {
        if (password.Length == 0 && hashed.Length > 0)
        {
            return DecodeProvidedHash(hashed);
        }

        var length = Encoding.UTF8.GetByteCount(password);
        return length <= PasswordBytesMax
            ? Encoding.ASCII.GetBytes(await RunAsync(() => Bcrypt.HashPassword(password, cost)))
            : throw Invalid($"a password must have at most {PasswordBytesMax} bytes. It has {length}: choose a shorter one");
    }

    /// <summary>Whether the password has this hash. It takes as long without a hash, so timing does not reveal user names.</summary>
    /// <exception cref="RpcException">The hashing queue is full.</exception>
    public Task<bool> VerifyAsync(string password, ReadOnlyMemory<byte> hash) => RunAsync(() =>
    {
        var text = Encoding.ASCII.GetString(hash.Span);
        if (BcryptPattern().IsMatch(text) && Encoding.UTF8.GetByteCount(password) <= PasswordBytesMax)
        {
            return Bcrypt.Verify(password, text);
        }

        _ = Bcrypt.HashPassword(string.Empty, cost);
        return false;
    });

    private static RpcException Invalid(string text) => new(new Status(StatusCode.InvalidArgument, $"etcdserver: {text}"));

    [GeneratedRegex(@"\A\$2[aby]\$(0[4-9]|[12][0-9]|3[01])\$[./A-Za-z0-9]{53}\z")]
    private static partial Regex BcryptPattern();

    private byte[] DecodeProvidedHash(string hashed)
    {
        var hash = new byte[60];
        if (!Convert.TryFromBase64String(hashed, hash, out _)
            || BcryptPattern().Match(Encoding.ASCII.GetString(hash)) is not { Success: true } match)
        {
            throw Invalid("hashedPassword must be the 60 characters of a bcrypt hash in base64. It is not: give the password itself");
        }

        var hashCost = int.Parse(match.Groups[1].Value, CultureInfo.InvariantCulture);
        var maximum = Math.Max(cost, ProvidedHashCostMax);
        return hashCost <= maximum ? hash : throw Invalid($"a hash's cost must be at most {maximum}. It is {hashCost}: raise bcrypt-cost");
    }

    private async Task<T> RunAsync<T>(Func<T> compute)
    {
        try
        {
            if (Interlocked.Increment(ref pendingCount) > RunningMax + WaitingMax || !await permits.WaitAsync(WaitTimeMax))
            {
                throw TooManyRequests();
            }

            var start = timeProvider.GetTimestamp();
            var wasBusy = isBusy();
            try
            {
                return await Task.Factory.StartNew(compute, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
            }
            finally
            {
                _ = ReleaseAsync(timeProvider.GetElapsedTime(start), wasBusy || isBusy());
            }
        }
        finally
        {
            Interlocked.Decrement(ref pendingCount);
        }
    }

    // Throttles by holding the permit longer. A low thread priority would not do: garbage collection would wait for the starved thread.
    private async Task ReleaseAsync(TimeSpan hashTime, bool wasBusy)
    {
        if (wasBusy && Volatile.Read(ref pendingCount) >= BacklogFactor * RunningMax)
        {
            var pause = hashTime * Math.Max(0, (RunningMax / (ThrottledCpuShare * Environment.ProcessorCount)) - 1);
            await Task.Delay(pause < WaitTimeMax ? pause : WaitTimeMax, timeProvider);
        }

        permits.Release();
    }
}
