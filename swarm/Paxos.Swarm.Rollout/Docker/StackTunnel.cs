using System.Diagnostics;
using Paxos.Cli.Failures;
using Paxos.Cli.Streams;
using Paxos.Operator.Api.Nodes;

namespace Paxos.Swarm.Rollout.Docker;

/// <summary>A connection to a client port on the stack's own network, through <c>docker exec</c> in any node of this host.</summary>
internal sealed class StackTunnel(Process process) : UnseekableStream
{
    private readonly Stream input = process.StandardInput.BaseStream;
    private readonly Stream output = process.StandardOutput.BaseStream;
    private int disposals;

    public override bool CanRead => true;

    public override bool CanWrite => true;

    /// <summary>Whether a stack has users or quotas to set, and no published port to set them through.</summary>
    public static bool IsNeeded(IReadOnlyList<StackService> services) =>
        !services.Any(service => service.Ports.ContainsKey(NodeImage.ClientPort))
        && services.Any(service => (service.LabelOf(ServicePlan.AuthLabel) ?? service.LabelOf(ServicePlan.QuotasLabel)) is not null);

    /// <exception cref="IOException">No node runs on this host.</exception>
    public static async Task<Stream> OpenAsync(DockerCli docker, StackService client, CancellationToken cancellationToken)
    {
        const string StackLabel = "com.docker.stack.namespace";
        try
        {
            string[] filters = ["--filter", $"label={StackLabel}={client.LabelOf(StackLabel)}", "--filter", "label=paxos.dev/node"];
            return await docker.ReadLinesAsync(cancellationToken, ["ps", "--quiet", .. filters]) is [.., var container]
                ? new StackTunnel(docker.Start(
                    ["exec", "--interactive", container, NodeImage.Program, "--dial-stdio", $"{client.Node}:{NodeImage.ClientPort}"]))
                : throw new IOException("no node of the stack runs on this host; use a manager that has one, or spec.publish.clientFrom");
        }
        catch (CommandFailure failure)
        {
            throw new IOException(failure.Message, failure);
        }
    }

    public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
        output.ReadAsync(buffer, cancellationToken);

    public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default) =>
        input.WriteAsync(buffer, cancellationToken);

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
}
