using System.Net.Http.Headers;
using k8s.Authentication;

namespace Paxos.Kubernetes.Connection;

/// <summary>A token in a file, which is read again at intervals. If that fails, the last token is used, as in kubectl.</summary>
internal sealed class TokenFile : ITokenProvider
{
    private static readonly TimeSpan ReadInterval = TimeSpan.FromMinutes(1);

    private readonly string path;
    private readonly TimeProvider time;
    private string token;
    private DateTimeOffset nextRead;

    /// <summary>Reads the file for the first time.</summary>
    /// <exception cref="IOException">It cannot be read.</exception>
    /// <exception cref="FormatException">It is empty.</exception>
    public TokenFile(string path, TimeProvider time)
    {
        this.path = path;
        this.time = time;
        token = File.ReadAllText(path).Trim();
        nextRead = time.GetUtcNow() + ReadInterval;
        if (token.Length == 0)
        {
            throw new FormatException($"the tokenFile '{path}' must hold a token, and is empty.");
        }
    }

    public async Task<AuthenticationHeaderValue> GetAuthenticationHeaderAsync(CancellationToken cancellationToken)
    {
        if (time.GetUtcNow() >= nextRead)
        {
            nextRead = time.GetUtcNow() + ReadInterval;
            try
            {
                var text = await File.ReadAllTextAsync(path, cancellationToken);
                token = text.Trim() is { Length: > 0 } read ? read : token;
            }
            catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
            {
                // The file may be about to be replaced.
            }
        }

        return new AuthenticationHeaderValue("Bearer", token);
    }
}
