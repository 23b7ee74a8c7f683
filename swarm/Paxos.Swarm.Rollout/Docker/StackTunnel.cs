using System.Diagnostics;
using System.Net.Sockets;
using Paxos.Administration.Connections;
using Paxos.Administration.Failures;
using Paxos.Administration.Reporting;
using Paxos.Deployment.Nodes;

namespace Paxos.Swarm.Rollout.Docker;

/// <summary>A connection to a client port on the stack's own network, through <c>docker exec</c> in any node of this host.</summary>
internal sealed class StackTunnel(Process process) : UnseekableStream
{
    private readonly Stream input = process.StandardInput.BaseStream;
    private readonly Stream output = process.StandardOutput.BaseStream;
    private int disposals;
    private volatile bool hasRead;

    public override bool CanRead => true;

    public override bool CanWrite => true;

    /// <param name="service">Any service of the stack.</param>
    /// <param name="target">HOST:PORT, as the stack's nodes know it.</param>
    /// <exception cref="IOException">No node runs on this host.</exception>
    public static async Task<Stream> OpenAsync(DockerCli docker, StackService service, string target, CancellationToken cancellationToken)
    {
        const string StackLabel = DockerServiceSpec.StackLabel;
        try
        {
            string[] filters = ["--filter", $"label={StackLabel}={service.LabelOf(StackLabel)}", "--filter", "label=paxos.dev/node"];
            return await docker.ReadLinesAsync(cancellationToken, ["ps", "--quiet", .. filters]) is [.., var container]
                ? new StackTunnel(docker.Start(["exec", "--interactive", container, NodeImage.Program, "--dial-stdio", target]))
                : throw new IOException("no node of the stack runs on this host; use a manager that has one, or spec.publish.clientFrom");
        }
        catch (CommandFailure failure)
        {
            throw new IOException(failure.Message, failure);
        }
    }

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        var count = await output.ReadAsync(buffer, cancellationToken);
        hasRead |= count > 0;
        if (!hasRead && !buffer.IsEmpty)
        {
            await CheckOpenedAsync(cancellationToken);
        }

        return count;
    }

    public override async ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
    {
        try
        {
            await input.WriteAsync(buffer, cancellationToken);
        }
        catch (IOException) when (!hasRead)
        {
            await CheckOpenedAsync(cancellationToken);
            throw;
        }
    }

    public override void Flush() => input.Flush();

    // The end of its input ends the program in the container, and with it Docker's client.
    protected override void Dispose(bool disposing)
    {
        if (disposing && Interlocked.Increment(ref disposals) == 1)
        {
            input.Dispose();
            output.Dispose();
            process.Dispose();
        }

        base.Dispose(disposing);
    }

    // Otherwise a tunnel that never opened would look like a server that refuses the handshake.
    private async Task CheckOpenedAsync(CancellationToken cancellationToken)
    {
        if ((await process.StandardError.ReadToEndAsync(cancellationToken)).Trim() is [_, ..] error)
        {
            throw new SocketException((int)SocketError.NotConnected, $"'docker exec' failed: {PrintableText.FromText(error)}");
        }
    }
}
