using System.IO.Pipelines;
using System.Net.Security;
using System.Security.Authentication;
using Paxos.Api.Certificates;
using Paxos.Node.Network.Streams;

namespace Paxos.Node.Network.Tls;

/// <summary>
/// A handshake of the node with itself, in memory. Only there does OpenSSL tell that a key is too weak for it, or fits none of the suites.
/// </summary>
internal static class TrialHandshake
{
    // Each end runs on the thread of the other's write, so a busy thread pool cannot delay the trial.
    private static readonly PipeOptions Inline =
        new(readerScheduler: PipeScheduler.Inline, writerScheduler: PipeScheduler.Inline, useSynchronizationContext: false);

    /// <returns>Why it failed; null if it succeeded.</returns>
    public static string? Run(SslStreamCertificateContext context, SslProtocols versions, CipherSuitesPolicy? suites)
    {
        var server = new SslServerAuthenticationOptions
        {
            ServerCertificateContext = context,
            EnabledSslProtocols = versions,
            CipherSuitesPolicy = suites,
            AllowTlsResume = false,
        };
        var client = new SslClientAuthenticationOptions
        {
            EnabledSslProtocols = versions,
            CipherSuitesPolicy = suites,
            CertificateChainPolicy = CertificateChain.CreatePolicy(),
            RemoteCertificateValidationCallback = (_, shown, _, _) => context.TargetCertificate.Equals(shown),
            AllowTlsResume = false,
        };
        Pipe up = new(Inline), down = new(Inline);

        var failures = Task.WhenAll(
            RunEndAsync(new(up.Reader, down.Writer), stream => stream.AuthenticateAsServerAsync(server)),
            RunEndAsync(new(down.Reader, up.Writer), stream => stream.AuthenticateAsClientAsync(client))).GetAwaiter().GetResult();
        return failures[0] ?? failures[1];
    }

    private static async Task<string?> RunEndAsync(End end, Func<SslStream, Task> authenticate)
    {
        await using var stream = new SslStream(new TransportStream(end));
        try
        {
            await authenticate(stream);
            return null;
        }
        catch (Exception failure) when (TransportStream.IsBroken(failure))
        {
            return failure.GetBaseException().Message;
        }
        finally
        {
            await end.Output.CompleteAsync();
        }
    }

    private sealed record End(PipeReader Input, PipeWriter Output) : IDuplexPipe;
}
