using Amazon.Runtime;

namespace Paxos.Backup.Storage;

/// <summary>
/// Credentials that are fetched and renewed only by <see cref="Refresh"/>, on its caller's thread. Left to itself the S3 library does that
/// with blocking calls on the thread pool, which serves a node's requests.
/// </summary>
internal sealed class S3Credentials(Func<AWSCredentials> findSource) : AWSCredentials
{
    private readonly Lazy<AWSCredentials> source = new(findSource);
    private volatile ImmutableCredentials? current;

    /// <summary>Gets credentials from a provider, blocking the calling thread.</summary>
    public static ImmutableCredentials Fetch(AWSCredentials provider)
    {
        if (provider is RefreshingAWSCredentials expiring)
        {
            // This turns off renewal in the background. The credentials are still renewed a minute before they expire.
            expiring.PreemptExpiryTime = TimeSpan.Zero;
        }

        return provider.GetCredentials();
    }

    /// <summary>Credentials that never change.</summary>
    public static AWSCredentials Of(string id, string secret, string? token) =>
        string.IsNullOrEmpty(token) ? new BasicAWSCredentials(id, secret) : new SessionAWSCredentials(id, secret, token);

    /// <summary>To be called before each request.</summary>
    public void Refresh() => current = Fetch(source.Value);

    public override ImmutableCredentials GetCredentials() => current ?? throw new InvalidOperationException("Call Refresh() first.");
}
