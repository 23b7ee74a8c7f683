using System.Runtime.Versioning;
using Grpc.Core;
using Paxos.Node.Protos;

namespace Paxos.Swarm.Tests.Cli;

/// <summary>A leader that hears a blank disk of each acceptor that was deployed since its last change.</summary>
[SupportedOSPlatform("linux")]
internal sealed class FakeLeader(FakeDocker docker) : Acceptors.AcceptorsBase
{
    public List<string> Names { get; set; } = [];

    public uint Epoch { get; set; }

    /// <summary>Acceptors that do not answer until they are deployed.</summary>
    public HashSet<string> Silent { get; } = [];

    /// <summary>Acceptors whose first volume has a removed disk.</summary>
    public HashSet<string> Removed { get; } = [];

    public bool Completes { get; set; } = true;

    public override Task<AcceptorsState> GetAcceptors(GetAcceptorsRequest request, ServerCallContext context)
    {
        var started = docker.Deployments.Reverse().TakeWhile(line => !line.StartsWith("set ", StringComparison.Ordinal))
            .SelectMany(line => line.Split(' ')).ToHashSet();
        Silent.ExceptWith(started);
        Removed.RemoveWhere(name => docker.Deployed.Contains($"source: {name}-epoch", StringComparison.Ordinal));
        return Task.FromResult(new AcceptorsState
        {
            Epoch = Epoch,
            Names = { Names },
            Phase = Completes || Epoch == 0 ? AcceptorsPhase.Complete : AcceptorsPhase.Started,
            Disks =
            {
                Names.Select(name => Disk(name, AcceptorStanding.Member, !started.Contains(name) && !Silent.Contains(name))),
                started.Select(name => Disk(name, Removed.Contains(name) ? AcceptorStanding.Removed : AcceptorStanding.Blank, true)),
            },
        });
    }

    /// <summary>Notes the change among the deployments, such as <c>set 1 2* 3</c> where acceptor2 gets another disk.</summary>
    public override Task<AcceptorsState> ChangeAcceptors(ChangeAcceptorsRequest request, ServerCallContext context)
    {
        (Epoch, Names) = (Epoch + 1, [.. request.Names]);
        var numbers = Names.Select(name => $"{name[^1]}{(request.Replace.Contains(name) ? "*" : "")}");
        docker.Write("deployments", string.Join('\n', [.. docker.Deployments, $"set {string.Join(' ', numbers)}\n"]));
        return GetAcceptors(new GetAcceptorsRequest(), context);
    }

    private static AcceptorDiskState Disk(string name, AcceptorStanding standing, bool answers) =>
        new() { Name = name, Standing = standing, Answers = answers, Needed = standing == AcceptorStanding.Member };
}
