using System.Security.Cryptography;

namespace Paxos.Node.ClientApi.Browsing;

/// <summary>
/// The logins of the web UI at this client node. A token cannot be taken back, so the page gets a session in its place, which only this
/// node can turn into the token, and only for the page's queries. Thread-safe.
/// </summary>
internal sealed class PageSessions(string nodeName)
{
    /// <summary>Beyond this, the session that was used longest ago ends.</summary>
    public const int SessionsMax = 1_000;

    private const string Kind = "page";

    private readonly Lock gate = new();
    private readonly OrderedDictionary<string, string> tokens = new(StringComparer.Ordinal);

    /// <summary>The client node that has a session; null for any other text.</summary>
    public static string? FindNode(string? session) => session?.Split('.') is [Kind, var name, _] ? name : null;

    public string Begin(string token)
    {
        var session = $"{Kind}.{nodeName}.{RandomNumberGenerator.GetHexString(64)}";
        lock (gate)
        {
            if (tokens.Count >= SessionsMax)
            {
                tokens.RemoveAt(0);
            }

            tokens.Add(session, token);
        }

        return session;
    }

    /// <summary>Null if the session has ended.</summary>
    public string? FindToken(string session)
    {
        lock (gate)
        {
            if (tokens.Remove(session, out var token))
            {
                tokens.Add(session, token);
            }

            return token;
        }
    }

    public void End(string session)
    {
        lock (gate)
        {
            tokens.Remove(session);
        }
    }
}
