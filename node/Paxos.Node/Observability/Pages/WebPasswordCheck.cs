using System.Net;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.Network.Tls;

namespace Paxos.Node.Observability.Pages;

/// <summary>Checks the web UI's password, and limits guessing as <see cref="LoginCheck"/> does for users. Thread-safe.</summary>
internal sealed class WebPasswordCheck(NodeCertificates certificates, TimeProvider timeProvider)
{
    private readonly Lock gate = new();
    private readonly MinuteCounters failures = new(timeProvider);
    private string lastWrong = "";

    /// <summary>Whether the caller's address has guessed too often, so that even the right password is refused.</summary>
    public bool IsLimited(HttpContext context) => failures.Add(AddressOf(context), 0) >= LoginCheck.FailuresMax;

    public bool Accepts(HttpContext context)
    {
        if (certificates.Password is not { } password || PageGuard.FindLogin(context) is not [WebPassword.User, _])
        {
            return false;
        }

        var header = PageGuard.AuthorizationOf(context);
        lock (gate)
        {
            if (IsLimited(context))
            {
                return false;
            }

            if (password.Accepts(header))
            {
                return true;
            }

            // A collector that repeats the former password does not guess, and must not lock out the others behind its proxy.
            failures.Add(AddressOf(context), header == lastWrong ? 0 : 1);
            lastWrong = header;
            return false;
        }
    }

    private static IPAddress? AddressOf(HttpContext context) => context.Connection.RemoteIpAddress;
}
