using System.CommandLine;
using Paxos.Administration.Failures;
using Paxos.Cli.Commands;
using Paxos.Node.Protos;

namespace Paxos.Cli.Replicas;

/// <summary>The options that <c>replica fence</c> and <c>replica switchover</c> share.</summary>
internal sealed class FenceOptions
{
    public Option<string?> Urls { get; } = new("--client-urls")
    {
        Description = "Where a source of this store reaches this cluster afterwards. [default: the advertised client URLs]",
        HelpName = "URL,…",
    };

    public Option<bool> AllowUnreachable { get; } = new("--allow-unreachable")
    {
        Description = "Goes on although a member of etcd does not respond, or the source cannot call this cluster.",
    };

    /// <param name="deadline">Zero for the node's default.</param>
    public FenceRequest ToRequest(ParseResult parsed, TimeSpan deadline, bool isUndo = false)
    {
        var request = new FenceRequest
        {
            Undo = isUndo,
            TimeoutMilliseconds = (long)Math.Ceiling(deadline.TotalMilliseconds),
            AllowUnreachable = parsed.GetValue(AllowUnreachable),
            ClientUrls = { parsed.GetValue(Urls) is { } urls ? ClientUrls.Parse(Urls.Name, urls) : [] },
        };
        return isUndo && !request.Equals(new FenceRequest { Undo = true })
            ? throw CommandFailure.Usage("--client-urls, --deadline and --allow-unreachable cannot be used with --undo. Omit them.")
            : request;
    }
}
